package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import java.util.concurrent.CompletionStage;

/** Answers, on any member, the query that the leader sends before an eviction. Any thread; must not block. */
public interface LivenessQueryHandler {
    /** Replies at once, or when the probes that the query asks for have ended. Never completes exceptionally. */
    CompletionStage<LivenessReply> handleQuery(LivenessQuery query);
}
