package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static io.github.raftns.e2e.Rounds.assertWithinPromise;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.SimulatedBrokers;
import io.github.raftns.rpc.message.ResponseCode;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Runs three nodes with a simulated broker, a writer and lookups at every node, while a test troubles their hosts. Owned
 * by the test thread.
 */
final class ObservedCluster implements AutoCloseable {
    static final String TOPIC = "of-First-0";

    /** As long as a stock client waits for a route. */
    static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);

    /** Only the long form, which needs an idle machine, enforces this bound and the timeout of lookups. */
    private static final Duration RECOVERY_TIME_MAX = Duration.ofMinutes(1);

    final RaftnsCluster cluster;
    final AcknowledgedWrites writes;

    private final Lab lab;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Set<RaftnsNode> killed = ConcurrentHashMap.newKeySet();
    private final Queue<String> failedLookups = new ConcurrentLinkedQueue<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private final AtomicInteger roundsWithoutAnswer = new AtomicInteger();
    private final long begunNanos = System.nanoTime();
    private volatile boolean allKilled;
    private volatile String observedTopic = TOPIC;

    ObservedCluster(Lab lab, IntFunction<NodePlace> placeOfNode, Map<String, String> settings)
            throws InterruptedException {
        this(lab, placeOfNode, settings, List.of());
    }

    ObservedCluster(Lab lab, IntFunction<NodePlace> placeOfNode, Map<String, String> settings, List<String> flags)
            throws InterruptedException {
        this.lab = lab;
        List<NodePlace> places =
                IntStream.rangeClosed(1, 3).mapToObj(placeOfNode).toList();
        List<String> withShippedLog = new ArrayList<>(flags);
        withShippedLog.add("-Dlogback.configurationFile=logback.xml");
        cluster = RaftnsCluster.start(lab, places, new ReadyzLeaderLookup(), settings, withShippedLog);
        cluster.awaitReady(WAIT_LIMIT);
        startBroker("First");
        writes = new AcknowledgedWrites(cluster.nameServers());
        writes.awaitMore(5);
        var unused = thread.scheduleWithFixedDelay(this::lookUp, 0, 100, TimeUnit.MILLISECONDS);
    }

    /**
     * Starts the only broker of a new broker cluster, and waits until every node has acknowledged it.
     *
     * @param host nothing for a loopback address, or the start and the last number of a name
     */
    ChildProcess startBroker(String brokerCluster, String... host) throws InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of(cluster.nameServers(), "1", Integer.toString(lab.freePort()), brokerCluster));
        arguments.addAll(List.of(host));
        JavaProgram program =
                new JavaProgram(TestJvm.classPath(), List.of("-Xmx32m"), SimulatedBrokers.class.getName(), arguments);
        ChildProcess broker = lab.start(brokerCluster, lab.directory(brokerCluster), program, Map.of());
        broker.awaitLine("its registration", "READY"::equals, WAIT_LIMIT);
        return broker;
    }

    /** From now on, the lookups ask for the topic of this broker. */
    void observeBroker(String brokerCluster) {
        String topic = "of-" + brokerCluster + "-0";
        awaitAll("the route of " + topic, node -> codeOf(node, topic) == ResponseCode.SUCCESS);
        observedTopic = topic;
    }

    /** Checks that a new broker gets into the routes, and leaves them when it is killed. */
    void assertRoutesFollowBroker(String brokerCluster) throws InterruptedException {
        ChildProcess broker = startBroker(brokerCluster);
        awaitAll("the new route", node -> codeOf(node, "of-" + brokerCluster + "-0") == ResponseCode.SUCCESS);
        broker.kill();
        awaitAll("the removal", node -> codeOf(node, "of-" + brokerCluster + "-0") == ResponseCode.TOPIC_NOT_EXIST);
    }

    private static int codeOf(RaftnsNode node, String topic) throws IOException {
        return RawClient.route(
                        node.address(), topic, TestJvm.isFullForm() ? LOOKUP_TIMEOUT : LOOKUP_TIMEOUT.multipliedBy(5))
                .code();
    }

    private void lookUp() {
        int answers = 0;
        for (RaftnsNode node : cluster.nodes()) {
            boolean wasKilled = killed.contains(node);
            Optional<String> failure = whyNoRoute(node);
            if (failure.isEmpty()) {
                answers++;
            } else if (!wasKilled && !killed.contains(node)) {
                failedLookups.add("node " + node.id() + ": " + failure.get());
            }
        }
        roundsWithoutAnswer.addAndGet(answers == 0 && !allKilled ? 1 : 0);
        rounds.incrementAndGet();
    }

    private Optional<String> whyNoRoute(RaftnsNode node) {
        try {
            return Optional.of(codeAfterReconnect(node))
                    .filter(code -> code != ResponseCode.SUCCESS)
                    .map(code -> "code " + code);
        } catch (IOException failure) {
            return Optional.of(failure.toString());
        }
    }

    /** A node that has lost its leader closes its clients' connections once. Nothing else is tried again. */
    private int codeAfterReconnect(RaftnsNode node) throws IOException {
        try {
            return codeOf(node, observedTopic);
        } catch (ConnectException refused) {
            throw refused;
        } catch (EOFException | SocketException closed) {
            return codeOf(node, observedTopic);
        }
    }

    /** Kills all nodes and starts them again. That no lookups are answered meanwhile does not count. */
    void restartAll() throws InterruptedException {
        killed.addAll(cluster.nodes());
        allKilled = true;
        cluster.killAll();
        cluster.restartAll();
    }

    RaftnsNode killLeader() throws InterruptedException {
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        killed.add(leader);
        leader.process().kill();
        return leader;
    }

    /** Says whether something holds for a node. */
    interface Condition {
        boolean isTrueOf(RaftnsNode node) throws IOException, InterruptedException;
    }

    void awaitAll(String what, Condition condition) {
        for (RaftnsNode node : cluster.nodes()) {
            await(what + " at node " + node.id())
                    .atMost(WAIT_LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> condition.isTrueOf(node));
        }
    }

    boolean hasLogged(RaftnsNode node, String event) {
        return node.events().since(begunNanos).stream()
                .anyMatch(logged -> logged.name().equals(event));
    }

    /** Waits for some more lookups, and checks that each node has answered all so far, unless the test killed it. */
    void assertEveryNodeHasAnswered() {
        int wanted = rounds.get() + 10;
        await("more lookups").atMost(WAIT_LIMIT).until(() -> rounds.get() >= wanted);
        assertThat(failedLookups).isEmpty();
    }

    /** Call it when the trouble has ended. It starts the nodes that the test has killed, and nothing else. */
    void assertRecovered() throws InterruptedException {
        long ended = System.nanoTime();
        killed.stream()
                .map(RaftnsNode::process)
                .filter(process -> !process.isRunning())
                .forEach(RestartableProcess::restart);
        awaitAll("an open HTTP port", node -> !node.readiness().equals("does not answer"));
        writes.awaitMore(5);
        long applied = cluster.awaitLeader(WAIT_LIMIT).meters().appliedIndex();
        awaitAll(
                "the latest writes",
                node -> node.meters().values().getOrDefault("raftns_applied_index", 0.0) >= applied);
        cluster.awaitReady(WAIT_LIMIT);
        assertWithinPromise("the recovery", Duration.ofNanos(System.nanoTime() - ended), RECOVERY_TIME_MAX);
        killed.clear();
        assertThat(roundsWithoutAnswer)
                .as("times at which no node answered a lookup")
                .hasValue(0);
        assertThat(writes.lost(cluster)).isEmpty();
        Lifecycle.verifyDeep(lab, cluster);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        writes.close();
    }
}
