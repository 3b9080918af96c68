package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.Channel;
import io.github.raftns.namesrv.simulation.NodeTime;
import io.github.raftns.namesrv.simulation.failover.NodeClient;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Connects a modelled broker to the servers, with the timing of RocketMQ's {@code BrokerOuterAPI} and {@code
 * ReplicasManager}. It connects only when it has something to send, and closes a connection whose reply is late.
 */
final class BrokerClient implements NodeClient, Channel.Client {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(3);
    private static final Duration LEADER_LOOKUP_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LISTING_INTERVAL = Duration.ofSeconds(5);

    /** Another thread sends it, so it arrives after the request for an election, which stock then refuses. */
    private static final Duration FIRST_HEARTBEAT_DELAY = Duration.ofMillis(30);

    private record Target(int server, Servers.Port port) {}

    private final Side side;
    private final BrokerHost host;
    private final Random random;
    private final List<Integer> servers;

    // Of the present process, or of the last one.
    private final Map<Target, Connection> connections = new LinkedHashMap<>();
    private NodeTime time;
    private CompletionStage<?> lastRegistration;
    private List<Integer> reachableControllers;
    private OptionalInt controller;
    private boolean usesController;
    private boolean hasSentHeartbeat;
    private int listingServer;
    private long scanDelayMillis;
    private long registeredMillis = -1;

    BrokerClient(Side side, BrokerHost host) {
        this.side = side;
        this.host = host;
        this.random = new Random(side.random.nextLong());
        this.servers = IntStream.range(0, side.setup.nodes()).boxed().toList();
        this.time = new NodeTime(side.scheduler, 1);
    }

    void startProcess() {
        connections.clear();
        time = new NodeTime(side.scheduler, 1);
        lastRegistration = CompletableFuture.completedStage(null);
        reachableControllers = List.of();
        controller = OptionalInt.empty();
        usesController = false;
        hasSentHeartbeat = false;
        listingServer = random.nextInt(servers.size());
        scanDelayMillis = random.nextInt(1_000);
        time.after(Duration.ofMillis(random.nextInt(5_000)), () -> time.every(LISTING_INTERVAL, this::listBrokers));
    }

    BrokerHost host() {
        return host;
    }

