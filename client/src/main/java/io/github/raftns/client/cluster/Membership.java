package io.github.raftns.client.cluster;

import io.github.raftns.client.api.Member;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.NodeMember;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the list of nodes, the members and the leader, as the cluster itself reports them. Any thread; the state
 * changes under the lock and is read without it.
 */
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    /** A longer member list is ignored, since the client connects to each member. No real Raft group is that large. */
    static final int MEMBERS_MAX = 64;

    /** The client moves to another cluster after only its nodes have answered for this long, as for a rollback. */
    private static final Duration GONE_AFTER = RollbackDetector.CERTAIN_AFTER;

    /**
     * A longer gap between responses of foreign nodes restarts the wait: the client may have been cut off from all
     * nodes, its own included.
     */
    private static final Duration FOREIGN_GAP_MAX = Duration.ofSeconds(10);

    /** What {@link #reconcile} has changed. */
    record Change(List<Node> added, List<Node> gone) {}

    private final Function<HostPort, Node> nodeFactory;
    private volatile View view = View.UNKNOWN;
    private volatile List<Node> nodes = List.of();

    /** What the source of addresses said last; guarded by this. */
    private List<HostPort> source = List.of();
    /** Addresses that belong to no member; guarded by this. */
    private final Set<HostPort> nonMembers = new HashSet<>();
    /** Whether only nodes of another cluster answer. It and the next two fields are guarded by this. */
    private boolean onlyForeign;

    private long onlyForeignSinceNanos;
    private long foreignNanos; // the last answer of such a node

    /** @param nodeFactory creates the {@link Node} for a new address */
    Membership(Function<HostPort, Node> nodeFactory) {
        this.nodeFactory = nodeFactory;
    }

    View view() {
        return view;
    }

    /** Returns the nodes that the client uses, as an unmodifiable list. */
    List<Node> nodes() {
        return nodes;
    }

    /** Returns the leader, whatever its health; null if none is known. */
    Node leader() {
        Optional<Member> leader = view.leader();
        return leader.isEmpty() ? null : node(leader.get());
    }

    /** Whether no node responds, as far as is known. */
    boolean noneResponds() {
        return nodes.stream().noneMatch(node -> node.health().isBetterThan(NodeHealth.SILENT));
    }

    /** Returns the healthiest of the member's addresses, or null if it has none. */
    private Node node(Member member) {
        Node best = null;
        for (Node node : nodes) {
            boolean matches = node.id().equals(member.id())
                    || (node.id().isEmpty() && node.address().equals(member.address()));
            if (matches && (best == null || node.health().isBetterThan(best.health()))) {
                best = node;
            }
        }
        return best;
    }

    /**
     * Records the term and the leader that a response names.
     *
     * @return whether they are new
     */
    boolean updateLeader(Stamp stamp) {
        if (!view.isBehind(stamp.term(), stamp.leader())) {
            return false;
        }
        synchronized (this) {
            if (!view.isBehind(stamp.term(), stamp.leader())) {
                return false;
            }
            view = view.with(stamp.term(), stamp.leader());
            if (stamp.leader().isPresent() && node(stamp.leader().get()) == null) {
                List<Node> all = new ArrayList<>(nodes);
                all.add(nodeFactory.apply(stamp.leader().get().address()));
                nodes = List.copyOf(all);
            }
            return true;
        }
    }

    synchronized void found(List<HostPort> addresses) {
        source = List.copyOf(addresses);
    }

    /**
     * Whether the node runs a history that continues ours, and no other node of ours has a leader. While one has, the
     * node belongs to a copy that was restored beside the running cluster.
     */
    boolean isSuccessor(Node node, NodeStatus status) {
        return view.identity().isContinuedBy(status) && nodes.stream().noneMatch(one -> one != node && hasLeader(one));
    }

    private static boolean hasLeader(Node node) {
        return node.health() == NodeHealth.HEALTHY || node.health() == NodeHealth.SLOW;
    }

    /**
     * Returns whether the node must be rejected as part of another cluster. That holds while a node of ours answers,
     * and for {@link #GONE_AFTER} more: a client that moved during a short outage would write to the wrong cluster.
     *
     * @param historyId that the node says it belongs to
     * @param now by the {@link AwakeClock}
     */
    synchronized boolean isForeign(Node node, String historyId, long now) {
        String ours = view.historyId();
        boolean other = !ours.isEmpty() && !ours.equals(historyId);
        if (!other || nodes.stream().anyMatch(one -> one != node && CandidateAddresses.answers(one))) {
            onlyForeign = false;
            return other;
        }
        if (!onlyForeign || now - foreignNanos > FOREIGN_GAP_MAX.toNanos()) {
            onlyForeign = true;
            onlyForeignSinceNanos = now;
        }
        foreignNanos = now;
        return now - onlyForeignSinceNanos < GONE_AFTER.toNanos();
    }

    /**
     * Records what a node says of its cluster.
     *
     * @return whether the node's history has replaced the known one, whose term, leader and members are then dropped
     */
    synchronized boolean learn(Node node, NodeStatus status, Stamp stamp) {
        String id = status.getClusterId();
        boolean known = view.historyId().equals(id);
        boolean replaced = !known && !view.historyId().isEmpty();
        List<Member> before = view.members();
        node.setHistoryId(id);
        // a term or leader learned before the history id was known may belong to another cluster
        view = (known ? view : View.UNKNOWN).withStatus(ClusterIdentity.of(status), members(status), stamp);
        if (replaced) {
            onlyForeign = false; // the wait for yet another cluster starts from now
        }
        if (replaced || !view.members().equals(before)) {
            nonMembers.clear(); // one of these addresses may be that of a new member
        }
        if (!view.members().isEmpty() && !view.hasMember(stamp.node())) {
            nonMembers.add(node.address());
        }
        return replaced;
    }

    /** Returns whether the node has reported this cluster's history id. It is true while no id is known. */
    boolean isOurs(Node node) {
        String ours = view.historyId();
        return ours.isEmpty() || ours.equals(node.historyId());
    }

    /** Forgets the term, the leader and the members, but keeps the cluster's identity. */
    synchronized void forget() {
        view = View.UNKNOWN.withStatus(view.identity(), List.of(), Stamp.NONE);
        nonMembers.clear();
    }

    private static List<Member> members(NodeStatus status) {
        List<Member> members = new ArrayList<>();
        if (status.getMembersCount() > MEMBERS_MAX) {
            LOG.warn(
                    "event=too-many-members node={} members={}: the list is ignored, the limit is {}",
                    status.getNodeId(),
                    status.getMembersCount(),
                    MEMBERS_MAX);
            return members;
        }
        for (NodeMember member : status.getMembersList()) {
            try {
                members.add(new Member(member.getNodeId(), HostPort.parse(member.getRemotingAddress())));
            } catch (IllegalArgumentException notAnAddress) {
                LOG.warn("event=member-without-address member={}: {}", member.getNodeId(), notAnAddress.getMessage());
            }
        }
        return members;
    }

    /** Adds and drops nodes, so that they match the addresses that {@link CandidateAddresses} chooses. */
    synchronized Change reconcile() {
        if (nodes.stream().noneMatch(CandidateAddresses::answers)) {
            nonMembers.clear();
        }
        List<Node> next = new ArrayList<>();
        List<Node> added = new ArrayList<>();
        List<Node> gone = new ArrayList<>(nodes);
        for (HostPort address : CandidateAddresses.of(view.members(), source, nonMembers, nodes)) {
            Node node = at(address);
            if (node == null) {
                node = nodeFactory.apply(address);
                added.add(node);
            }
            gone.remove(node);
            next.add(node);
        }
        nodes = List.copyOf(next);
        return new Change(added, gone);
    }

    private Node at(HostPort address) {
        for (Node node : nodes) {
            if (node.address().equals(address)) {
                return node;
            }
        }
        return null;
    }
}
