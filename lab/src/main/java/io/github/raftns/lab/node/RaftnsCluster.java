package io.github.raftns.lab.node;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Runs a cluster of raftns nodes, each in a process of its own. Owned by the test thread. */
public final class RaftnsCluster {
    private static final Duration POLL = Duration.ofMillis(100);

    private final List<RaftnsNode> nodes;
    private final LeaderLookup sight;

    private RaftnsCluster(List<RaftnsNode> nodes, LeaderLookup sight) {
        this.nodes = List.copyOf(nodes);
        this.sight = sight;
    }

    /** Starts all nodes; does not wait. */
    public static RaftnsCluster start(Lab lab, int size, LeaderLookup sight) {
        return start(lab, size, sight, Map.of());
    }

    /** Starts all nodes with more properties than the lab's; does not wait. */
    public static RaftnsCluster start(Lab lab, int size, LeaderLookup sight, Map<String, String> properties) {
        return start(lab, size, sight, properties, List.of());
    }

    /** Starts all nodes with more JVM flags, which override the lab's; does not wait. */
    public static RaftnsCluster start(
            Lab lab, int size, LeaderLookup sight, Map<String, String> properties, List<String> flags) {
        return start(lab, Collections.nCopies(size, NodePlace.LOOPBACK), sight, properties, flags);
    }

    /** Starts a node at each of these places; does not wait. */
    public static RaftnsCluster start(
            Lab lab, List<NodePlace> places, LeaderLookup sight, Map<String, String> properties, List<String> flags) {
        return start(lab, places, sight, properties, flags, TestJvm.classPath());
    }

    /** Starts all nodes on loopback with the classes of another release; does not wait. */
    public static RaftnsCluster startRelease(
            Lab lab, int size, LeaderLookup sight, Map<String, String> properties, String classPath) {
        return start(lab, Collections.nCopies(size, NodePlace.LOOPBACK), sight, properties, List.of(), classPath);
    }

    /** Starts a node at each of these places, with the classes of this class path; does not wait. */
    public static RaftnsCluster start(
            Lab lab,
            List<NodePlace> places,
            LeaderLookup sight,
            Map<String, String> properties,
            List<String> flags,
            String classPath) {
        List<RaftnsNode.Ports> peers = IntStream.rangeClosed(1, places.size())
                .mapToObj(id -> new RaftnsNode.Ports(
                        id,
                        places.get(id - 1).host(),
                        places.get(id - 1).name(),
                        lab.freePort(),
                        lab.freePort(),
                        lab.freePort()))
                .toList();
        UUID clusterId = UUID.randomUUID();
        List<RaftnsNode> nodes = peers.stream()
                .map(own -> RaftnsNode.start(
                        lab, clusterId, own, peers, properties, flags, places.get(own.id() - 1), classPath))
                .toList();
        return new RaftnsCluster(nodes, sight);
    }

    public List<RaftnsNode> nodes() {
        return nodes;
    }

    /** Returns these nodes and another one. It changes nothing in the running cluster. */
    public RaftnsCluster with(RaftnsNode node) {
        return new RaftnsCluster(Stream.concat(nodes.stream(), Stream.of(node)).toList(), sight);
    }

    /** Returns the same nodes, with this one first. */
    public RaftnsCluster beginningWith(RaftnsNode first) {
        return new RaftnsCluster(
                Stream.concat(Stream.of(first), without(first).nodes.stream()).toList(), sight);
    }

    /** Returns these nodes but one. It changes nothing in the running cluster. */
    public RaftnsCluster without(RaftnsNode node) {
        return new RaftnsCluster(nodes.stream().filter(each -> each != node).toList(), sight);
    }

    /** Returns all addresses, joined by semicolons, as {@code namesrvAddr} takes them. */
    public String nameServers() {
        return nodes.stream().map(node -> node.address().toString()).collect(Collectors.joining(";"));
    }

    public List<Long> appliedIndexes() throws InterruptedException {
        List<Long> applied = new ArrayList<>();
        for (RaftnsNode node : nodes) {
            applied.add(node.meters().appliedIndex());
        }
        return applied;
    }

    /** Returns the events that all nodes have logged since then. */
    public List<LogEvents.Event> events(long sinceNanos) {
        return nodes.stream()
                .flatMap(node -> node.events().since(sinceNanos).stream())
                .toList();
    }

    public List<HostPort> addresses() {
        return nodes.stream().map(RaftnsNode::address).toList();
    }

    public List<HostPort> controllers() {
        return nodes.stream().map(RaftnsNode::controllerAddress).toList();
    }

