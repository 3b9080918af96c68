package io.github.raftns.client.cluster;

import io.github.raftns.client.api.Standing;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Whom to ask next.
 *
 * <p>Reads stay with one node, the <em>home</em>, as long as none is better: that costs one busy connection, and the home's
 * view never goes back. Each client picks its own at random, and another one every now and then, so that nodes that were
 * away get their share again. Any thread, without a lock: two threads may pick two homes, and the last one counts.
 */
public final class NodeSelector {
    private final Membership membership;
    private volatile Node home;

    NodeSelector(Membership membership) {
        this.membership = membership;
    }

    /**
     * The home, unless it was tried or another one is better. Where the home is not known to be as far as the answer must
     * be, as after a change of our own, it would have to wait: whoever is known to be is asked this once.
     *
     * @param needed the least index of the answer
     * @return null when all were tried, or none is usable
     */
    public Node forRead(Collection<Node> tried, LogIndex needed) {
        Node now = home;
        if (now != null && isWell(now) && !tried.contains(now)) {
            Node further = hasReached(now, needed) ? null : further(tried, needed);
            return further == null ? now : further;
        }
        Node best = best(tried);
        if (best != null && (now == null || best.standing().isBetterThan(now.standing()))) {
            home = best;
        }
        return best;
    }

    /**
     * The leader; where it is not known, owes answers or was tried, whoever may reach it. But nobody who has not answered
     * yet: a change is with one node at a time, and the others are about to say whether they are well.
     *
     * @return null when there is none
     */
    public Node forWrite(Collection<Node> tried) {
        Node leader = membership.leader();
        if (leader != null && leader.standing().isBetterThan(Standing.SILENT) && !tried.contains(leader)) {
            return leader;
        }
        return best(tried, true);
    }

    /** @return the best node that is not among those tried; null when there is none */
    public Node best(Collection<Node> tried) {
        return best(tried, false);
    }

    private Node best(Collection<Node> tried, boolean heardOf) {
        List<Node> all = membership.nodes();
        int start = all.size() < 2 ? 0 : ThreadLocalRandom.current().nextInt(all.size());
        Node stays = home;
        Node best = null;
        for (int i = 0; i < all.size(); i++) {
            Node node = all.get((start + i) % all.size());
            Standing standing = node.standing();
            if (standing.isUsable()
                    && !(heardOf && standing == Standing.NEW)
                    && (best == null
                            || standing.isBetterThan(best.standing())
                            || (node == stays && standing == best.standing()))
                    && !wasTried(node, tried)) {
                best = node;
            }
        }
        return best;
    }

    /** Whether nobody else is known to answer. */
    public boolean isAlone(Node node) {
        for (Node other : membership.nodes()) {
            if (other != node && other.standing().isBetterThan(Standing.SILENT)) {
                return false;
            }
        }
        return true;
    }

    /** The node has no room for us: the next one to be asked is the new home, though this one stays as good as others. */
    public void busy(Node node) {
        if (home == node) {
            home = null;
        }
    }

    /** Any of those that are well. */
    void moveHome() {
        List<Node> well =
                membership.nodes().stream().filter(NodeSelector::isWell).toList();
        if (!well.isEmpty()) {
            home = well.get(ThreadLocalRandom.current().nextInt(well.size()));
        }
    }

    static boolean isWell(Node node) {
        return node.standing() == Standing.WELL;
    }

    private Node further(Collection<Node> tried, LogIndex needed) {
        for (Node node : membership.nodes()) {
            if (isWell(node) && hasReached(node, needed) && !wasTried(node, tried)) {
                return node;
            }
        }
        return null;
    }

    private static boolean hasReached(Node node, LogIndex needed) {
        return node.lastStamp().index().compareTo(needed) >= 0;
    }

    /** By another address, perhaps. */
    private static boolean wasTried(Node node, Collection<Node> tried) {
        for (Node other : tried) {
            if (other == node || (!node.id().isEmpty() && node.id().equals(other.id()))) {
                return true;
            }
        }
        return false;
    }
}
