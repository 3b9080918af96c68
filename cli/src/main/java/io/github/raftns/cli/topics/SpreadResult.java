package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Says what a run of {@code spread} has done to one target.
 *
 * @param left what the run has left undone, why, and what to do, in one line for each cause
 * @param failure why the run has ended early, and what to do
 */
public record SpreadResult(
        SortedMap<TopicName, Outcome> outcomes,
        Set<String> refusedGroups,
        List<String> left,
        Optional<String> failure) {
    /** Says what became of a topic that was to be copied. */
    public enum Outcome {
        OPENED,
        /** Somebody has deleted it from one of the two brokers since the plan. */
        DELETED,
        /** Somebody has changed it on one of them, so the plan no longer holds. */
        CHANGED,
        /** The target does not accept it. */
        REFUSED,
        /** A group that may read it could skip its messages. */
        HELD_BACK
    }

    public boolean isComplete() {
        return left.isEmpty() && failure.isEmpty();
    }
}
