package io.github.raftns.namesrv.machine;

import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;

/**
 * Encodes the row values of consecutive topics, reusing the last value while their settings are equal, as they are for
 * most topics of a broker. Not thread-safe.
 */
final class TopicValues {
    private ReportedTopic last; // null when there was none without a mapping
    private byte[] value;

    /** What {@link RowValues#of(ReportedTopic)} says; not to be written to. */
    byte[] of(ReportedTopic topic) {
        if (topic.mapping() != null) {
            return RowValues.of(topic);
        }
        if (last == null || !areAlike(last.config(), topic.config())) {
            last = topic;
            value = RowValues.of(topic);
        }
        return value;
    }

    /** But for their names. */
    private static boolean areAlike(TopicConfig one, TopicConfig other) {
        return one.readQueues() == other.readQueues()
                && one.writeQueues() == other.writeQueues()
                && one.permission().equals(other.permission())
                && one.systemFlags() == other.systemFlags();
    }
}
