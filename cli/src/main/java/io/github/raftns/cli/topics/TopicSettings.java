package io.github.raftns.cli.topics;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.model.Permission;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds a topic as one broker has it.
 *
 * @param attributes none before RocketMQ 5
 * @param isStatic whether it has a mapping of its queues
 */
record TopicSettings(
        int readQueues,
        int writeQueues,
        Permission permission,
        String filterType,
        int systemFlags,
        boolean order,
        SortedMap<String, Object> attributes,
        boolean isStatic) {
    static final Permission READ_ONLY = Permission.of(4);

    /** Holds a topic under the names of a broker's JSON. */
    record Config(
            int readQueueNums,
            int writeQueueNums,
            int perm,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String topicFilterType,
            int topicSysFlag,
            boolean order,
            @JsonSetter(nulls = Nulls.AS_EMPTY) SortedMap<String, Object> attributes) {}

    static TopicSettings of(Config config, boolean isStatic) {
        return new TopicSettings(
                config.readQueueNums(),
                config.writeQueueNums(),
                Permission.of(config.perm()),
                config.topicFilterType(),
                config.topicSysFlag(),
                config.order(),
                config.attributes(),
                isStatic);
    }

    /** Returns the number of queues that can hold messages. */
    int queues() {
        return Math.max(readQueues, writeQueues);
    }

    boolean isUnfinishedCopy() {
        return TopicSpread.isUnfinished(permission, systemFlags);
    }

    TopicSettings asUnfinishedCopy() {
        return with(READ_ONLY, systemFlags | TopicSpread.UNFINISHED_FLAG);
    }

    /** Clears the unfinished flag, which the source may have too, because {@code mqadmin updateTopicPerm} copies it. */
    TopicSettings asOpenedCopy() {
        return with(permission, systemFlags & ~TopicSpread.UNFINISHED_FLAG);
    }

    TopicSettings withQueues(int count) {
        return new TopicSettings(count, count, permission, filterType, systemFlags, order, attributes, isStatic);
    }

    private TopicSettings with(Permission other, int flags) {
        return new TopicSettings(readQueues, writeQueues, other, filterType, flags, order, attributes, isStatic);
    }

    /**
     * Returns the settings to send to a broker that has the topic. Unchanged attributes are left out, because the
     * broker keeps them and refuses some if they are sent again. The number of read queues never shrinks.
     */
    TopicSettings asChangeOf(TopicSettings present) {
        SortedMap<String, Object> changed = new TreeMap<>(attributes);
        changed.entrySet().removeAll(present.attributes.entrySet());
        return new TopicSettings(
                Math.max(readQueues, present.readQueues),
                writeQueues,
                permission,
                filterType,
                systemFlags,
                order,
                changed,
                isStatic);
    }
}