    List<Connection> connectionsTo(int server) {
        return Stream.of(Servers.Port.values())
                .map(port -> connections.get(new Target(server, port)))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns whether a server that it reaches has accepted a registration on a connection that is still open. */
    boolean isHeard() {
        return registeredAt().stream()
                .anyMatch(server -> side.servers.answers(server) && side.links.delivers(host, server));
    }

    /** Returns the servers that have accepted a registration on a connection that is still open. */
    List<Integer> registeredAt() {
        return servers.stream()
                .filter(server ->
                        connectionsTo(server).stream().anyMatch(each -> each.isOpen() && each.hasRegistration()))
                .toList();
    }

    /** Returns when it sent the last registration that succeeded. */
    long registeredMillis() {
        return registeredMillis;
    }

    @Override
    public void heartbeat(FailoverHeartbeat heartbeat) {
        if (hasSentHeartbeat) {
            sendHeartbeat(heartbeat);
        } else {
            hasSentHeartbeat = true;
            time.after(FIRST_HEARTBEAT_DELAY, () -> sendHeartbeat(heartbeat));
        }
    }

    private void sendHeartbeat(FailoverHeartbeat heartbeat) {
        reachableControllers.forEach(
                server -> connect(server, Servers.Port.CONTROLLER).ifPresent(open -> open.heartbeat(heartbeat)));
    }

    @Override
    public CompletionStage<FailoverReply> send(FailoverRequest request) {
        if (!usesController) {
            usesController = true;
            scanControllers();
            time.after(Duration.ofMillis(scanDelayMillis), () -> time.every(SCAN_INTERVAL, this::scanControllers));
            time.every(LEADER_LOOKUP_INTERVAL, this::findController);
        }
        CompletableFuture<FailoverReply> reply = new CompletableFuture<>();
        CompletionStage<Void> found =
                controller.isPresent() ? CompletableFuture.completedStage(null) : findController();
        found.thenRun(() -> controller.ifPresent(server -> this.<FailoverReply>ask(
                        server, Servers.Port.CONTROLLER, REPLY_TIMEOUT, (open, answer) -> open.ask(request, answer))
                .thenAccept(answer -> answer.ifPresent(reply::complete))));
        return reply;
    }

    /** One round of registrations runs at a time, and waits for every NameServer. */
    @Override
    public CompletionStage<Optional<String>> register(Brokers registration) {
        CompletionStage<Optional<String>> round =
                lastRegistration.thenCompose(ended -> registerEverywhere(registration));
        lastRegistration = round;
        return round;
    }

    @Override
    public CompletionStage<Void> unregister(BrokerIdentity broker) {
        CompletionStage<?> done = CompletableFuture.completedStage(null);
        for (int server : servers) {
            done = done.thenCompose(previous -> askNameServer(server, (open, reply) -> open.unregister(broker, reply)));
        }
        return done.thenRun(() -> {});
    }

    @Override
    public CompletionStage<SortedMap<BrokerId, BrokerAddress>> memberGroup() {
        throw new AssertionError("no set-up has enableSlaveActingMaster");
    }

    @Override
    public void closeConnections() {
        connections.values().forEach(Connection::close);
    }

    @Override
    public int place() {
        return host.place;
    }

    @Override
    public NodeTime time() {
        return time;
    }

    @Override
    public long now() {
        return side.scheduler.now();
    }

    /** The first success names the master. */
    private CompletionStage<Optional<String>> registerEverywhere(Brokers registration) {
        long sentMillis = side.millis();
        List<Connection.Registered> successes = new ArrayList<>();
        return CompletableFuture.allOf(servers.stream()
                        .map(server -> this.<Connection.Registered>ask(
                                        server,
                                        Servers.Port.NAME_SERVER,
                                        StockTiming.REPLY_TIMEOUT,
                                        (open, reply) -> open.register(registration, reply))
                                .thenAccept(reply -> reply.filter(Connection.Registered::accepted)
                                        .ifPresent(given -> {
                                            registeredMillis = sentMillis;
                                            host.witnesses.add(server);
                                            successes.add(given);
                                        })))
                        .toArray(CompletableFuture[]::new))
                .thenApply(all -> successes.stream().findFirst().flatMap(Connection.Registered::master));
    }

    /**
     * A 5.x broker lists the brokers at one NameServer, and turns to the next after a failure. This is the usual reason
     * why a live broker closes its connection to a server that pauses.
     */
    private void listBrokers() {
        askNameServer(listingServer, Connection::listBrokers).thenAccept(reply -> {
            if (reply.isEmpty()) {
                listingServer = (listingServer + 1) % servers.size();
            }
        });
    }

    /** Heartbeats go only to the controllers that the last scan could connect to. */
    private void scanControllers() {
        reachableControllers = servers.stream()
                .filter(server -> connect(server, Servers.Port.CONTROLLER).isPresent())
                .toList();
    }

    private CompletionStage<Void> findController() {
        return findController(reachableControllers.iterator());
    }

    /** Asks until a server names a controller, and otherwise keeps the one that it has. */
    private CompletionStage<Void> findController(Iterator<Integer> candidates) {
        if (!candidates.hasNext()) {
            return CompletableFuture.completedStage(null);
        }
        return ask(candidates.next(), Servers.Port.CONTROLLER, REPLY_TIMEOUT, Connection::findController)
                .thenCompose(reply -> {
                    if (reply.filter(OptionalInt::isPresent).isEmpty()) {
                        return findController(candidates);
                    }
                    controller = reply.get();
                    return CompletableFuture.completedStage(null);
                });
    }

    private CompletableFuture<Optional<Boolean>> askNameServer(int server, BiConsumer<Connection, Runnable> send) {
        return ask(
                server,
                Servers.Port.NAME_SERVER,
                REPLY_TIMEOUT,
                (open, reply) -> send.accept(open, () -> reply.accept(true)));
    }

    private <T> CompletableFuture<Optional<T>> ask(
            int server, Servers.Port port, Duration timeout, BiConsumer<Connection, Consumer<T>> send) {
        Optional<Connection> connection = connect(server, port);
        if (connection.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<Optional<T>> reply = new CompletableFuture<>();
        send.accept(connection.get(), answer -> reply.complete(Optional.of(answer)));
        await(reply, connection.get(), timeout.toSeconds());
        return reply;
    }

    /** A request also fails when its connection ends. */
    private <T> void await(CompletableFuture<Optional<T>> reply, Connection connection, long seconds) {
        if (reply.isDone()) {
            return;
        }
        if (seconds > 0 && connection.isOpen()) {
            time.after(Duration.ofSeconds(1), () -> await(reply, connection, seconds - 1));
        } else {
            connection.close();
            reply.complete(Optional.empty());
        }
    }

    private Optional<Connection> connect(int server, Servers.Port port) {
        return Optional.ofNullable(connections.compute(new Target(server, port), (same, known) -> {
            if (known != null && known.isOpen()) {
                return known;
            }
            boolean connects = side.servers.listens(server)
                    && side.links.faultBetween(host, server).isEmpty();
            return connects ? side.servers.connect(this, server, port) : null;
        }));
    }
}
