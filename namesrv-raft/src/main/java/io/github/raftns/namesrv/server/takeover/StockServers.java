package io.github.raftns.namesrv.server.takeover;

import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.ClusterInfoBody;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.MonotonicClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Keeps a connection to each stock NameServer that answers. An address at which a raftns node answers does not count,
 * so the list may be the brokers' whole {@code namesrvAddr}, and two nodes never relay to each other.
 *
 * <p>{@link #refresh} and {@link #lastListedGroups} belong to the takeover's thread. Any thread may call the other
 * methods.
 */
final class StockServers implements AutoCloseable {
    /** A server whose polls fail for this long counts as down. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A node stamps its reply to an extended request with its id, and a stock server ignores the field. */
    private static final OutgoingRequest LIST_BROKERS =
            OutgoingRequest.of(RequestCode.CLUSTER_INFO, new TreeMap<>(Map.of(ExtensionFields.REQUEST, "1")));

    /** Describes a stock server, with the broker groups that it listed in its last answer. */
    record Server(RpcConnection connection, List<RouteGroup> groups) {
        CompletableFuture<IncomingResponse> send(int code, Map<String, String> fields) {
            return connection.send(OutgoingRequest.of(code, new TreeMap<>(fields)), TIMEOUT);
        }

        int brokerCount() {
            return groups.stream().mapToInt(group -> group.addresses().size()).sum();
        }
    }

    private final List<HostPort> addresses;
    private final List<RpcClient> clients;
    private final Supplier<CompletableFuture<Void>> tlsPrepared;
    private final MonotonicClock clock;
    private final Map<HostPort, Server> lastAnswers = new HashMap<>(); // owned by the takeover's thread
    private final Map<HostPort, Long> failingSinceNanos = new HashMap<>(); // likewise
    private volatile List<Server> answering = List.of();
    private volatile List<Server> withMostBrokers = List.of();

    /** @param clients each further one is tried if the server hangs up on the one before, as it does to enforce TLS */
    StockServers(
            List<HostPort> addresses,
            List<RpcClient> clients,
            Supplier<CompletableFuture<Void>> tlsPrepared,
            MonotonicClock clock) {
        this.clock = clock;
        this.addresses = addresses;
        this.clients = clients;
        this.tlsPrepared = tlsPrepared;
    }

    /**
     * Returns the servers that did not count as down at the last {@link #refresh}, in the order of their addresses. One
     * that has just failed a poll is among them, so that a restarted one does not stand in for it.
     */
    List<Server> answering() {
        return answering;
    }

    /** Returns what each server listed last, also one that is down: the others may have restarted, and lack that. */
    List<RouteGroup> lastListedGroups() {
        return lastAnswers.values().stream()
                .flatMap(server -> server.groups().stream())
                .toList();
    }

    /** Asks all addresses for their brokers, waits for the replies, and returns the reasons if all count as down. */
    Optional<String> refresh() {
        long askedNanos = clock.nanoTime();
        Map<HostPort, CompletableFuture<Server>> replies = new LinkedHashMap<>();
        for (HostPort address : addresses) {
            replies.put(
                    address,
                    answering.stream()
                            .map(Server::connection)
                            .filter(known -> known.remote().equals(address) && known.isOpen())
                            .findAny()
                            .map(known -> listBrokers(known, RpcException.class))
                            .orElseGet(() -> connect(address, 0)));
        }
        List<String> problems = new ArrayList<>();
        replies.forEach((address, reply) -> {
            try {
                lastAnswers.put(address, reply.join());
                failingSinceNanos.remove(address);
            } catch (CompletionException failed) {
                failingSinceNanos.putIfAbsent(address, askedNanos);
                problems.add(address + ": " + Futures.cause(failed).getMessage());
            }
        });
        long nowNanos = clock.nanoTime();
        List<Server> found = replies.keySet().stream()
                .filter(lastAnswers::containsKey)
                .filter(address -> nowNanos - failingSinceNanos.getOrDefault(address, nowNanos) < TIMEOUT.toNanos())
                .map(lastAnswers::get)
                .toList();
        if (found.isEmpty()) {
            return Optional.of("no stock NameServer of raft.takeOverFrom answers: " + String.join("; ", problems));
        }
        int most = found.stream().mapToInt(Server::brokerCount).max().orElseThrow();
        answering = found;
        withMostBrokers =
                found.stream().filter(server -> server.brokerCount() == most).toList();
        return Optional.empty();
    }

    private CompletableFuture<Server> connect(HostPort address, int client) {
        return clients.get(client)
                .connect(address, TIMEOUT)
                .thenCompose(opened -> listBrokers(opened, Throwable.class))
                .exceptionallyCompose(failure -> client + 1 < clients.size() && hasHungUp(failure)
                        ? tlsPrepared.get().thenCompose(prepared -> connect(address, client + 1))
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean hasHungUp(Throwable failure) {
        return Futures.cause(failure) instanceof RpcException call
                && (call.kind() == RpcException.Kind.CLOSED || call.kind() == RpcException.Kind.ALREADY_CLOSED);
    }

    /** @param closeOn which failures close the connection; a known server that refuses a poll may still answer reads */
    private static CompletableFuture<Server> listBrokers(RpcConnection connection, Class<? extends Throwable> closeOn) {
        return connection
                .send(LIST_BROKERS, TIMEOUT)
                .thenApply(reply -> new Server(connection, groupsIn(reply)))
                .whenComplete((server, failure) -> {
                    if (failure != null && closeOn.isInstance(Futures.cause(failure))) {
                        connection.close();
                    }
                });
    }

    private static List<RouteGroup> groupsIn(IncomingResponse reply) {
        if (reply.extFields().containsKey(ExtensionFields.NODE)) {
            throw new CompletionException(new IOException("it is a raftns node"));
        }
        if (!reply.isSuccess()) {
            throw new CompletionException(new IOException("it answers with code " + reply.code()));
        }
        try {
            return List.copyOf(ClusterInfoBody.decode(reply.body()).groups().values());
        } catch (BodyException unreadable) {
            throw new CompletionException(unreadable);
        }
    }

    /**
     * Sends a read to the servers that list the most brokers, because one that has just restarted gives empty listings
     * and partial routes. It goes to all of those, so that one which hangs does no harm.
     *
     * @return the first success, or else any reply once all have answered or timed out; fails if none has answered
     */
    CompletableFuture<IncomingResponse> ask(OutgoingRequest request, Duration timeout) {
        return askAll(withMostBrokers, request, timeout);
    }

    /** Sends a read to the servers that {@link #ask} leaves out, and completes as that does. */
    CompletableFuture<IncomingResponse> askOthers(OutgoingRequest request, Duration timeout) {
        List<Server> asked = withMostBrokers;
        return askAll(
                answering.stream().filter(server -> !asked.contains(server)).toList(), request, timeout);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // each of these stages only completes the result
    private static CompletableFuture<IncomingResponse> askAll(
            List<Server> servers, OutgoingRequest request, Duration timeout) {
        CompletableFuture<IncomingResponse> result = new CompletableFuture<>();
        List<CompletableFuture<IncomingResponse>> replies = servers.stream()
                .map(server -> server.connection().send(request, timeout).thenApply(reply -> {
                    if (reply.isSuccess()) {
                        result.complete(reply);
                    }
                    return reply;
                }))
                .toList();
        CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .whenComplete((all, failure) -> replies.stream()
                        .filter(reply -> !reply.isCompletedExceptionally())
                        .findFirst()
                        .ifPresentOrElse(
                                reply -> result.complete(reply.join()),
                                () -> result.completeExceptionally(new IOException("no stock NameServer answers"))));
        return result;
    }

    @Override
    public void close() {
        clients.forEach(RpcClient::close);
    }
}
