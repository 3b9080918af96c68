package io.github.raftns.client.cluster;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.Stamp;
import java.time.Duration;

/**
 * Decides the health ({@link NodeHealth}) of each node from responses, timeouts, lost connections and probes. A silent
 * node is marked down only while other nodes respond, because otherwise the client's own link may be at fault. Every
 * node that is not healthy is probed until it is.
 *
 * <p>Any thread. Each transition is a compare-and-set on the {@link Node}, and no lock is held while a request is sent
 * or a listener is called.
 */
public final class NodeHealthTracker {
    private static final String ANSWERS = "it answers and has a leader";
    private static final String LATE = "it answers, but later than others";
    private static final String LOST_HEDGES = "another node was quicker twice in a row";

    private final Membership membership;
    private final NodeSelector selector;
    private final Prober prober;
    private final ClusterLimits limits;
    private final AwakeClock awake;
    private final ClusterEvents events;
    private final Runnable searchNodes;

    /** @param searchNodes runs when a transition leaves no node that responds */
    NodeHealthTracker(
            Membership membership,
            NodeSelector selector,
            Prober prober,
            ClusterLimits limits,
            AwakeClock awake,
            ClusterEvents events,
            Runnable searchNodes) {
        this.membership = membership;
        this.selector = selector;
        this.prober = prober;
        this.limits = limits;
        this.awake = awake;
        this.events = events;
        this.searchNodes = searchNodes;
    }

    /** Whether the responding node had no leader, or no contact with it for longer than the limit. */
    public boolean isLeaderless(Stamp stamp) {
        return stamp.leader().isEmpty() || stamp.age().compareTo(limits.ageMax()) > 0;
    }

    private static String whyLeaderless(Stamp stamp) {
        if (stamp.leader().isEmpty()) {
            return "it has no leader";
        }
        return stamp.age().equals(Stamp.NEVER)
                ? "it has never had contact with a leader"
                : "it has had no contact with a leader for " + stamp.age().toMillis() + " ms";
    }

    /** The node has responded to a call. */
    void responded(Node node, Stamp stamp) {
        NodeHealth now = node.health();
        if (isLeaderless(stamp)) {
            if (now == NodeHealth.HEALTHY || now == NodeHealth.NEW || now == NodeHealth.SILENT) {
                transition(node, now, NodeHealth.NO_LEADER, whyLeaderless(stamp));
            }
        } else if (now == NodeHealth.NEW || now == NodeHealth.NO_LEADER) {
            transition(node, now, NodeHealth.HEALTHY, ANSWERS);
        } else if (now == NodeHealth.SILENT) {
            transition(node, now, NodeHealth.SLOW, LATE);
        }
    }

    /**
     * The node has responded to a probe.
     *
     * @param prompt whether it did so within the hedge delay
     */
    void probed(Node node, Stamp stamp, boolean prompt) {
        NodeHealth now = node.health();
        if (isLeaderless(stamp)) {
            transition(node, now, NodeHealth.NO_LEADER, whyLeaderless(stamp));
        } else if ((now != NodeHealth.SLOW && now != NodeHealth.SILENT) || prompt) {
            transition(node, now, NodeHealth.HEALTHY, ANSWERS);
        } else {
            transition(node, now, NodeHealth.SLOW, LATE);
        }
    }

    /** Stops sending calls to the node, and closes its connection. */
    public void markDown(Node node, String reason) {
        degrade(node, NodeHealth.LEFT, reason);
    }

    /**
     * Marks a node down whose connection has ended, unless it has a new one or no other node is known to respond. In
     * that case the next call finds out whether it still accepts connections.
     */
    public void disconnected(Node node, String reason) {
        if (node.transport() == null && !selector.isAlone(node)) {
            markDown(node, reason);
        }
    }

    /** Marks a node down that has failed the user of a dedicated connection. The only node is probed instead. */
    void abandon(Node node, String reason) {
        if (selector.isAlone(node)) {
            suspect(node);
        } else {
            markDown(node, reason);
        }
    }

