package io.github.raftns.lab.node;

import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.AdminEndpoint;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.UnorderedTopics;
import io.github.raftns.rpc.tls.ClusterKey;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TlsFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Runs one raftns node in a process of its own, with the JVM flags of the tests. Owned by the test
 * thread.
 */
public final class RaftnsNode {
    /** With this setting, a node also gets a controller port. */
    public static final Map<String, String> WITH_CONTROLLER = Map.of("enableControllerInNamesrv", "true");

    /** Among the settings of a node, this gives it a free outer port. */
    public static final Map<String, String> WITH_OUTER_PORT = Map.of("raft.outerPort", "any");

    /** All nodes that this JVM starts share it. A node of 0.7.0 ignores the file. */
    private static final String CLUSTER_KEY = newClusterKey();

    private static final String CONFIG = "node.properties";
    private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(2);

    /** A scrape is not repeated, and the first one of a process loads many classes. */
    private static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Where a node listens.
     *
     * @param id within the cluster, from 1
     * @param host its address
     * @param name by which the others know the host
     * @param remotingPort for brokers and clients
     * @param raftPort for the other nodes
     * @param httpPort for health and meters
     */
    public record Ports(int id, String host, String name, int remotingPort, int raftPort, int httpPort) {
        /** On loopback. */
        public Ports(int id, int remotingPort, int raftPort, int httpPort) {
            this(id, NodePlace.LOOPBACK.host(), NodePlace.LOOPBACK.name(), remotingPort, raftPort, httpPort);
        }

        /** As in {@code raft.peers}. */
        public String peer() {
            return id + "=" + name + ":" + remotingPort + ":" + raftPort;
        }
    }

    private final Map<String, String> properties;
    private final UUID clusterId;
    private final Path home;
    private final RestartableProcess process;
    private final LogEvents events;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(HTTP_TIMEOUT).build();

    private Ports ports;

    private RaftnsNode(
            Ports ports,
            UUID clusterId,
            Path home,
            Map<String, String> properties,
            RestartableProcess process,
            LogEvents events) {
        this.properties = properties;
        this.events = events;
        this.ports = ports;
        this.clusterId = clusterId;
        this.home = home;
        this.process = process;
    }

    /**
     * Starts it on loopback; does not wait.
     *
     * @param flags of its JVM, which outdo the lab's own
     */
    public static RaftnsNode start(
            Lab lab, UUID clusterId, Ports ports, List<Ports> peers, Map<String, String> extra, List<String> flags) {
        return start(lab, clusterId, ports, peers, extra, flags, NodePlace.LOOPBACK, TestJvm.classPath());
    }

    /**
     * @param place where the ports are
     * @param classPath of the release that it runs
     */
    static RaftnsNode start(
            Lab lab,
            UUID clusterId,
            Ports ports,
            List<Ports> peers,
            Map<String, String> extra,
            List<String> flags,
            NodePlace place,
            String classPath) {
        String name = "raftns-" + ports.id();
        Path home = lab.directory(name);
        Map<String, String> properties = new TreeMap<>(addressProperties(ports));
        properties.put("raft.clusterId", clusterId.toString());
        properties.put("raft.nodeId", Integer.toString(ports.id()));
        properties.put("raft.peers", peerList(peers));
        properties.put("raft.dataDir", place.data().orElse(home.resolve("data")).toString());
        if (extra.entrySet().containsAll(WITH_CONTROLLER.entrySet())) {
            properties.put("raft.controllerPort", Integer.toString(lab.freePort()));
        }
        properties.putAll(extra);
        if (extra.entrySet().containsAll(WITH_OUTER_PORT.entrySet())) {
            properties.put("raft.outerPort", Integer.toString(lab.freePort()));
        }
        Path config = PropertiesFile.write(home.resolve(CONFIG), properties);
        writeClusterKey(home, peers);
        JavaProgram program = NodeProgram.of(home, flags, "-c", config.toString())
                .withClassPath(classPath)
                .within(place.wrapper());
        LogEvents events = new LogEvents(ports.id());
        RestartableProcess process = new RestartableProcess(lab, name, home, program, Map.of(), events::read);
        return new RaftnsNode(ports, clusterId, home, properties, process, events);
    }

