package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.node.config.ConfigFile;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.disk.NativeLibraries;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestText;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Runs a small cluster in one process and then restarts it, so that the JVM can list the classes for a class data sharing
 * (CDS) archive. The start scripts give that archive to every node, which then need not load classes while it starts,
 * while hundreds of brokers register or when it becomes leader.
 *
 * <p>A broker with a large table registers with every node, repeats its registration and is looked up. It then changes
 * during leadership transfers, unregisters and returns. Runs on the main thread.
 */
final class CdsTrainingRun {
    /** Long enough for a start, an election and any request on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /** The broker has enough topics that its registration arrives in several reads. */
    private static final SyntheticBroker BROKER = new SyntheticBroker(3_000);

    private static final int REPEATS = 3;

    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();
    private final CompletableFuture<Void> fault = new CompletableFuture<>(); // fails when a node cannot go on

    private CdsTrainingRun() {}

    /**
     * Takes a directory for the native libraries, and the configuration file of each node. After the training, the nodes
     * start again from the command line's code and run until the process is stopped. If it exits by itself, the last
     * line of output says why.
     */
    @SuppressWarnings("IllegalCatch") // report any failure in one line, and exit even if threads remain
    public static void main(String[] arguments) {
        List<Path> configurations = Stream.of(arguments).skip(1).map(Path::of).toList();
        try {
            NativeLibraries.unpackInto(Path.of(arguments[0]));
            run(configurations);
        } catch (Exception failure) {
            System.err.println("training run: " + failure);
            System.exit(1);
        }
        for (Path file : configurations.subList(1, configurations.size())) {
            DaemonThreads.startOrRun("restarted-node", () -> restart(file));
        }
        restart(configurations.get(0));
    }

    private static void restart(Path configuration) {
        NodeMain.main(new String[] {"-c", configuration.toString()});
    }

    /**
     * Runs the training, and stops every node that it has started.
     *
     * @param configurations the file of each node
     * @throws Exception when a node cannot start or go on, or a request is not answered with success
     */
    static void run(List<Path> configurations) throws Exception {
        CdsTrainingRun training = new CdsTrainingRun();
        try {
            training.train(configurations);
        } finally {
            training.close();
        }
    }

    private void train(List<Path> files)
            throws ConfigFault, StartRefused, IOException, InterruptedException, ExecutionException, TimeoutException {
        List<NodeConfig> configurations = new ArrayList<>();
        List<NameServerNode> nodes = new ArrayList<>();
        for (Path file : files) {
            NodeConfig config = ConfigFile.read(file, file.getParent(), new Properties());
            configurations.add(config);
            nodes.add(start(config));
        }
        awaitAll(
                nodes.stream().map(node -> node.serving().toCompletableFuture()).toList());

        EventLoops loops = opened(EventLoops.start("training", 1));
        SystemTime time = opened(new SystemTime("training-timer"));
        RpcClient client = opened(new RpcClient(loops, time, ClientLimits.defaults()));
        List<RpcConnection> connections = new ArrayList<>();
        for (NodeConfig config : configurations) {
            HostPort address =
                    new HostPort(config.bindAddress(), config.self().remoting().port());
            connections.add(client.connect(address, TIMEOUT).get());
        }
        for (int i = 0; i < REPEATS; i++) {
            sendToAll(connections, BROKER.registration());
        }
        sendToAll(
                connections,
                OutgoingRequest.of(
                        RequestCode.LOOKUP_ROUTE,
                        new TreeMap<>(Map.of("topic", BROKER.topic(0).value()))));
        changeWhileLeadersChange(nodes, connections);
        sendToAll(connections, BROKER.unregistration());
        sendToAll(connections, BROKER.registration()); // so that the restart loads routes
        for (NodeConfig config : configurations) {
            for (String page : List.of("readyz", "metrics")) {
                read(URI.create("http://" + config.bindAddress() + ":" + config.httpPort() + "/" + page));
            }
        }
    }

    /** Sends changes through each node. The table is small, so that it reaches the leader before the transfer ends. */
    private void changeWhileLeadersChange(List<NameServerNode> nodes, List<RpcConnection> connections)
            throws InterruptedException, ExecutionException, TimeoutException {
        SyntheticBroker broker = new SyntheticBroker(1);
        for (RpcConnection connection : connections) {
            for (int i = 0; i < REPEATS; i++) {
                broker = broker.grown();
                nodes.forEach(node -> node.runtime()
                        .ifPresent(runtime -> runtime.parts().replication.giveLeadershipUp()));
                // A refusal is fine: on a busy machine an election may take longer than a registration waits.
                awaitAll(List.of(connection.send(broker.registration(), TIMEOUT)));
            }
        }
    }

    private NameServerNode start(NodeConfig config) throws StartRefused {
        return opened(NameServerNode.start(
                config, (reason, cause) -> fault.completeExceptionally(new IllegalStateException(reason, cause))));
    }

    private void sendToAll(List<RpcConnection> nodes, OutgoingRequest request)
            throws InterruptedException, ExecutionException, TimeoutException {
        List<CompletableFuture<IncomingResponse>> answers =
                nodes.stream().map(node -> node.send(request, TIMEOUT)).toList();
        awaitAll(answers);
        for (CompletableFuture<IncomingResponse> answer : answers) {
            if (!answer.get().isSuccess()) {
                throw new IllegalStateException(RequestText.of(request.code()) + " was answered with code "
                        + answer.get().code() + ": " + answer.get().remark());
            }
        }
    }

    private void awaitAll(List<? extends CompletableFuture<?>> futures)
            throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture.anyOf(fault, CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new)))
                .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static void read(URI page) throws IOException {
        URLConnection connection = page.toURL().openConnection();
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        try (var text = connection.getInputStream()) {
            text.readAllBytes();
        }
    }

    private <T extends AutoCloseable> T opened(T resource) {
        toClose.push(resource);
        return resource;
    }

    private void close() throws Exception {
        while (!toClose.isEmpty()) {
            toClose.pop().close();
        }
    }
}
