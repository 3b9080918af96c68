package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;

/** Holds the components of the runtime that answer other nodes of its history. */
record RuntimeHandlers(
        String historyId, LeaderApi leaderApi, LivenessQueryHandler queries, FailoverPeers.Handler failover) {}
