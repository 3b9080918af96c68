package io.github.raftns.client.cluster;

import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.api.ClusterView;
import io.github.raftns.client.api.NodeView;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.api.Standing;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * What this client thinks of the cluster's nodes, and what follows from it. Fed by every answer, and by questions in the
 * background; {@link NodeSelector} says whom to ask. Any thread; no lock is held while anything is sent or anybody is told.
 */
public final class Cluster {
    /** Questions in the background after which another home is picked: some minutes. */
    private static final int QUESTIONS_AT_HOME = 100;

    /** Between looks at the source of addresses while no node answers. */
    private static final Duration ADDRESSES_IN_NEED = Duration.ofSeconds(1);

    private static final String ANSWERS = "it answers and has a leader";
    private static final String LATE = "it answers, but later than others";
    private static final String OUTRUN = "another node was quicker twice in a row";

    private final ClusterLimits limits;
    private final Timers timers;
    private final AwakeClock awake;
    private final ClusterListener listener;
    /** Told when a call that found nobody to ask may look again. Set at the start. */
    private volatile Runnable improved = () -> {};

    private final Stamps stamps = new Stamps();
    private final Membership membership;
    private final NodeSelector selector;
    private final AddressBook addresses;
    private final Prober prober;
    private final LatencyTracker latencies = new LatencyTracker();
    private final DedicatedConnections dedicated;
    private final RollbackDetector rollbacks = new RollbackDetector();
    private volatile History history = new History();

    /** Timer thread. */
    private int questions;

    /** Knows nothing yet; see {@link #start}. */
    public Cluster(
            Dialer dialer,
            AddressSource source,
            ClusterLimits limits,
            Timers timers,
            MonotonicClock clock,
            ClusterListener listener) {
        this.limits = limits;
        this.timers = timers;
        this.awake = new AwakeClock(clock, timers);
        this.listener = listener;
        Dialer addressed = ClusterIdTransport.dialer(dialer, this::id);
        this.membership = new Membership(address -> new Node(address, addressed, limits.connectTimeout()));
        this.selector = new NodeSelector(membership);
        this.addresses = new AddressBook(source, timers, this::found);
        this.prober = new Prober(timers, awake, limits, stamps, new Findings());
        this.dedicated = new DedicatedConnections(this, selector, membership, addressed, limits, timers, clock);
        this.questions = ThreadLocalRandom.current().nextInt(QUESTIONS_AT_HOME);
    }

    /**
     * Looks for nodes, and goes on doing so until the timers are closed.
     *
     * @param better told whenever a call that found nobody to ask may look again; returns at once
     */
    public void start(Runnable better) {
        improved = better;
        addresses.look();
        timers.every(limits.addressInterval(), addresses::look);
        timers.every(ADDRESSES_IN_NEED, () -> {
            if (isInNeed()) {
                addresses.look();
            }
        });
        timers.every(limits.refreshInterval(), this::refresh);
    }

    /** Whom to ask next. */
    public NodeSelector choice() {
        return selector;
    }

    /** For uses that want a connection of their own. */
    public Connections connections() {
        return dedicated;
    }

    /** By which the time is measured that nodes take: it stands still when this process does. */
    public AwakeClock awake() {
        return awake;
    }

    /** How quick the nodes are. */
    public LatencyTracker pace() {
        return latencies;
    }

    /** Empty until a node has told it. */
    private String id() {
        return membership.view().clusterId();
    }

    /** What is known now, for people. */
    public ClusterView picture() {
        View known = membership.view();
        List<NodeView> all = membership.nodes().stream()
                .map(node -> new NodeView(node.address(), node.standing(), node.lastStamp()))
                .toList();
        return new ClusterView(known.clusterId(), known.term(), known.leader(), known.members(), all);
    }

    // --- what calls find out

    /**
     * Takes in what an answer says of the node and of the cluster.
     *
     * @return {@link Stamp#NONE} when it says nothing of them
     */
    public Stamp answered(Node node, IncomingResponse answer) {
        Stamp stamp = stamps.read(answer.extFields());
        if (stamp.isGiven()) {
            takeIn(node, stamp);
            Standing now = node.standing();
            if (isAdrift(stamp)) {
                if (now == Standing.WELL || now == Standing.NEW || now == Standing.SILENT) {
                    change(node, now, Standing.ADRIFT, adrift(stamp));
                }
            } else if (now == Standing.NEW || now == Standing.ADRIFT) {
                change(node, now, Standing.WELL, ANSWERS);
            } else if (now == Standing.SILENT) {
                change(node, now, Standing.SLOW, LATE);
            }
        }
        return stamp;
    }

    /** The node is of no use now: leaves it at once, and closes its connection. */
    public void leave(Node node, String reason) {
        worsen(node, Standing.LEFT, reason);
    }

