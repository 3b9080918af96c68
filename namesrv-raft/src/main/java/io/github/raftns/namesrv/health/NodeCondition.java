package io.github.raftns.namesrv.health;

import java.util.List;

/**
 * Describes the health of this node.
 *
 * @param ready whether clients should be sent here: nothing is stuck, and the disk has space
 * @param troubles what is wrong, one line each; empty when nothing is
 */
public record NodeCondition(boolean ready, List<String> troubles) {
    public NodeCondition {
        troubles = List.copyOf(troubles);
    }
}
