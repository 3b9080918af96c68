package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicName;

/**
 * Holds the queue counts, permission and flags that one broker name reports of a topic. It omits the topic's name, so
 * that thousands of topics can share one instance.
 *
 * @param mapping null for all but static topics
 */
record TopicSettings(int readQueues, int writeQueues, Permission permission, int systemFlags, TopicMapping mapping) {
    static TopicSettings of(ReportedTopic topic) {
        TopicConfig config = topic.config();
        return new TopicSettings(
                config.readQueues(), config.writeQueues(), config.permission(), config.systemFlags(), topic.mapping());
    }

    /** The report that they were taken from. */
    ReportedTopic of(TopicName topic) {
        return new ReportedTopic(new TopicConfig(topic, readQueues, writeQueues, permission, systemFlags), mapping);
    }
}
