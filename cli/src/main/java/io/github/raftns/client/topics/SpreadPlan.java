package io.github.raftns.client.topics;

import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Optional;

/**
 * Says what {@code spread} would do.
 *
 * @param topics those of the source that the target lacks, or has only read-only
 * @param groups the consumer groups that the target lacks
 */
public record SpreadPlan(List<Entry> topics, List<String> groups, List<String> warnings) {
    /** Says what happens to a topic. */
    public enum Action {
        COPY,
        /** An earlier run has left a read-only copy. */
        FINISH,
        SKIP
    }

    /** Lists the reasons to skip a topic. */
    public enum Cause {
        SYSTEM(false),
        STATIC(false),
        EXCLUDED(false),
        IN_USE(false),
        UNFINISHED_SOURCE(false),
        ORDERED(true),
        DELETED(true),
        PLACED(true),
        FORBIDDEN(true);

        private final boolean overruledByName;

        Cause(boolean overruledByName) {
            this.overruledByName = overruledByName;
        }

        /** Returns whether a topic that {@code --topic} names is copied nevertheless. */
        public boolean isOverruledByName() {
            return overruledByName;
        }
    }

    /** Holds a reason to skip a topic, with its clause for people. */
    public record Reason(Cause cause, String text) {}

    /**
     * Describes one topic.
     *
     * @param groups those that get an offset in each queue
     * @param reason also present if it is overruled
     */
    public record Entry(TopicName topic, Action action, int queues, List<String> groups, Optional<Reason> reason) {}

    public List<TopicName> topicsToOpen() {
        return topics.stream()
                .filter(entry -> entry.action() != Action.SKIP)
                .map(Entry::topic)
                .toList();
    }

    public boolean changesNothing() {
        return groups.isEmpty() && topicsToOpen().isEmpty();
    }
}
