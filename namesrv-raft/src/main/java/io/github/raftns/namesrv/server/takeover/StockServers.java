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
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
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
 * <p>{@link #refresh} belongs to the takeover's thread. Any thread may call the other methods.
 */
final class StockServers implements AutoCloseable {
    /** A server that is silent for this long counts as down. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A node stamps its reply to an extended request with its id, and a stock server ignores the field. */
    private static final OutgoingRequest LIST_BROKERS =
            OutgoingRequest.of(RequestCode.CLUSTER_INFO, new TreeMap<>(Map.of(ExtensionFields.REQUEST, "1")));

    /** Describes a stock server that has just answered, with the broker groups that it lists. */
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
    private volatile List<Server> answering = List.of();
    private volatile List<Server> withMostBrokers = List.of();

    /** @param clients each further one is tried if the server hangs up on the one before, as it does to enforce TLS */
    StockServers(List<HostPort> addresses, List<RpcClient> clients, Supplier<CompletableFuture<Void>> tlsPrepared) {
        this.addresses = addresses;
        this.clients = clients;
        this.tlsPrepared = tlsPrepared;
    }

    /** Returns the servers of the last {@link #refresh} that any has answered, in the order of their addresses. */
    List<Server> answering() {
        return answering;
    }

    /** Asks all addresses for their brokers, waits for the replies, and returns the reasons if none counts. */
    Optional<String> refresh() {
        Map<HostPort, CompletableFuture<Server>> replies = new LinkedHashMap<>();
        for (HostPort address : addresses) {
            replies.put(
                    address,
                    answering.stream()
                            .map(Server::connection)
                            .filter(known -> known.remote().equals(address) && known.isOpen())
                            .findAny()
                            .map(StockServers::listBrokers)
                            .orElseGet(() -> connect(address, 0)));
        }
        List<Server> found = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        replies.forEach((address, reply) -> {
            try {
                found.add(reply.join());
            } catch (CompletionException failed) {
                problems.add(address + ": " + Futures.cause(failed).getMessage());
            }
        });
        if (found.isEmpty()) {
            return Optional.of("no stock NameServer of raft.takeOverFrom answers: " + String.join("; ", problems));
        }
        int most = found.stream().mapToInt(Server::brokerCount).max().orElseThrow();
        answering = List.copyOf(found);
        withMostBrokers =
                found.stream().filter(server -> server.brokerCount() == most).toList();
        return Optional.empty();
    }

    private CompletableFuture<Server> connect(HostPort address, int client) {
        return clients.get(client)
                .connect(address, TIMEOUT)
                .thenCompose(StockServers::listBrokers)
                .exceptionallyCompose(failure -> client + 1 < clients.size() && hasHungUp(failure)
                        ? tlsPrepared.get().thenCompose(prepared -> connect(address, client + 1))
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean hasHungUp(Throwable failure) {
        return Futures.cause(failure) instanceof RpcException call
                && (call.kind() == RpcException.Kind.CLOSED || call.kind() == RpcException.Kind.ALREADY_CLOSED);
    }

    private static CompletableFuture<Server> listBrokers(RpcConnection connection) {
        return connection
                .send(LIST_BROKERS, TIMEOUT)
                .thenApply(reply -> new Server(connection, groupsIn(reply)))
                .whenComplete((server, failure) -> {
                    if (failure != null) {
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
    @SuppressWarnings("FutureReturnValueIgnored") // each of these stages only completes the result
    CompletableFuture<IncomingResponse> ask(OutgoingRequest request, Duration timeout) {
        CompletableFuture<IncomingResponse> result = new CompletableFuture<>();
        List<CompletableFuture<IncomingResponse>> replies = withMostBrokers.stream()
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
