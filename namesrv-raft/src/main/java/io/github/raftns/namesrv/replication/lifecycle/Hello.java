package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.FeatureGated;
import io.github.raftns.namesrv.state.cluster.Membership;

/**
 * Asks another node for its report, and gives it the sender's.
 *
 * @param digestIndex the log index at which the sender wants to compare state digests; 0 for none
 */
public record Hello(NodeReport sender, long digestIndex) implements FeatureGated {
    @Override
    public int requiredLevel() {
        return Membership.FIRST_FEATURE_LEVEL;
    }
}
