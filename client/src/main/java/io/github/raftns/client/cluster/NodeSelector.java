package io.github.raftns.client.cluster;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses the node for the next attempt of a call.
 *
 * <p>Reads stay with one preferred node as long as none is healthier. That keeps one connection busy, and one node's
 * state never goes back. Each client picks its preferred node at random and changes it from time to time, so that nodes
 * that were down get their share again. Any thread, without a lock: if two threads each pick one, the last wins.
 */
public final class NodeSelector {
    private final Membership membership;
    private volatile Node preferred;

    NodeSelector(Membership membership) {
        this.membership = membership;
    }

    /**
     * Returns the preferred node, unless it was tried or another is healthier. If it is not known to have applied the
     * required index, as after a write of this client, it would have to wait; a node that is known to have applied it
     * is then used for this read.
     *
     * @param needed the index that the node must have applied
     * @return null when all were tried, or none is usable
     */
    public Node forRead(Collection<Node> tried, LogIndex needed) {
        Node now = preferred;
        if (now != null && isHealthy(now) && !tried.contains(now)) {
            Node further = hasReached(now, needed) ? null : further(tried, needed);
            return further == null ? now : further;
        }
        Node best = best(tried);
        if (best != null && (now == null || best.health().isBetterThan(now.health()))) {
            preferred = best;
        }
        return best;
    }

    /**
     * Returns the leader or, if that is unknown, unresponsive or already tried, a node that may forward to it. A node
     * that has never responded is skipped: a write is on one node at a time, and the first probes are about to show
     * which nodes are healthy.
     *
     * @return null when there is none
     */
    public Node forWrite(Collection<Node> tried) {
        Node leader = membership.leader();
        if (leader != null && leader.health().isBetterThan(NodeHealth.SILENT) && !tried.contains(leader)) {
            return leader;
        }
        return best(tried, true);
    }

    /** @return the best node that is not among those tried; null when there is none */
    public Node best(Collection<Node> tried) {
        return best(tried, false);
    }

    private Node best(Collection<Node> tried, boolean skipNew) {
        List<Node> all = membership.nodes();
        int start = all.size() < 2 ? 0 : ThreadLocalRandom.current().nextInt(all.size());
        Node current = preferred;
        Node best = null;
        for (int i = 0; i < all.size(); i++) {
            Node node = all.get((start + i) % all.size());
            NodeHealth health = node.health();
            if (health.isUsable()
                    && !(skipNew && health == NodeHealth.NEW)
                    && (best == null
                            || health.isBetterThan(best.health())
                            || (node == current && health == best.health()))
                    && !wasTried(node, tried)) {
                best = node;
            }
        }
        return best;
    }

    /** Returns whether every other node is silent or down. */
    public boolean isAlone(Node node) {
        for (Node other : membership.nodes()) {
            if (other != node && other.health().isBetterThan(NodeHealth.SILENT)) {
                return false;
            }
        }
        return true;
    }

    /** Lets the next read pick a new preferred node, because this one is overloaded. Its health stays as it is. */
    public void busy(Node node) {
        if (preferred == node) {
            preferred = null;
        }
    }

    /** Prefers a random healthy node from now on. */
    void rotatePreferred() {
        List<Node> well =
                membership.nodes().stream().filter(NodeSelector::isHealthy).toList();
        if (!well.isEmpty()) {
            preferred = well.get(ThreadLocalRandom.current().nextInt(well.size()));
        }
    }

    static boolean isHealthy(Node node) {
        return node.health() == NodeHealth.HEALTHY;
    }

    private Node further(Collection<Node> tried, LogIndex needed) {
        for (Node node : membership.nodes()) {
            if (isHealthy(node) && hasReached(node, needed) && !wasTried(node, tried)) {
                return node;
            }
        }
        return null;
    }

    private static boolean hasReached(Node node, LogIndex needed) {
        return node.lastStamp().index().compareTo(needed) >= 0;
    }

    /** Returns whether the node was tried, at this address or another of its addresses. */
    private static boolean wasTried(Node node, Collection<Node> tried) {
        for (Node other : tried) {
            if (other == node || (!node.id().isEmpty() && node.id().equals(other.id()))) {
                return true;
            }
        }
        return false;
    }
}
