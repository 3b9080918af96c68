package io.github.raftns.namesrv.leadership;

import java.util.concurrent.CompletionStage;

/** Port: where a member answers what a leader asks before it reaches verdicts. Any thread; must not block. */
public interface LivenessQueryHandler {
    /**
     * Answers at once, or, when a broker is to be dialled, when the dial has ended. Never completes exceptionally.
     */
    CompletionStage<LivenessReply> handleQuery(LivenessQuery query);
}
