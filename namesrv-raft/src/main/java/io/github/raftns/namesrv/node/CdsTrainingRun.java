package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.config.ConfigFault;
import io.github.raftns.namesrv.config.ConfigFile;
import io.github.raftns.namesrv.config.NodeConfig;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * A cluster in one process, for some seconds: a broker with a large table comes to every node, repeats itself, is looked up,
 * changes while the leadership is handed over, and goes. The start scripts have the JVM write down the classes that this took, so
 * that no node searches for any when a hundred brokers come to it at once, or when it takes office (decision 58). Main thread.
 */
final class CdsTrainingRun {
    /** For a start, an election and all that is asked, on a machine that has much else to do. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    /** So many that it is offered to the leader before it is read, and waits for its turn there. */
    private static final SyntheticBroker BROKER = new SyntheticBroker(3_000);

    private static final int REPEATS = 3;

    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();
    private final CompletableFuture<Void> fault = new CompletableFuture<>(); // of a node that cannot go on

    private CdsTrainingRun() {}

    /**
     * Takes the configuration file of each node. Exits with 0 when everything was answered as it should be; else the last
     * line says why not.
     */
    @SuppressWarnings(
            "IllegalCatch") // whatever it was, one line says so, and no thread that was left keeps the process
    public static void main(String[] configurations) {
        int code = 0;
        try {
            run(Stream.of(configurations).map(Path::of).toList());
        } catch (Exception failure) {
            System.err.println("rehearsal: " + failure);
            code = 1;
        }
        System.exit(code);
    }

    /**
     * Leaves nothing running.
     *
     * @param configurations the file of each node
     * @throws Exception when a node cannot start or go on, or a request is not answered with success
     */
    static void run(List<Path> configurations) throws Exception {
        CdsTrainingRun rehearsal = new CdsTrainingRun();
        try {
            rehearsal.play(configurations);
        } finally {
            rehearsal.close();
        }
    }

    private void play(List<Path> files)
            throws ConfigFault, StartRefused, IOException, InterruptedException, ExecutionException, TimeoutException {
        List<NodeConfig> configurations = new ArrayList<>();
        List<NameServerNode> nodes = new ArrayList<>();
        for (Path file : files) {
            NodeConfig config = ConfigFile.read(file, file.getParent(), System.getProperties());
            configurations.add(config);
            nodes.add(start(config));
        }
        all(nodes.stream().map(node -> node.serving().toCompletableFuture()).toList());

        EventLoops loops = opened(EventLoops.start("rehearsal", 1));
        SystemTime time = opened(new SystemTime("rehearsal-timer"));
        RpcClient client = opened(new RpcClient(loops, time, ClientLimits.defaults()));
        List<RpcConnection> connections = new ArrayList<>();
        for (NodeConfig config : configurations) {
            HostPort address =
                    new HostPort(config.bindAddress(), config.self().remoting().port());
            connections.add(client.connect(address, PATIENCE).get());
        }
        for (int i = 0; i < REPEATS; i++) {
            ask(connections, BROKER.registration());
        }
        ask(
                connections,
                OutgoingRequest.of(
                        RequestCode.LOOKUP_ROUTE,
                        new TreeMap<>(Map.of("topic", BROKER.topic(0).value()))));
        changeWhileLeadersChange(nodes, connections);
        ask(connections, BROKER.goodbye());
        for (NodeConfig config : configurations) {
            for (String page : List.of("readyz", "metrics")) {
                read(URI.create("http://" + config.bindAddress() + ":" + config.httpPort() + "/" + page));
            }
        }
    }

    /** By way of each node; a small table, which is at the leader before that has a successor. */
    private void changeWhileLeadersChange(List<NameServerNode> nodes, List<RpcConnection> connections)
            throws InterruptedException, ExecutionException, TimeoutException {
        SyntheticBroker broker = new SyntheticBroker(1);
        for (RpcConnection connection : connections) {
            for (int i = 0; i < REPEATS; i++) {
                broker = broker.grown();
                nodes.forEach(node -> node.replication().giveLeadershipUp());
                // a refusal is no fault here: on a busy machine an election may outlast the hold of a registration
                all(List.of(connection.send(broker.registration(), PATIENCE)));
            }
        }
    }

    private NameServerNode start(NodeConfig config) throws StartRefused {
        DataDirectory directory = opened(DataDirectory.claim(config.dataDirectory(), DataDirectory.Owner.of(config)));
        return opened(NameServerNode.start(
                config,
                directory.clusterId(),
                (reason, cause) -> fault.completeExceptionally(new IllegalStateException(reason, cause))));
    }

    private void ask(List<RpcConnection> nodes, OutgoingRequest request)
            throws InterruptedException, ExecutionException, TimeoutException {
        List<CompletableFuture<IncomingResponse>> answers =
                nodes.stream().map(node -> node.send(request, PATIENCE)).toList();
        all(answers);
        for (CompletableFuture<IncomingResponse> answer : answers) {
            if (!answer.get().isSuccess()) {
                throw new IllegalStateException("request " + request.code() + " was answered with code "
                        + answer.get().code() + ": " + answer.get().remark());
            }
        }
    }

    private void all(List<? extends CompletableFuture<?>> futures)
            throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture.anyOf(fault, CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new)))
                .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static void read(URI page) throws IOException {
        URLConnection connection = page.toURL().openConnection();
        connection.setReadTimeout((int) PATIENCE.toMillis());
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
