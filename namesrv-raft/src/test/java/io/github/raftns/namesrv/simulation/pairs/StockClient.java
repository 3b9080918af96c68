package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.Channel;
import io.github.raftns.namesrv.simulation.NodeTime;
import io.github.raftns.namesrv.simulation.SimulatedNode;
import io.github.raftns.namesrv.simulation.failover.NodeClient;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Connects a modelled broker to the nodes' real handlers, with the timing of RocketMQ's {@code BrokerOuterAPI} and
 * {@code ReplicasManager}. It connects only when it has something to send, and closes a connection whose reply is late.
 */
final class StockClient implements NodeClient, Channel.Client {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(3);
    private static final Duration LEADER_LOOKUP_INTERVAL = Duration.ofSeconds(10);

    private final PairSimulation run;
    private final int place;

    // Of the present process, or of the last one.
    private final Map<RequestHandler, Channel> connections = new LinkedHashMap<>();
    private NodeTime time;
    private CompletionStage<?> lastRegistration;
    private List<SimulatedNode> reachableControllers;
    private Optional<SimulatedNode> controller;
    private boolean usesController;
    private long registeredMillis = -1;

    StockClient(PairSimulation run, int place) {
        this.run = run;
        this.place = place;
        startProcess();
    }

    void startProcess() {
        connections.clear();
        time = new NodeTime(run.scheduler, 1);
        lastRegistration = CompletableFuture.completedStage(null);
        reachableControllers = List.of();
        controller = Optional.empty();
        usesController = false;
    }

    /** Returns whether a running node has acknowledged a registration on a connection that is still open. */
    boolean isHeard() {
        return run.servers.areReachable()
                && connections.values().stream()
                        .anyMatch(each -> isOpen(each)
                                && each.hasRegistration()
                                && each.node().isRunning());
    }

    boolean isConnected() {
        return connections.values().stream().anyMatch(each -> isOpen(each) && each.hasRegistration());
    }

    /** Returns when it sent the last registration that succeeded. */
    long registeredMillis() {
        return registeredMillis;
    }

    @Override
    public void heartbeat(FailoverHeartbeat heartbeat) {
        IncomingRequest request = ControllerProtocol.encode(heartbeat);
        reachableControllers.forEach(
                node -> connect(node, node.controllerPort()).ifPresent(open -> open.send(request, null)));
    }

    @Override
    public CompletionStage<FailoverReply> send(FailoverRequest request) {
        if (!usesController) {
            usesController = true;
            scanControllers();
            time.after(
                    Duration.ofMillis(run.random.nextInt(1_000)),
                    () -> time.every(SCAN_INTERVAL, this::scanControllers));
            time.every(LEADER_LOOKUP_INTERVAL, this::findController);
        }
        CompletableFuture<FailoverReply> reply = new CompletableFuture<>();
        CompletionStage<Void> found =
                controller.isPresent() ? CompletableFuture.completedStage(null) : findController();
        found.thenRun(() -> controller.ifPresent(node -> askController(node, ControllerProtocol.encode(request))
                .thenAccept(response ->
                        response.ifPresent(given -> reply.complete(ControllerProtocol.decode(request, given))))));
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
        for (SimulatedNode node : run.servers.nodes) {
            done = done.thenCompose(previous -> askNameServer(
                    node, new UnregisterBrokerRequest(broker), RequestCode.UNREGISTER_BROKER, REPLY_TIMEOUT));
        }
        return done.thenRun(() -> {});
    }

    @Override
    public CompletionStage<SortedMap<BrokerId, BrokerAddress>> memberGroup() {
        throw new AssertionError("no set-up has enableSlaveActingMaster");
    }

    @Override
    public void closeConnections() {
        connections.values().forEach(Channel::closeByPeer);
    }

    @Override
    public int place() {
        return place;
    }

    @Override
    public NodeTime time() {
        return time;
    }

    @Override
    public long now() {
        return run.scheduler.now();
    }

    /** The first success names the master. */
    private CompletionStage<Optional<String>> registerEverywhere(Brokers registration) {
        long sentMillis = run.millis();
        List<Response> successes = new ArrayList<>();
        return CompletableFuture.allOf(run.servers.nodes.stream()
                        .map(node -> askNameServer(
                                        node,
                                        RegistrationRequests.request(registration),
                                        RequestCode.REGISTER_BROKER,
                                        StockTiming.REPLY_TIMEOUT)
                                .thenAccept(reply -> reply.filter(given -> given.code() == ResponseCode.SUCCESS)
                                        .ifPresent(given -> {
                                            registeredMillis = sentMillis;
                                            successes.add(given);
                                        })))
                        .toArray(CompletableFuture[]::new))
                .thenApply(all -> successes.stream().findFirst().flatMap(RegistrationRequests::masterIn));
    }

    /** Heartbeats go only to the controllers that the last scan could connect to. */
    private void scanControllers() {
        reachableControllers = run.servers.nodes.stream()
                .filter(node -> connect(node, node.controllerPort()).isPresent())
                .toList();
    }

    private CompletionStage<Void> findController() {
        return findController(reachableControllers.iterator());
    }

    /** Takes the first node that names a controller, and otherwise keeps the one that it has. */
    private CompletionStage<Void> findController(Iterator<SimulatedNode> candidates) {
        if (!candidates.hasNext()) {
            return CompletableFuture.completedStage(null);
        }
        SimulatedNode node = candidates.next();
        return askController(node, ControllerProtocol.FIND_LEADER).thenCompose(reply -> {
            if (reply.filter(ControllerProtocol::namesLeader).isEmpty()) {
                return findController(candidates);
            }
            controller = Optional.of(node);
            return CompletableFuture.completedStage(null);
        });
    }

    private CompletableFuture<Optional<Response>> askController(SimulatedNode node, IncomingRequest request) {
        return ask(connect(node, node.controllerPort()), REPLY_TIMEOUT, (open, reply) -> open.send(request, reply));
    }

    private CompletableFuture<Optional<Response>> askNameServer(
            SimulatedNode node, Request request, int code, Duration timeout) {
        return ask(
                connect(node, node.remotingPort()),
                timeout,
                (open, reply) -> open.send(request, code, () -> {}, reply));
    }

    private CompletableFuture<Optional<Response>> ask(
            Optional<Channel> connection, Duration timeout, BiConsumer<Channel, Consumer<Response>> send) {
        if (connection.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<Optional<Response>> reply = new CompletableFuture<>();
        send.accept(connection.get(), response -> reply.complete(Optional.of(response)));
        await(reply, connection.get(), timeout.toSeconds());
        return reply;
    }

    /** A request also fails when its connection ends. */
    private void await(CompletableFuture<Optional<Response>> reply, Channel connection, long seconds) {
        if (reply.isDone()) {
            return;
        }
        if (seconds > 0 && isOpen(connection)) {
            time.after(Duration.ofSeconds(1), () -> await(reply, connection, seconds - 1));
        } else {
            connection.closeByPeer();
            reply.complete(Optional.empty());
        }
    }

    private Optional<Channel> connect(SimulatedNode node, RequestHandler port) {
        return Optional.ofNullable(connections.compute(
                port,
                (same, known) -> known != null && isOpen(known)
                        ? known
                        : run.servers.connect(this, node, port).orElse(null)));
    }

    private static boolean isOpen(Channel connection) {
        return connection.isOpenAtBroker() && connection.isOpenAtNode();
    }
}
