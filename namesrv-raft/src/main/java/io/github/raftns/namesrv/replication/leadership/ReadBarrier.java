package io.github.raftns.namesrv.replication.leadership;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Delays a read until this node's route view is as fresh as the read requires. Any thread; never blocks; completes
 * off the apply thread.
 */
public interface ReadBarrier {
    /**
     * Completes normally when a read of the current view satisfies the policy, exceptionally with {@link
     * ReadNotPossible} when it cannot be had in time.
     */
    CompletionStage<Void> await(ReadPolicy policy, Duration timeout);
}
