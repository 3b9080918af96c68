package io.github.raftns.bench.cluster;

import io.github.raftns.bench.lab.node.RaftnsCluster;
import io.github.raftns.bench.lab.node.RaftnsNode;
import io.github.raftns.bench.lab.node.ReadyzLeaderLookup;
import io.github.raftns.bench.lab.node.ScrapedMetrics;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.lab.traffic.FirstAnswer;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.store.Disk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** A cluster of ours, asked through the node that led it when it was ready. */
public final class RaftnsServer implements Server {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);
    /** The lab's class path has the logging rules of the tests before those of the node. */
    private static final String AS_SHIPPED = "-Dlogback.configurationFile=logback.xml";

    private final Lab lab;
    private final RaftnsCluster cluster;
    private final RaftnsNode asked;
    private final Map<RaftnsNode, ProcessMeters> meters = new LinkedHashMap<>();

    private RaftnsServer(Lab lab, RaftnsCluster cluster, RaftnsNode asked) {
        this.lab = lab;
        this.cluster = cluster;
        this.asked = asked;
        cluster.nodes().forEach(node -> meters.put(node, new ProcessMeters(node::pid)));
    }

    /** Started, all nodes ready, with a leader. */
    public static RaftnsServer start(Lab lab, int nodes, Map<String, String> settings, List<String> flags)
            throws InterruptedException {
        RaftnsCluster cluster = readyCluster(lab, nodes, settings, flags);
        return new RaftnsServer(lab, cluster, cluster.awaitLeader(READY_TIMEOUT));
    }

    static RaftnsCluster readyCluster(Lab lab, int nodes, Map<String, String> settings, List<String> flags)
            throws InterruptedException {
        List<String> all = new ArrayList<>(flags);
        all.add(AS_SHIPPED);
        RaftnsCluster cluster = RaftnsCluster.start(lab, nodes, new ReadyzLeaderLookup(), settings, all);
        cluster.awaitReady(READY_TIMEOUT);
        return cluster;
    }

    @Override
    public String name() {
        return "raftns, " + meters.size() + (meters.size() == 1 ? " node" : " nodes");
    }

    @Override
    public HostPort address() {
        return asked.address();
    }

    @Override
    public List<HostPort> addresses() {
        return cluster.nodes().stream().map(RaftnsNode::address).toList();
    }

    @Override
    public Spent spent() {
        Spent all = meters.values().stream()
                .map(process -> process.current().spent())
                .reduce(Spent.NOTHING, Spent::plus);
        return all.plus(new Spent(0, 0, 0, log()));
    }

    @Override
    public List<Duration> cpuByEach() {
        return meters.values().stream().map(ProcessMeters::cpu).toList();
    }

    private Spent.Log log() {
        try {
            ScrapedMetrics now = asked.meters();
            return new Spent.Log(now.appliedIndex(), now.appliedBytes());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a node was asked for its meters", interrupted);
        }
    }

    /** Each node tells of what it did while it led. */
    @Override
    public long removals() throws InterruptedException {
        long removals = 0;
        for (RaftnsNode node : cluster.nodes()) {
            removals += node.meters().removals();
        }
        return removals;
    }

    @Override
    public OptionalLong topics() throws InterruptedException {
        return OptionalLong.of(asked.meters().topics());
    }

    @Override
    public void verify() throws InterruptedException {
        cluster.verify(lab);
    }

    @Override
    public long residentBytes() {
        return meters.get(asked).residentBytes();
    }

    @Override
    public long liveHeapBytes() {
        return meters.get(asked).current().liveHeapBytes();
    }

    @Override
    public Duration restart(String topic) throws InterruptedException {
        killSpare();
        return startSpare(topic);
    }

    /** The same with an empty disk: the node rejoins as a new incarnation and gets the state from the leader. */
    public Duration restartEmpty(String topic) throws InterruptedException {
        killSpare();
        Disk.deleteTree(spare().dataDirectory());
        return startSpare(topic);
    }

    /** Waits until all nodes serve. */
    public void awaitReady() throws InterruptedException {
        cluster.awaitReady(READY_TIMEOUT);
    }

    /** Waits until every node has taken a snapshot of all that is applied now. */
    public void awaitSnapshots() throws InterruptedException {
        cluster.awaitSnapshots(READY_TIMEOUT);
    }

    /** What the node that would be started again has on its disk. */
    public Kept kept() throws InterruptedException {
        ScrapedMetrics now = spare().meters();
        return new Kept(
                Disk.bytesBelow(spare().dataDirectory().resolve("raft/log")), now.snapshotBytes(), now.snapshotTook());
    }

    private void killSpare() throws InterruptedException {
        meters.get(spare()).close();
        spare().process().kill();
    }

    private Duration startSpare(String topic) {
        spare().process().restart();
        return FirstAnswer.of(spare().address(), topic, true, READY_TIMEOUT);
    }

    private RaftnsNode spare() {
        return cluster.nodes().stream()
                .filter(node -> node != asked)
                .findFirst()
                .orElse(asked);
    }

    @Override
    public void close() {
        meters.values().forEach(ProcessMeters::close);
    }
}
