package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.state.cluster.FeatureGated;
import io.github.raftns.namesrv.state.row.FailoverGroup;

/** Carries a request about broker failover to the leader, or the leader's query for brokers' heartbeats. */
final class FailoverCallRequest extends PeerRequest implements FeatureGated {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private FailoverCallRequest() {}

    FailoverCallRequest(String historyId, byte[] content) {
        super(historyId, content);
    }

    @Override
    public int requiredLevel() {
        return FailoverGroup.FEATURE_LEVEL;
    }
}
