package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.state.cluster.FeatureGate;

/** Holds the components of the running replica that answer other nodes of its history. */
record ReplicaHandlers(
        String historyId,
        FeatureGate gate,
        LeaderApi controller,
        LivenessQueryHandler queries,
        FailoverPeers.Handler failover) {}