    /**
     * A connection to the node has ended. It is left, unless it was connected to anew since or nobody else is known to
     * answer: then the next call finds out whether it still takes connections.
     */
    public void disconnected(Node node, String reason) {
        if (node.wire() == null && !selector.isAlone(node)) {
            leave(node, reason);
        }
    }

    /** The node is of no use to somebody who has a connection of his own to it, and perhaps to nobody. */
    void abandon(Node node, String reason) {
        if (selector.isAlone(node)) {
            doubt(node);
        } else {
            leave(node, reason);
        }
    }

    /**
     * The node is silent for a reason that may not be its own: it is asked whether it is well, and left if it says nothing
     * while others do.
     */
    public void doubt(Node node) {
        prober.ask(node);
        askAround();
    }

    /** Asks all that may answer whether they are well. */
    void askAround() {
        membership.nodes().stream()
                .filter(node -> node.standing().isBetterThan(Standing.SILENT))
                .forEach(prober::ask);
    }

    /**
     * The node did not answer in time. It is left if that was a fair time and others have answered meanwhile. If its caller
     * was in a hurry, or nobody is known to do better, which may be this side's own doing, it keeps its connection and what
     * is under way there, and is asked again when there is no better one.
     *
     * @param sinceNanos when it was asked, by {@link #awake}
     * @param patience that it was given; where this process stood still it has not had that
     */
    public void silent(Node node, long sinceNanos, Duration patience, String reason) {
        long waited = awake.nanoTime() - sinceNanos;
        if (waited < Math.max(LatencyTracker.IMPATIENCE_MAX.toNanos(), most(patience))) {
            return; // says nothing of it
        }
        if (node.heardAfter(sinceNanos) > 0) {
            change(node, Standing.WELL, Standing.SLOW, reason);
            return;
        }
        long owes = node.owes(sinceNanos);
        boolean othersDoBetter =
                membership.nodes().stream().anyMatch(other -> other != node && other.heardAfter(owes) >= 0);
        if (othersDoBetter && waited >= most(limits.questionTimeout())) {
            leave(node, reason);
        } else if (worsen(node, Standing.SILENT, reason)) {
            prober.ask(node);
        }
        if (!othersDoBetter) {
            askAround();
        }
    }

    /** A little of the time for an answer may be lost between two ticks of the clock. */
    private static long most(Duration patience) {
        return patience.toNanos() * 3 / 4;
    }

    /**
     * Another node answered a read that was put to this one before.
     *
     * @param sinceNanos when it was put to this one, by {@link #awake}
     */
    public void outrun(Node node, long sinceNanos) {
        if (!node.wasOutrun()) {
            return;
        }
        if (node.heardAfter(sinceNanos) <= 0) {
            worsen(node, Standing.SILENT, OUTRUN); // even one that is slow is better than one that says nothing
        } else if (membership.nodes().stream().anyMatch(other -> other != node && NodeSelector.isWell(other))) {
            change(node, Standing.WELL, Standing.SLOW, OUTRUN);
        }
    }

    /** Of the cluster that answers now; another object once that was replaced by another one. */
    public History history() {
        return history;
    }

    /** In words, why there is nobody to ask; empty when there is. */
    public String plight() {
        if (membership.nodes().isEmpty()) {
            return "no address of a node is known: " + addresses.problem();
        }
        return isInNeed() ? "no node answers" : "";
    }

    /** Whether the node that gave the answer had no leader, or had not heard it for longer than is borne. */
    public boolean isAdrift(Stamp stamp) {
        return stamp.leader().isEmpty() || stamp.age().compareTo(limits.ageMax()) > 0;
    }

    public boolean leads(Node node) {
        return membership.leader() == node;
    }

    private static String adrift(Stamp stamp) {
        return stamp.leader().isEmpty()
                ? "it has no leader"
                : stamp.age().equals(Stamp.NEVER)
                        ? "it never heard a leader"
                        : "it heard no leader for " + stamp.age().toMillis() + " ms";
    }

    private void takeIn(Node node, Stamp stamp) {
        boolean ours = membership.isOurs(node);
        if (ours && leadsByItsOwnWord(stamp) && rollbacks.isCertain(isBehind(stamp), awake.nanoTime())) {
            membership.forget();
            startAnew(node, id());
        }
        node.answered(stamp, awake.nanoTime());
        if (!ours || !membership.hear(stamp)) {
            return;
        }
        stamp.leader().ifPresent(leader -> {
            listener.leaderChanged(leader, stamp.term());
            improved.run();
        });
        dedicated.look();
        Node leader = membership.leader();
        if (leader != null && leader.standing() == Standing.NEW) {
            prober.greet(leader); // one that nobody listed
            prober.ask(node); // the members may have changed
        }
    }

