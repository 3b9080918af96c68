package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognises by their names the topics that RocketMQ creates for itself and for consumer groups. */
public final class SystemTopics {
    /** A producer uses this topic's route for a topic that does not exist yet, which the broker then creates. */
    public static final TopicName AUTO_CREATION = new TopicName("TBW102");

    public static final TopicName TRACES = new TopicName("RMQ_SYS_TRACE_TOPIC");

    private static final Pattern BOOKKEEPING = Pattern.compile(
            "rmq_sys_(REVIVE_LOG_.*|SYNC_BROKER_MEMBER_.*|wheel_timer)|RMQ_SYS_(TRACE|(ROCKSDB_)?TRANS_(OP_)?HALF)_TOPIC"
                    + "|SCHEDULE_TOPIC_XXXX|OFFSET_MOVED_EVENT|DefaultHeartBeatSyncerTopic");
    private static final Pattern NEVER_COPIED =
            Pattern.compile("(%RETRY%|%DLQ%|%LMQ%).*|TBW102|TRANS_CHECK_MAX_TIME_TOPIC");
    private static final Pattern USABLE = Pattern.compile("rmq_sys_.*|BenchmarkTest|SELF_TEST_TOPIC");

    /** A client with a namespace may put that before any name. */
    private static final Pattern RESERVED =
            Pattern.compile("(?:[^%]++%)?(?:" + NEVER_COPIED + "|" + BOOKKEEPING + "|rmq_sys_.*)");

    private final Set<String> ofBrokers = new HashSet<>();
    private final Set<String> ofReplies = new HashSet<>();

    /** @param clusters the cluster of each broker name */
    public SystemTopics(Map<BrokerName, ClusterName> clusters) {
        clusters.forEach((name, cluster) -> {
            Collections.addAll(ofBrokers, name.value(), cluster.value());
            ofReplies.add(cluster + "_REPLY_TOPIC");
        });
    }

    /** Returns whether the name is only for RocketMQ's own use, whatever the brokers and clusters are called. */
    public static boolean isReserved(TopicName topic) {
        return RESERVED.matcher(topic.value()).matches();
    }

    public boolean contains(TopicName topic) {
        return isBookkeeping(topic) || NEVER_COPIED.matcher(topic.value()).matches() || isUsable(topic);
    }

    /** Returns whether RocketMQ fills the topic with its own records, such as traces or the state of transactions. */
    public boolean isBookkeeping(TopicName topic) {
        return ofReplies.contains(topic.value())
                || BOOKKEEPING.matcher(topic.value()).matches();
    }

    /** Returns whether it is a system topic that applications can use like any other, as that of the cluster's name. */
    public boolean isUsable(TopicName topic) {
        return ofBrokers.contains(topic.value())
                || (USABLE.matcher(topic.value()).matches() && !isBookkeeping(topic));
    }
}