    /** A node that is alone gets no key, as by default. */
    private static void writeClusterKey(Path home, List<Ports> peers) {
        if (peers.size() == 1) {
            return;
        }
        Path file = home.resolve(ClusterKey.FILE_NAME);
        try {
            PrivateFiles.replace(file, CLUSTER_KEY);
            Files.setOwner(file, Files.getOwner(home));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String newClusterKey() {
        try {
            return ClusterKey.generate();
        } catch (TlsFault failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static Map<String, String> addressProperties(Ports ports) {
        return Map.of(
                "listenPort", Integer.toString(ports.remotingPort()),
                "bindAddress", ports.host(),
                "raft.httpPort", Integer.toString(ports.httpPort()));
    }

    private static String peerList(List<Ports> peers) {
        return peers.stream().map(Ports::peer).collect(Collectors.joining(","));
    }

    /** Changes keys of its configuration file, which it reads at its next start. */
    public void configure(Map<String, String> changes) {
        properties.putAll(changes);
        PropertiesFile.write(configFile(), properties);
    }

    /** Lists these nodes in its {@code raft.peers}. */
    public void listPeers(List<Ports> peers) {
        configure(Map.of("raft.peers", peerList(peers)));
        writeClusterKey(home, peers);
    }

    /** Gives the stopped node other ports. Call {@link #listPeers} before it starts again. */
    public void moveTo(Ports other) {
        ports = other;
        configure(addressProperties(other));
    }

    public Ports ports() {
        return ports;
    }

    public Path configFile() {
        return home.resolve(CONFIG);
    }

    public int id() {
        return ports.id();
    }

    public HostPort address() {
        return new HostPort(ports.host(), ports.remotingPort());
    }

    /** Writes what {@code ns topics unordered --add} writes. Every release stores it. */
    public void nameUnorderedTopics(String... patterns) {
        for (String pattern : patterns) {
            RawClient.require(
                    address(),
                    RequestCode.PUT_KV,
                    Map.of("namespace", UnorderedTopics.NAMESPACE.value(), "key", pattern, "value", ""));
        }
    }

    public HostPort controllerAddress() {
        return new HostPort(ports.host(), Integer.parseInt(properties.get("raft.controllerPort")));
    }

    public HostPort outerAddress() {
        return new HostPort(ports.host(), Integer.parseInt(properties.get("raft.outerPort")));
    }

    /** As clients name it. */
    public HostPort namedAddress() {
        return new HostPort(ports.name(), ports.remotingPort());
    }

    /** Its endpoint for cluster administration, which also answers while the node does not serve. */
    public AdminEndpoint admin() {
        return new AdminEndpoint(http, uri("/admin"), dataDirectory().resolve("admin-token"));
    }

    public UUID clusterId() {
        return clusterId;
    }

    /** Where its configuration is. */
    public Path home() {
        return home;
    }

    /** What it keeps. */
    public Path dataDirectory() {
        return home.resolve("data");
    }

    /** What it has logged as events since it was first started. */
    public LogEvents events() {
        return events;
    }

    public long pid() {
        return process.current().pid();
    }

    public RestartableProcess process() {
        return process;
    }

    public boolean isReady() throws InterruptedException {
        return readyz().map(answer -> answer.statusCode() == 200).orElse(false);
    }

    /** What its readiness endpoint says, or that it does not answer. */
    public String readiness() throws InterruptedException {
        return readyz().map(HttpResponse::body).orElse("does not answer");
    }

    /** The answer of its readiness endpoint; empty when it cannot be reached or does not answer in time. */
    Optional<HttpResponse<String>> readyz() throws InterruptedException {
        return get("/readyz");
    }

    /** The address list that it gives to clients; empty when it does not answer. */
    public Optional<String> addressList() throws InterruptedException {
        return get("/rocketmq/nsaddr")
                .filter(answer -> answer.statusCode() == 200)
                .map(HttpResponse::body);
    }

    /** Where it gives it, as stock clients are told by {@code rocketmq.namesrv.domain}. */
    public String addressServer() {
        return "127.0.0.1:" + ports.httpPort();
    }

    /** Scrapes its metrics. */
    public ScrapedMetrics meters() throws InterruptedException {
        return ScrapedMetrics.parse(metricsText());
    }

    /** Returns the body of {@code /metrics}. */
    public String metricsText() throws InterruptedException {
        return get("/metrics", SCRAPE_TIMEOUT)
                .filter(answer -> answer.statusCode() == 200)
                .map(HttpResponse::body)
                .orElseThrow(() -> new AssertionError("no metrics from node " + id()));
    }

    private URI uri(String path) {
        return URI.create("http://" + ports.host() + ":" + ports.httpPort() + path);
    }

    private Optional<HttpResponse<String>> get(String path) throws InterruptedException {
        return get(path, HTTP_TIMEOUT);
    }

    private Optional<HttpResponse<String>> get(String path, Duration timeout) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri(path)).timeout(timeout).build();
        try {
            return Optional.of(http.send(request, HttpResponse.BodyHandlers.ofString()));
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }
}
