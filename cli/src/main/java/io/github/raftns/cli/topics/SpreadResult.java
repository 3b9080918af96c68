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
        /** The topic was deleted from the source or the target after the plan was made. */
        DELETED,
        /** The topic was changed on the source or the target, so the plan no longer holds. */
        CHANGED,
        /** The target has refused the topic. */
        REFUSED,
        /** The topic was not opened, because a group that may read it could skip its messages. */
        HELD_BACK
    }
}