    /**
     * Probes a node whose silence may not be its own fault, and the other nodes too. It is marked down if they respond
     * and it does not.
     */
    public void suspect(Node node) {
        prober.ask(node);
        probeAll();
    }

    /** Probes every node that may respond. */
    void probeAll() {
        membership.nodes().stream()
                .filter(node -> node.health().isBetterThan(NodeHealth.SILENT))
                .forEach(prober::ask);
    }

    /**
     * Handles a request that has timed out. The node is marked down if it had enough time and others have responded
     * meanwhile. If the timeout was short, or no node is known to do better, it keeps its connection and its requests in
     * flight, and is used when there is no better node.
     *
     * @param sinceNanos when the request was sent, by the {@link AwakeClock}
     * @param timeout of the request; time during which this process was paused does not count towards it
     */
    public void timedOut(Node node, long sinceNanos, Duration timeout, String reason) {
        long waited = awake.nanoTime() - sinceNanos;
        if (waited < Math.max(LatencyTracker.HEDGE_DELAY_MAX.toNanos(), mostOf(timeout))) {
            return; // too short to say anything about the node
        }
        if (node.respondedAfter(sinceNanos) > 0) {
            transition(node, NodeHealth.HEALTHY, NodeHealth.SLOW, reason);
            return;
        }
        long silentSince = node.markUnresponsive(sinceNanos);
        boolean othersRespond =
                membership.nodes().stream().anyMatch(other -> other != node && other.respondedAfter(silentSince) >= 0);
        if (othersRespond && waited >= mostOf(limits.probeTimeout())) {
            markDown(node, reason);
        } else if (degrade(node, NodeHealth.SILENT, reason)) {
            prober.ask(node);
        }
        if (!othersRespond) {
            probeAll();
        }
    }

    /** Allows for the time that may be lost between two ticks of the clock. */
    private static long mostOf(Duration timeout) {
        return timeout.toNanos() * 3 / 4;
    }

    /**
     * Another node has answered a read that was sent to this one first.
     *
     * @param sinceNanos when it was sent to this one, by the {@link AwakeClock}
     */
    public void lostHedge(Node node, long sinceNanos) {
        if (!node.lostHedge()) {
            return;
        }
        if (node.respondedAfter(sinceNanos) <= 0) {
            degrade(node, NodeHealth.SILENT, LOST_HEDGES); // even a slow node is better than a silent one
        } else if (membership.nodes().stream().anyMatch(other -> other != node && NodeSelector.isHealthy(other))) {
            transition(node, NodeHealth.HEALTHY, NodeHealth.SLOW, LOST_HEDGES);
        }
    }

    /** Whether fewer than two nodes are healthy, as in a rolling upgrade when one has just returned and the next stops. */
    boolean hasNoSpareNode() {
        return membership.nodes().stream().filter(NodeSelector::isHealthy).count() < 2;
    }

    /** @return false if the node was no better before */
    private boolean degrade(Node node, NodeHealth to, String reason) {
        for (NodeHealth now = node.health(); now.isBetterThan(to); now = node.health()) {
            if (transition(node, now, to, reason)) {
                return true;
            }
        }
        return false;
    }

    /** @return false if nothing changed, as when the node's health is no longer {@code from} */
    private boolean transition(Node node, NodeHealth from, NodeHealth to, String reason) {
        if (from == to || !node.become(from, to)) {
            return false;
        }
        if (to == NodeHealth.LEFT) {
            node.disconnect();
        }
        events.listener().healthChanged(node.address(), from, to, reason);
        if (to != NodeHealth.HEALTHY) {
            prober.watch(node);
        }
        events.recheckConnections().run();
        if (to.isBetterThan(from)) {
            events.wakeCalls().run();
        }
        boolean noneResponds = membership.noneResponds();
        if (noneResponds) {
            searchNodes.run();
        }
        if (noneResponds || (to == NodeHealth.LEFT && hasNoSpareNode())) {
            prober.hurry(membership.nodes());
        }
        return true;
    }
}
