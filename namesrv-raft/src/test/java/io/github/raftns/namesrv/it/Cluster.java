package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.cli.node.NodeConnector;
import io.github.raftns.namesrv.node.NameServerNode;
import io.github.raftns.namesrv.node.StartRefused;
import io.github.raftns.namesrv.node.TestNodes;
import io.github.raftns.namesrv.server.http.Readiness;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.testing.ElectionControl;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RecountReply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Runs complete nodes in this JVM, and offers the faults and checks that tests apply to them. Nodes are numbered
 * from 1, have their own directories and ports, and talk over real sockets. Every wait is bounded by a multiple of the
 * election timeout.
 *
 * <p>One test thread; nodes may be killed on another ({@link #later}).
 */
public final class Cluster implements AutoCloseable {
    static final Duration ELECTION_TIMEOUT = Duration.ofMillis(600);

    /** Several lost elections in a row on a loaded machine; what takes longer is broken. */
    static final Duration WAIT_LIMIT = ELECTION_TIMEOUT.multipliedBy(50);

    private static final Duration POLL = Duration.ofMillis(20);

    private final NodeFiles files;
    private final List<Integer> numbers = new CopyOnWriteArrayList<>();
    private final Map<Integer, String> refusals = new ConcurrentHashMap<>();
    private final Map<Integer, NameServerNode> running = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<String> faults = new ConcurrentLinkedQueue<>();
    private final Links links = new Links();
    private final ElectionControl elections = new ElectionControl(
            member -> dataDirectory(Integer.parseInt(member.id().value())));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final EventLoops loops = EventLoops.start("cluster-test", 1);
    private final SystemTime time = new SystemTime("cluster-test-timer");
    private final Map<HeaderForm, RpcClient> clients = new EnumMap<>(HeaderForm.class);
    private final NodeConnector nativeClient =
            new NodeConnector(WAIT_LIMIT.dividedBy(3), Optional.empty(), Optional.empty());
    private final List<Broker> brokers = new ArrayList<>();

    private Cluster(NodeFiles files) {
        this.files = files;
        for (HeaderForm form : HeaderForm.values()) {
            clients.put(form, new RpcClient(loops, time, ClientLimits.defaults().withForm(form)));
        }
    }

    /** Starts three nodes and waits until they agree. */
    public static Cluster start(Path root, Map<String, String> settings) {
        return start(root, 3, settings);
    }

    static Cluster start(Path root, int count, Map<String, String> settings) {
        Cluster cluster = prepare(root, count, settings);
        boolean started = false;
        try {
            cluster.startAll();
            started = true;
            return cluster;
        } finally {
            if (!started) {
                cluster.close();
            }
        }
    }

    /** Starts all nodes and waits until they agree. */
    void startAll() {
        startAll(Membership.NEWEST_FEATURE_LEVEL);
    }

    /** Does the same for nodes of a release that supports this feature level. */
    void startAll(int featureLevel) {
        numbers().forEach(node -> launch(node, featureLevel, true));
        stabilise();
    }

    /** Configures nodes that list each other, and starts none. */
    static Cluster prepare(Path root, int count, Map<String, String> settings) {
        Cluster cluster = new Cluster(new NodeFiles(root, settings));
        for (int node = 1; node <= count; node++) {
            cluster.addNode();
        }
        cluster.numbers().forEach(node -> cluster.files.list(node, cluster.numbers()));
        return cluster;
    }

    /** Configures one more node, which lists all nodes, and returns its number. It is neither admitted nor started. */
    int addNode() {
        int node = files.add();
        numbers.add(node);
        files.list(node, numbers());
        return node;
    }

    /** Leaves a node that has been removed and stopped out of all further checks. */
    void forget(int node) {
        numbers.remove(Integer.valueOf(node));
    }

    /** A change to a node's file takes effect at its next start. */
    NodeFiles files() {
        return files;
    }

    /** Another value from the node's next start on. */
    void configure(int node, String key, String value) {
        files.set(node, key, value);
    }

    // ---- members and roles

    public List<Integer> numbers() {
        return List.copyOf(numbers);
    }

    public Member member(int node) {
        return files.member(node);
    }

    private List<Member> members(List<Integer> nodes) {
        return nodes.stream().map(this::member).toList();
    }

    /** Returns the remoting addresses of all nodes, as clients and {@code ns} take them. */
    String addresses() {
        return numbers.stream().map(node -> member(node).remoting().toString()).collect(Collectors.joining(";"));
    }

    Path dataDirectory(int node) {
        return files.dataDirectory(node);
    }

    Path tokenFile(int node) {
        return dataDirectory(node).resolve(AdminToken.FILE_NAME);
    }

    AdminToken token(int node) {
        try {
            return new AdminToken(Files.readString(tokenFile(node)).strip());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    DataOnDisk disk(int node) {
        return new DataOnDisk(dataDirectory(node));
    }

    /** Returns the id of the history that the node serves. */
    String history(int node) {
        return status(node).getClusterId();
    }

    NameServerNode node(int node) {
        NameServerNode found = running.get(node);
        if (found == null) {
            throw new IllegalStateException("node " + node + " is not running");
        }
        return found;
    }

    /**
     * The one that leads, waited for: of the running nodes it says so itself, in the newest term that any of them
     * knows.
     */
    int leader() {
        return leader(WAIT_LIMIT);
    }

    private int leader(Duration timeout) {
        return await(timeout)
                .until(
                        () -> running.keySet().stream()
                                .filter(node -> leads(node))
                                .max(Comparator.comparingLong(
                                        node -> readiness(node).term()))
                                .filter(node -> readiness(node).term()
                                        == running.keySet().stream()
                                                .mapToLong(other ->
                                                        readiness(other).term())
                                                .max()
                                                .orElse(0)),
                        found -> found.isPresent())
                .orElseThrow();
    }

    /** Another than the given one leads, waited for. The old one may still believe that it does. */
    int leaderOtherThan(int old) {
        return await(WAIT_LIMIT)
                .until(
                        () -> running.keySet().stream()
                                .filter(node -> node != old && leads(node))
                                .findFirst(),
                        found -> found.isPresent())
                .orElseThrow();
    }

    List<Integer> followers() {
        int leader = leader();
        return others(leader);
    }

    List<Integer> others(int node) {
        return numbers().stream().filter(other -> other != node).toList();
    }

    boolean leads(int node) {
        return readiness(node).role().equals("LEADER");
    }

    Readiness readiness(int node) {
        return node(node).readiness();
    }

    long applied(int node) {
        return readiness(node).appliedIndex();
    }

    // ---- faults

    /** Returns at once; see {@link #awaitServing}. */
    void start(int node) {
        start(node, Membership.NEWEST_FEATURE_LEVEL);
    }

    /** Starts the node as a release that supports this feature level. */
    void start(int node, int featureLevel) {
        heal(node);
        launch(node, featureLevel, false);
    }

    /** Starts a node that can call the others, while they cannot call it until {@link #heal()}. */
    void startUnreachable(int node) {
        heal(node);
        cutCallsTo(node);
        launch(node, Membership.NEWEST_FEATURE_LEVEL, false);
    }

    /** The others cannot call the node until {@link #heal()}. Its own calls are answered. */
    void cutCallsTo(int node) {
        others(node).forEach(other -> links.cutCalls(member(other), member(node)));
    }

    private void launch(int node, int featureLevel, boolean quickly) {
        NameServerNode.FatalErrorHandler record = (reason, cause) -> {
            if (cause instanceof StartRefused) {
                refusals.put(node, reason);
            } else {
                faults.add("node " + node + ": " + reason);
            }
        };
        try {
            Files.createDirectories(dataDirectory(node));
            running.put(
                    node,
                    TestNodes.start(files.configuration(node), record, links.of(member(node)), featureLevel, quickly));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (StartRefused refused) {
            throw new AssertionError(refused.getMessage(), refused);
        }
    }

    /** Waits until the node refuses to go on, closes it as its process would, and returns the reason. */
    String awaitRefusal(int node) {
        await(WAIT_LIMIT)
                .untilAsserted(() -> assertThat(refusals)
                        .as("refusals, while node %d is %s", node, readiness(node))
                        .containsKey(node));
        running.remove(node).close();
        return refusals.remove(node);
    }

    void awaitReady(int node) {
        await(WAIT_LIMIT)
                .untilAsserted(() -> assertThat(readiness(node).ready())
                        .as("node %d is ready: %s, faults %s, refusals %s", node, readiness(node), faults, refusals)
                        .isTrue());
    }

    /** Waits until {@code /readyz} gives a reason with these parts, and checks that the node has never served. */
    void awaitWaiting(int node, String... parts) {
        await(WAIT_LIMIT).untilAsserted(() -> assertThat(page(node, "/readyz")).contains(parts));
        assertThat(httpStatus(node, "/readyz")).isEqualTo(503);
        assertThat(node(node).serving().toCompletableFuture())
                .as("node " + node + " has served")
                .isNotDone();
        assertThat(refuses(node)).isTrue();
    }

    /** Its port answers. */
    void awaitServing(int node) {
        try {
            node(node).serving().toCompletableFuture().get(WAIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException never) {
            throw new AssertionError("node " + node + " does not serve: " + readiness(node) + faults + refusals, never);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    /** As an operator stops a node: it answers what is pending and hands the leadership over. */
    void stop(int node) {
        elections.beforeFault(member(node));
        NameServerNode stopped = running.remove(node);
        stopped.close();
    }

    /** Stops the leader while no other node stands for election by itself, so that only a handover gives a new one. */
    void stopWithoutElection(int leader) {
        elections.beforeFault(member(leader));
        elections.forbidElections(members(others(leader)));
        running.remove(leader).close();
    }

    /**
     * As near to {@code kill -9} as one JVM allows: from one moment on no message reaches or leaves the node, so it
     * cannot hand the leadership over; its clients' connections end without an answer. What it cannot imitate: the
     * node's threads go on until the call returns, and its files are closed in order, so nothing that was written but
     * not synced is lost.
     */
    void kill(int node) {
        isolate(node);
        NameServerNode killed = running.remove(node);
        TestNodes.closeAbruptly(killed);
    }

    /** Deletes what a node that is not running knew. */
    void wipe(int node) {
        if (running.containsKey(node)) {
            throw new IllegalStateException("node " + node + " is running");
        }
        disk(node).wipe();
    }

    /** Cuts the node off from the other nodes. Its clients still reach it. */
    void isolate(int node) {
        elections.beforeFault(member(node));
        others(node).forEach(other -> links.cut(member(node), member(other)));
    }

    /**
     * Stops the periodic heartbeats of the leader, and cuts one follower off. The remaining follower
     * is then part of every quorum, and learns of a commit only from a ReadIndex round. Unasked, the leader starts one
     * every half election timeout.
     *
     * @return the remaining follower
     */
    int stopHeartbeats() {
        elections.stopHeartbeats(member(leader()), members(numbers()));
        List<Integer> followers = followers();
        isolate(followers.get(1));
        return followers.get(0);
    }

    void heal() {
        numbers().forEach(this::heal);
    }

    private void heal(int node) {
        others(node).forEach(other -> links.mend(member(node), member(other)));
    }

    /** The node takes a snapshot now; the second one lets the log before the first one go. */
    void snapshot(int node) {
        try {
            TestNodes.replication(node(node))
                    .snapshotNow()
                    .toCompletableFuture()
                    .get(WAIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException never) {
            throw new AssertionError("node " + node + " takes no snapshot", never);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    /** The names of the snapshots on the node's disk, its own and those it was sent. */
    SortedSet<String> snapshots(int node) {
        Path directory = dataDirectory(node).resolve("raft").resolve("snapshot");
        SortedSet<String> names = new TreeSet<>();
        try (Stream<Path> found = Files.list(directory)) {
            found.filter(path -> path.getFileName().toString().startsWith("snapshot_"))
                    .forEach(path -> names.add(path.getFileName().toString()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return names;
    }

    // ---- checks

    /**
     * Waits until every node serves, hears one leader, and has the same applied index and digest. That leader then
     * stays until the test injects a fault, see {@link ElectionControl}. All nodes must be running.
     */
    void stabilise() {
        numbers().forEach(this::awaitServing);
        // A node that heals or is promoted closes its port and gets a new Raft node.
        await(WAIT_LIMIT).ignoreExceptionsInstanceOf(CompletionException.class).untilAsserted(() -> {
            elections.pin(members(numbers()));
            List<NodeStatus> all = statuses();
            assertThat(all)
                    .filteredOn(status -> status.getRole().equals("LEADER"))
                    .as("leaders")
                    .hasSize(1);
            assertThat(all)
                    .extracting(NodeStatus::getLeaderId)
                    .as("leader")
                    .containsOnly(all.get(0).getLeaderId());
            assertThat(all)
                    .extracting(NodeStatus::getTerm)
                    .as("term")
                    .containsOnly(all.get(0).getTerm());
            assertThat(all)
                    .extracting(NodeStatus::getAppliedIndex)
                    .as("applied index")
                    .containsOnly(all.get(0).getAppliedIndex());
            assertThat(all)
                    .extracting(NodeStatus::getDigest)
                    .as("digest")
                    .containsOnly(all.get(0).getDigest());
            assertThat(numbers()).as("nodes that hear the leader").allMatch(node -> TestNodes.hearsLeader(node(node)));
        });
        assertNoNodeHasEnded();
    }

    /** All nodes hold the same: digests, rows and views, counted anew at a mark in the log. */
    void verify() {
        long mark = ask(leader(), NodeConnection::logComparisonEntry).getIndex();
        List<RecountReply> recounts = new ArrayList<>();
        for (int node : numbers()) {
            recounts.add(await(WAIT_LIMIT)
                    .until(() -> ask(node, connection -> connection.recount(mark)), RecountReply::getKnown));
        }
        String expected = recounts.get(0).getRowsDigest();
        assertThat(recounts)
                .as("digests at index " + mark)
                .allSatisfy(recount -> assertThat(
                                List.of(recount.getRunningDigest(), recount.getRowsDigest(), recount.getViewDigest()))
                        .containsOnly(expected));
        assertNoNodeHasEnded();
    }

    private void assertNoNodeHasEnded() {
        assertThat(faults).as("faults").isEmpty();
        assertThat(refusals).as("refusals").isEmpty();
    }

    /** The end of every scenario. */
    public void healAndVerify() {
        heal();
        stabilise();
        verify();
    }

    // ---- requests

    Broker broker(String name) {
        Broker broker = new Broker(this, name);
        brokers.add(broker);
        return broker;
    }

    NodeStatus status(int node) {
        return ask(node, NodeConnection::status);
    }

    List<NodeStatus> statuses() {
        return numbers().stream().map(this::status).toList();
    }

    /** One question over a connection of its own. */
    <T> T askAsAdmin(int node, NodeConnection.Call<T> question) {
        try (NodeConnector admin = new NodeConnector(WAIT_LIMIT.dividedBy(3), Optional.empty(), Optional.empty())) {
            admin.signWith(token(node));
            return admin.call(member(node).remoting(), question);
        } catch (CallFailed failed) {
            throw new CompletionException(failed);
        }
    }

    <T> T ask(int node, NodeConnection.Call<T> question) {
        try (NodeConnection connection = nativeClient.connect(member(node).remoting())) {
            return question.sendTo(connection);
        } catch (CallFailed failed) {
            throw new CompletionException(failed);
        }
    }

    /** Whether the node's effective configuration ({@code GET_NAMESRV_CONFIG}) has this line. */
    boolean shows(int node, String line) {
        IncomingResponse answer = clients.get(HeaderForm.JSON)
                .connect(member(node).remoting(), WAIT_LIMIT)
                .thenCompose(connection -> connection
                        .send(OutgoingRequest.of(RequestCode.READ_CONFIG, new TreeMap<>()), WAIT_LIMIT)
                        .whenComplete((reply, fault) -> connection.close()))
                .join();
        String text = StandardCharsets.UTF_8.decode(answer.body().buffer()).toString();
        return text.lines().anyMatch(line::equals);
    }

    /** Asks over a connection of its own; fails as the connection does. */
    CompletableFuture<IncomingResponse> lookup(int node, String topic, HeaderForm form) {
        TreeMap<String, String> fields = new TreeMap<>(Map.of("topic", topic));
        return clients.get(form)
                .connect(member(node).remoting(), WAIT_LIMIT)
                .thenCompose(connection -> connection
                        .send(OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, fields), WAIT_LIMIT)
                        .whenComplete((answer, fault) -> connection.close()));
    }

    /** The same answer to both forms; where nothing changes between two questions. */
    IncomingResponse lookup(int node, String topic) {
        IncomingResponse json = lookup(node, topic, HeaderForm.JSON).join();
        IncomingResponse binary = lookup(node, topic, HeaderForm.BINARY).join();
        assertThat(binary).as("answer in the binary form").isEqualTo(json);
        return json;
    }

    /** One question, so it may be asked while things change. */
    boolean knows(int node, String topic) {
        return lookup(node, topic, HeaderForm.JSON).join().isSuccess();
    }

    /** The bytes that every node answers. */
    EncodedBody route(String topic) {
        List<EncodedBody> bodies = new ArrayList<>();
        for (int node : numbers()) {
            IncomingResponse answer = lookup(node, topic);
            assertThat(answer.code())
                    .as("answer of node " + node + " for " + topic)
                    .isZero();
            bodies.add(answer.body());
        }
        assertThat(bodies).as("routes of " + topic).containsOnly(bodies.get(0));
        return bodies.get(0);
    }

    /** Whether nobody listens on the node's port. */
    boolean refuses(int node) {
        return refuses(member(node).remoting());
    }

    static boolean refuses(HostPort address) {
        try {
            new StockConnection(address).close();
            return false;
        } catch (SocketException refusedOrReset) {
            return true;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** The first answer that the node gives, asked for from before it listens. */
    IncomingResponse firstAnswer(int node, String topic) {
        return await(WAIT_LIMIT)
                .ignoreExceptionsMatching(fault ->
                        fault.getCause() instanceof RpcException rpc && rpc.kind() == RpcException.Kind.NOT_CONNECTED)
                .until(() -> lookup(node, topic, HeaderForm.JSON).join(), answer -> true);
    }

    /** Of the clock by which the nodes judge. */
    long nanoTime() {
        return time.nanoTime();
    }

    /** A connection that answers the node's questions as any process that lives does. */
    CompletableFuture<RpcConnection> connect(int node, Duration timeout) {
        return clients.get(HeaderForm.JSON).connect(member(node).remoting(), timeout);
    }

    /** Does something once, off the test's thread. */
    void after(Duration delay, Runnable task) {
        time.after(delay, task);
    }

    /** Does something again and again, off the test's thread, until the handle is cancelled. */
    Timers.Timer every(Duration interval, Runnable task) {
        return time.every(interval, task);
    }

    /**
     * A counter of the node as its metrics endpoint shows it, like {@code
     * raftns_registrations_total{result="changed"}}.
     */
    double counter(int node, String series) {
        String text = page(node, "/metrics");
        return text.lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + series + " in\n" + text));
    }

    /** Returns the body that the node's HTTP port answers, whatever the status. */
    String page(int node, String path) {
        return get(node, path).body();
    }

    int httpStatus(int node, String path) {
        return get(node, path).status();
    }

    private record Page(int status, String body) {}

    private Page get(int node, String path) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + files.http(node) + path).toURL().openConnection(Proxy.NO_PROXY);
            int status = connection.getResponseCode();
            try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                return new Page(status, new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Renewals seen by the node, however it found out that they were some. */
    double renewals(int node) {
        return counter(node, "raftns_registrations_total{result=\"renewal_recognised\"}")
                + counter(node, "raftns_registrations_total{result=\"renewal_parsed\"}");
    }

    /** On a thread of its own. */
    <T> Future<T> later(Callable<T> task) {
        return threads.submit(task);
    }

    static ConditionFactory await(Duration atMost) {
        return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(POLL).atMost(atMost);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        brokers.forEach(Broker::close);
        numbers().forEach(node -> {
            NameServerNode left = running.remove(node);
            if (left != null) {
                isolate(node); // nobody is to be elected any more
                TestNodes.closeAbruptly(left);
            }
        });
        nativeClient.close();
        clients.values().forEach(RpcClient::close);
        loops.close();
        time.close();
    }
}
