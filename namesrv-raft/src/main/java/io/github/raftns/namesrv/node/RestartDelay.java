package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.state.cluster.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides when a runtime whose directory took no writes restarts, by counting the checks of {@link StorageWatch}. A
 * restart closes the remoting port until there is a leader. If all directories recover at once, the voter with the
 * highest id waits for the others, so that some node answers lookups at all times. Thread-safe.
 */
final class RestartDelay {
    /** The directory must have been writable for this many checks in a row. */
    private static final int CHECKS = 3;

    /** If a real write failed although test writes succeed, a restart may fail too, so it waits for a minute. */
    private static final int CHECKS_IF_NO_TRIAL_FAILED = 30;

    /** The voter with the highest id waits at most this many checks for a leader, as the others may need its vote. */
    private static final int CHECKS_FOR_THE_OTHERS = 10;

    private final NodeId self;
    private final Supplier<List<NodeId>> voters;
    private final BooleanSupplier leaderAnswers;
    private int checksLeft = CHECKS;
    private int checksWithLeader;

    RestartDelay(NodeId self, Supplier<List<NodeId>> voters, BooleanSupplier leaderAnswers) {
        this.self = self;
        this.voters = voters;
        this.leaderAnswers = leaderAnswers;
    }

    /** Delays the restart, because a real write has failed although test writes succeed. */
    synchronized void lengthen() {
        checksLeft = CHECKS_IF_NO_TRIAL_FAILED;
    }

    /** Counts one check, and returns whether the runtime should restart now. */
    synchronized boolean isOver(boolean writable) {
        checksLeft = writable ? checksLeft - 1 : CHECKS;
        checksWithLeader = leaderAnswers.getAsBoolean() ? checksWithLeader + 1 : 0;
        boolean waitsForOthers = isLastVoter() && checksWithLeader < CHECKS;
        return checksLeft + (waitsForOthers ? CHECKS_FOR_THE_OTHERS : 0) <= 0;
    }

    /** With fewer than three voters, a quorum needs all of them, so none waits. */
    private boolean isLastVoter() {
        List<NodeId> ids = voters.get();
        return ids.size() >= 3 && Collections.max(ids).equals(self);
    }
}
