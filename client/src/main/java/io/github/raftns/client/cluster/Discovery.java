package io.github.raftns.client.cluster;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds the cluster's nodes and its leader, and keeps {@link Membership} up to date. It learns from the address source,
 * from the stamp of every response and from periodic probes. It also notices when another cluster, or an older state of
 * this one, has taken the cluster's place.
 *
 * <p>Any thread. No lock is held while a request is sent or a listener is called.
 */
final class Discovery {
    /** After this many periodic probes, which take some minutes, reads move to another preferred node. */
    private static final int PROBES_PER_ROTATION = 100;

    /** How often the address source is polled while no node responds. */
    private static final Duration URGENT_POLL_INTERVAL = Duration.ofSeconds(1);

    private final AddressPoller addresses;
    private final Membership membership;
    private final NodeSelector selector;
    private final Prober prober;
    private final ClusterLimits limits;
    private final Timers timers;
    private final AwakeClock awake;
    private final ClusterEvents events;
    private final RollbackDetector rollbacks = new RollbackDetector();
    private volatile History history = new History();

    /** Counts the periodic probes. Only the timer thread uses it. */
    private int probes = ThreadLocalRandom.current().nextInt(PROBES_PER_ROTATION);

    Discovery(
            AddressSource source,
            Membership membership,
            NodeSelector selector,
            Prober prober,
            ClusterLimits limits,
            Timers timers,
            AwakeClock awake,
            ClusterEvents events) {
        this.addresses = new AddressPoller(source, timers, this::onAddresses);
        this.membership = membership;
        this.selector = selector;
        this.prober = prober;
        this.limits = limits;
        this.timers = timers;
        this.awake = awake;
        this.events = events;
    }

    void start() {
        addresses.poll();
        timers.every(limits.addressInterval(), addresses::poll);
        timers.every(URGENT_POLL_INTERVAL, () -> {
            if (membership.noneResponds()) {
                addresses.poll();
            }
        });
        timers.every(limits.refreshInterval(), this::refresh);
    }

    History history() {
        return history;
    }

    /** Why the last poll of the address source found nothing; empty if it found addresses. */
    String addressProblem() {
        return addresses.problem();
    }

    /** Looks for other nodes at once, because none of the known ones responds. */
    void searchNow() {
        addresses.poll();
        reconcile();
    }

    private void onAddresses(List<HostPort> all) {
        membership.found(all);
        reconcile();
    }

    /** Drops the nodes that are no longer wanted, and probes new ones at once. */
    void reconcile() {
        Membership.Change change = membership.reconcile();
        change.gone().forEach(Node::forget);
        change.gone().forEach(selector::busy);
        change.gone().forEach(prober::forget);
        if (!change.gone().isEmpty()) {
            events.recheckConnections().run();
        }
        change.added().forEach(prober::watchNow);
        if (!change.added().isEmpty()) {
            events.wakeCalls().run();
        }
    }

    /** Probes the healthy nodes in rotation. The others are being probed anyway. */
    private void refresh() {
        List<Node> healthy =
                membership.nodes().stream().filter(NodeSelector::isHealthy).toList();
        if (healthy.isEmpty()) {
            return;
        }
        probes = (probes + 1) & Integer.MAX_VALUE;
        prober.ask(healthy.get(probes % healthy.size()));
        if (probes % PROBES_PER_ROTATION == 0) {
            selector.rotatePreferred();
        }
    }

    /**
     * Records the cluster id and the members that a probe has returned.
     *
     * @param formerId the cluster id that was known before the probe
     */
    void onStatus(Node node, NodeStatus status, Stamp stamp, String formerId) {
        if (membership.learn(node, status, stamp)) {
            onClusterReplaced(node, formerId);
        }
    }

    /**
     * Records the term and the leader that a response names.
     *
     * @param leaderless see {@link NodeHealthTracker#isLeaderless}
     */
    void onStamp(Node node, Stamp stamp, boolean leaderless) {
        boolean ours = membership.isOurs(node);
        if (ours && !leaderless && claimsToLead(stamp) && rollbacks.isCertain(isBehind(stamp), awake.nanoTime())) {
            membership.forget();
            onClusterReplaced(node, membership.view().identity().clusterId());
        }
        node.answered(stamp, awake.nanoTime());
        if (!ours || !membership.updateLeader(stamp)) {
            return;
        }
        stamp.leader().ifPresent(leader -> {
            events.listener().leaderChanged(leader, stamp.term());
            events.wakeCalls().run();
        });
        events.recheckConnections().run();
        Node leader = membership.leader();
        if (leader != null && leader.health() == NodeHealth.NEW) {
            prober.watchNow(leader); // the leader has not responded yet, and may be a new member
            prober.ask(node); // the members may have changed
        }
    }

    private boolean isBehind(Stamp stamp) {
        return stamp.term().compareTo(membership.view().term()) < 0
                || stamp.index().compareTo(history.seen()) < 0;
    }

    private static boolean claimsToLead(Stamp stamp) {
        return stamp.leader().filter(leader -> leader.id().equals(stamp.node())).isPresent();
    }

    /** @param node whose response has shown that what was known no longer holds */
    private void onClusterReplaced(Node node, String formerId) {
        history = new History();
        membership.nodes().forEach(Node::forgetStamp);
        // responses still due from the former cluster must not be taken for this one's
        membership.nodes().stream().filter(other -> other != node).forEach(Node::disconnect);
        prober.hurry(membership.nodes()); // those that were marked down as foreign may be ours now
        events.listener().clusterReplaced(formerId, membership.view().identity().clusterId());
    }
}
