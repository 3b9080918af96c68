package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.TopicName;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognises the topics that brokers create for themselves and for consumer groups. */
final class SystemTopics {
    private static final Pattern FIXED = Pattern.compile(
            "(%RETRY%|%DLQ%|rmq_sys_|RMQ_SYS_).*|TBW102|SCHEDULE_TOPIC_XXXX|BenchmarkTest|SELF_TEST_TOPIC"
                    + "|OFFSET_MOVED_EVENT|TRANS_CHECK_MAX_TIME_TOPIC|CHECKPOINT_TOPIC|DefaultHeartBeatSyncerTopic");

    private final Set<String> ofBrokers = new HashSet<>();

    SystemTopics(RouteView view) {
        for (GroupView group : view.groups()) {
            String cluster = group.row().cluster().value();
            Collections.addAll(ofBrokers, group.name().value(), cluster, cluster + "_REPLY_TOPIC");
        }
    }

    boolean contains(TopicName topic) {
        return ofBrokers.contains(topic.value()) || FIXED.matcher(topic.value()).matches();
    }
}