    /** Returns the addresses as a machine behind that address of this one sees them. */
    public String nameServersAt(String host) {
        return nodes.stream().map(node -> host + ":" + node.address().port()).collect(Collectors.joining(";"));
    }

    /** Waits until every node says that it is ready. */
    public void awaitReady(Duration timeout) throws InterruptedException {
        List<RaftnsNode> waitedFor = new ArrayList<>(nodes);
        try {
            await("readiness of all nodes").atMost(timeout).pollInterval(POLL).until(() -> {
                for (RaftnsNode node : List.copyOf(waitedFor)) {
                    if (!node.process().current().isAlive()) {
                        throw new AssertionError("ended instead of getting ready: "
                                + node.process().current());
                    }
                    if (node.isReady()) {
                        waitedFor.remove(node);
                    }
                }
                return waitedFor.isEmpty();
            });
        } catch (ConditionTimeoutException late) {
            StringBuilder states = new StringBuilder("not ready in time:");
            for (RaftnsNode node : nodes) {
                states.append("\nnode ").append(node.id()).append(": ").append(node.readiness());
            }
            for (RaftnsNode node : waitedFor) {
                states.append('\n').append(node.process().current());
            }
            throw new AssertionError(states.toString(), late);
        }
    }

    /**
     * Waits until every node has a snapshot of all that it has applied now. {@code raft.snapshotInterval} decides when
     * that is taken.
     */
    public void awaitSnapshots(Duration timeout) throws InterruptedException {
        for (RaftnsNode node : nodes) {
            long applied = node.meters().appliedIndex();
            await("a snapshot of node " + node.id())
                    .atMost(timeout)
                    .pollInterval(POLL)
                    .until(() -> node.meters().snapshotIndex() >= applied);
        }
    }

    /** Returns the node that reports itself as the leader, if a majority agrees. It never returns a dead node. */
    public Optional<RaftnsNode> leader() throws InterruptedException {
        Map<Integer, OptionalInt> seen = new TreeMap<>();
        for (RaftnsNode node : nodes) {
            seen.put(node.id(), sight.leaderSeenBy(node));
        }
        return nodes.stream()
                .filter(node -> {
                    OptionalInt itself = OptionalInt.of(node.id());
                    long votes = seen.values().stream().filter(itself::equals).count();
                    return itself.equals(seen.get(node.id())) && votes > nodes.size() / 2;
                })
                .findFirst();
    }

    public RaftnsNode awaitLeader(Duration timeout) {
        return await("a leader")
                .atMost(timeout)
                .pollInterval(POLL)
                .until(this::leader, Optional::isPresent)
                .orElseThrow();
    }

    /** Makes this node the leader, and waits until more than half of all nodes know it. */
    public void transferLeadership(RaftnsNode successor, Duration timeout) {
        successor.admin().transferLeader(Integer.toString(successor.id()), timeout);
        await("node " + successor.id() + " to lead")
                .atMost(timeout)
                .pollInterval(POLL)
                .until(this::leader, Optional.of(successor)::equals);
    }

    /** Transfers the leadership unless the node has it. */
    public void makeLeader(RaftnsNode node, Duration timeout) {
        if (awaitLeader(timeout).id() != node.id()) {
            transferLeadership(node, timeout);
        }
    }

    /** The newest term that any node knows. It waits for every node, and asks a slow one again. */
    public long awaitTerm(Duration timeout) {
        return await("an answer from every node")
                .atMost(timeout)
                .ignoreExceptionsMatching(AssertionError.class::isInstance)
                .until(this::newestTerm, term -> true);
    }

    private long newestTerm() throws InterruptedException {
        long newest = 0;
        for (RaftnsNode node : nodes) {
            newest = Math.max(newest, node.meters().term());
        }
        return newest;
    }

    /** Names them through the first node. */
    public void nameUnorderedTopics(String... patterns) {
        nodes.getFirst().nameUnorderedTopics(patterns);
    }

    /** Fails unless {@code ns verify} finds equal digests on all nodes. */
    public void verify(Lab lab) throws InterruptedException {
        ChildExit exit = Ns.run(lab, this, "verify");
        if (exit.code() != 0) {
            throw new AssertionError("ns verify: " + exit);
        }
    }

    /** SIGKILL to every node. */
    public void killAll() throws InterruptedException {
        for (RaftnsNode node : nodes) {
            node.process().kill();
        }
    }

    /** Starts every node again; does not wait. */
    public void restartAll() {
        for (RaftnsNode node : nodes) {
            node.process().restart();
        }
    }
}
