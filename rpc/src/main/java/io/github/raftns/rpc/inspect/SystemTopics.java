package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognises the topics that brokers create for themselves and for consumer groups. */
public final class SystemTopics {
    private static final Pattern FIXED = Pattern.compile(
            "(%RETRY%|%DLQ%|%LMQ%|rmq_sys_|RMQ_SYS_).*|TBW102|SCHEDULE_TOPIC_XXXX|BenchmarkTest|SELF_TEST_TOPIC"
                    + "|OFFSET_MOVED_EVENT|TRANS_CHECK_MAX_TIME_TOPIC|CHECKPOINT_TOPIC|DefaultHeartBeatSyncerTopic");

    private final Set<String> ofBrokers = new HashSet<>();

    /** @param clusters the cluster of each broker name */
    public SystemTopics(Map<BrokerName, ClusterName> clusters) {
        clusters.forEach((name, cluster) ->
                Collections.addAll(ofBrokers, name.value(), cluster.value(), cluster + "_REPLY_TOPIC"));
    }

    public boolean contains(TopicName topic) {
        return ofBrokers.contains(topic.value()) || FIXED.matcher(topic.value()).matches();
    }
}
