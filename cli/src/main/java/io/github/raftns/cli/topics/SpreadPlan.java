package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Says what {@code spread} would do to one target.
 *
 * @param topics the source's topics that the target lacks, or has only read-only
 * @param groups the consumer groups that the target lacks
 * @param overwrittenGroups the groups that the target has only with default settings and no offsets
 * @param offsets the first offsets to store in topics that the target has already
 * @param obstacles why no topic may be opened; any of them stops the run before its first write
 * @param warnings the warnings about this cluster, followed by those that every copy gets
 */
public record SpreadPlan(
        BrokerName target,
        List<Entry> topics,
        List<String> groups,
        List<String> overwrittenGroups,
        List<FirstOffsets> offsets,
        List<String> obstacles,
        List<String> warnings) {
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
        HAS_MESSAGES(true),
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

    /** Holds a reason to skip a topic, with the text that is shown to the user. */
    public record Reason(Cause cause, String text) {}

    /**
     * Describes one topic.
     *
     * @param groups the groups that get an offset in each queue
     * @param reason why the topic is skipped; also present if {@code --topic} overrules it
     */
    public record Entry(TopicName topic, Action action, int queues, List<String> groups, Optional<Reason> reason) {}

    /**
     * Says where a group starts in the queues in which it has no offset.
     *
     * @param byQueue the offset of the oldest message in each queue
     * @param messages how many stored messages the group will then read
     */
    public record FirstOffsets(TopicName topic, String group, SortedMap<Integer, Long> byQueue, long messages) {
        Subscription subscription() {
            return new Subscription(topic.value(), group);
        }
    }

    public List<TopicName> topicsToOpen() {
        return topicsToOpen(topics);
    }

    static List<TopicName> topicsToOpen(List<Entry> entries) {
        return entries.stream()
                .filter(entry -> entry.action() != Action.SKIP)
                .map(Entry::topic)
                .toList();
    }

    public boolean changesNothing() {
        return groups.isEmpty()
                && overwrittenGroups.isEmpty()
                && offsets.isEmpty()
                && topicsToOpen().isEmpty();
    }
}