    private boolean isBehind(Stamp stamp) {
        return stamp.term().compareTo(membership.view().term()) < 0
                || stamp.index().compareTo(history.seen()) < 0;
    }

    private boolean leadsByItsOwnWord(Stamp stamp) {
        return !isAdrift(stamp)
                && stamp.leader()
                        .filter(leader -> leader.id().equals(stamp.node()))
                        .isPresent();
    }

    /** @param node whose word it is that nothing is left of what was known */
    private void startAnew(Node node, String former) {
        history = new History();
        membership.nodes().forEach(Node::forgetStamp);
        // what the former one still owes must not be taken for this one's
        membership.nodes().stream().filter(other -> other != node).forEach(Node::disconnect);
        listener.clusterReplaced(former, id());
    }

    // --- what is thought of a node

    /** @return false when it was no better before */
    private boolean worsen(Node node, Standing to, String reason) {
        for (Standing now = node.standing(); now.isBetterThan(to); now = node.standing()) {
            if (change(node, now, to, reason)) {
                return true;
            }
        }
        return false;
    }

    /** @return false when it is not thought of as {@code from} any more */
    private boolean change(Node node, Standing from, Standing to, String reason) {
        if (from == to || !node.become(from, to)) {
            return false;
        }
        if (to == Standing.LEFT) {
            node.disconnect();
        }
        listener.standingChanged(node.address(), from, to, reason);
        if (to != Standing.WELL) {
            prober.watch(node);
        }
        dedicated.look();
        if (to.isBetterThan(from)) {
            improved.run();
        }
        boolean need = isInNeed();
        if (need) {
            addresses.look();
            arrange();
        }
        if (need || (to == Standing.LEFT && hasNoneToSpare())) {
            prober.hurry(membership.nodes());
        }
        return true;
    }

    /** As in an upgrade, when one node has just come back and the next one goes. */
    private boolean hasNoneToSpare() {
        return membership.nodes().stream().filter(NodeSelector::isWell).count() < 2;
    }

    /** Whether no node answers, as far as is known. */
    private boolean isInNeed() {
        return membership.nodes().stream().noneMatch(node -> node.standing().isBetterThan(Standing.SILENT));
    }

    // --- who there is

    private void found(List<HostPort> all) {
        membership.found(all);
        arrange();
    }

    /** New nodes are asked at once. */
    private void arrange() {
        Membership.Change change = membership.arrange();
        change.gone().forEach(Node::forget);
        change.gone().forEach(selector::busy);
        change.gone().forEach(prober::forget);
        if (!change.gone().isEmpty()) {
            dedicated.look();
        }
        change.added().forEach(prober::greet);
        if (!change.added().isEmpty()) {
            improved.run();
        }
    }

    /** One of those that are well, in turn; the others are asked anyway. */
    private void refresh() {
        List<Node> well =
                membership.nodes().stream().filter(NodeSelector::isWell).toList();
        if (well.isEmpty()) {
            return;
        }
        questions = (questions + 1) & Integer.MAX_VALUE;
        prober.ask(well.get(questions % well.size()));
        if (questions % QUESTIONS_AT_HOME == 0) {
            selector.moveHome();
        }
    }

    /** What questions in the background find out. */
    private final class Findings implements Prober.Findings {
        @Override
        public void told(Node node, NodeStatus status, Stamp stamp, Duration took) {
            String id = status.getClusterId();
            String former = membership.view().clusterId();
            if (membership.isForeign(node, id, awake.nanoTime())) {
                leave(node, "it belongs to cluster " + id + " and not to " + former);
                askAround(); // perhaps all of them do by now
                return;
            }
            if (membership.learn(node, status, stamp)) {
                startAnew(node, former);
            }
            takeIn(node, stamp);
            Standing now = node.standing();
            if (isAdrift(stamp)) {
                change(node, now, Standing.ADRIFT, adrift(stamp));
            } else if ((now != Standing.SLOW && now != Standing.SILENT)
                    || took.toNanos() <= latencies.impatienceNanos()) {
                change(node, now, Standing.WELL, ANSWERS);
            } else {
                change(node, now, Standing.SLOW, LATE);
            }
            arrange();
        }

        @Override
        public void failed(Node node, String reason) {
            leave(node, reason);
            node.disconnect();
        }

        @Override
        public void silent(Node node, long sinceNanos, Duration patience, String reason) {
            Cluster.this.silent(node, sinceNanos, patience, reason);
            if (node.standing() == Standing.LEFT) {
                node.disconnect(); // the next question goes by a new connection
            }
        }

        @Override
        public boolean inNeed() {
            return hasNoneToSpare();
        }
    }
}
