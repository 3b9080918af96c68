package io.github.raftns.client.cluster;

import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.api.ClusterView;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.NodeView;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.List;

/**
 * Gives calls access to the cluster's nodes, and passes every response and probe result to {@link Discovery} (which
 * nodes exist, and which leads) and to {@link NodeHealthTracker} (which of them are usable).
 *
 * <p>Any thread. No lock is held while a request is sent or a listener is called.
 */
public final class Cluster {
    private final AwakeClock awake;
    private final StampParser parser = new StampParser();
    private final LatencyTracker latencies = new LatencyTracker();
    private final Membership membership;
    private final NodeSelector selector;
    private final DedicatedConnections dedicated;
    private final Discovery discovery;
    private final NodeHealthTracker health;

    /** Set by {@link #start}. */
    private volatile Runnable wakeCalls = () -> {};

    /** Knows no node until {@link #start} is called. */
    public Cluster(
            Dialer dialer,
            AddressSource source,
            ClusterLimits limits,
            Timers timers,
            MonotonicClock clock,
            ClusterListener listener) {
        this.awake = new AwakeClock(clock, timers);
        Dialer addressed = ClusterIdTransport.dialer(dialer, this::historyId);
        this.membership = new Membership(address -> new Node(address, addressed, limits.connectTimeout()));
        this.selector = new NodeSelector(membership);
        this.dedicated = new DedicatedConnections(this, selector, membership, addressed, limits, timers, clock);
        Prober prober = new Prober(timers, awake, limits, parser, new ProbeResults());
        ClusterEvents events = new ClusterEvents(listener, dedicated::recheck, () -> wakeCalls.run());
        this.discovery = new Discovery(source, membership, selector, prober, limits, timers, awake, events);
        this.health = new NodeHealthTracker(membership, selector, prober, limits, awake, events, discovery::searchNow);
    }

    /**
     * Starts to discover nodes, which continues until the timers are closed.
     *
     * @param wakeCalls runs whenever a call that found no usable node may try again; it must not block
     */
    public void start(Runnable wakeCalls) {
        this.wakeCalls = wakeCalls;
        discovery.start();
    }

    public NodeSelector selector() {
        return selector;
    }

    public NodeHealthTracker health() {
        return health;
    }

    /** Opens connections that are not shared with calls. */
    public Connections connections() {
        return dedicated;
    }

    /** The clock that nodes are timed by. It stops while this process is paused. */
    public AwakeClock awake() {
        return awake;
    }

    public LatencyTracker latencies() {
        return latencies;
    }

    /** The history of the cluster that answers now. A cluster that replaces it gets a new instance. */
    public History history() {
        return discovery.history();
    }

    public boolean isLeader(Node node) {
        return membership.leader() == node;
    }

    /** Empty until a node has reported it. */
    private String historyId() {
        return membership.view().historyId();
    }

    /** Returns a snapshot of what the client knows, for the application. */
    public ClusterView view() {
        View known = membership.view();
        List<NodeView> all = membership.nodes().stream()
                .map(node -> new NodeView(node.address(), node.health(), node.lastStamp()))
                .toList();
        return new ClusterView(
                known.identity().clusterId(), known.term(), known.leader(), known.members(), all, known.historyId());
    }

    /** Explains, for an error message, why no node is usable; empty if one is. */
    public String whyUnavailable() {
        if (membership.nodes().isEmpty()) {
            return "no address of a node is known: " + discovery.addressProblem();
        }
        return membership.noneResponds() ? "no node answers" : "";
    }

    /**
     * Records what a response shows about its node and the cluster.
     *
     * @return the response's stamp, or {@link Stamp#NONE} if it has none
     */
    public Stamp onResponse(Node node, IncomingResponse response) {
        Stamp stamp = parser.read(response.extFields());
        if (stamp.isGiven()) {
            discovery.onStamp(node, stamp, health.isLeaderless(stamp));
            health.responded(node, stamp);
        }
        return stamp;
    }

    private final class ProbeResults implements Prober.Listener {
        @Override
        public void responded(Node node, NodeStatus status, Stamp stamp, Duration took) {
            ClusterIdentity reported = ClusterIdentity.of(status);
            ClusterIdentity ours = membership.view().identity();
            boolean successor = !health.isLeaderless(stamp) && membership.isSuccessor(node, status);
            if (!successor && membership.isForeign(node, reported.historyId(), awake.nanoTime())) {
                health.markDown(node, "it belongs to " + reported.differenceFrom(ours));
                health.probeAll(); // the other nodes may belong to that cluster too by now
                return;
            }
            discovery.onStatus(node, status, stamp, ours.clusterId());
            discovery.onStamp(node, stamp, health.isLeaderless(stamp));
            health.probed(node, stamp, took.toNanos() <= latencies.hedgeDelayNanos());
            discovery.reconcile();
        }

        @Override
        public void failed(Node node, String reason) {
            health.markDown(node, reason);
            node.disconnect();
        }

        @Override
        public void silent(Node node, long sinceNanos, Duration timeout, String reason) {
            health.timedOut(node, sinceNanos, timeout, reason);
            if (node.health() == NodeHealth.LEFT) {
                node.disconnect(); // the next probe uses a new connection
            }
        }

        @Override
        public boolean isUrgent() {
            return health.hasNoSpareNode();
        }
    }
}
