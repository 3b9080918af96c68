package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a table's own content says about whether it is whole (design D7). Every broker holds a topic named after itself
 * and one named after its cluster, so a table without them is a part. One with them may still be a chunk: that is for
 * {@code RegistrationHistory}.
 *
 * <p>Never whole: a slave's table, a copy that may lag behind its master's; and one with static topics, as in stock,
 * since a split table brings all mappings with its last chunk.
 */
final class FullTableDetector {
    private FullTableDetector() {}

    /** Whether it could be whole, and the view then has topics that its broker has not. */
    static boolean lacksTopics(RouteView view, Registration registration) {
        GroupView group = view.group(registration.broker().name());
        return group != null && couldBeWhole(registration) && countInView(view, registration) < group.topicCount();
    }

    /** Topics of the view that are not in the table, sorted. */
    static List<TopicName> missingTopics(RouteView view, Registration registration) {
        Set<TopicName> reported = new HashSet<>();
        registration.table().topics().forEach(topic -> reported.add(topic.name()));
        List<TopicName> missing =
                new ArrayList<>(view.topicsOf(registration.broker().name()));
        missing.removeIf(reported::contains);
        return missing;
    }

    private static boolean couldBeWhole(Registration registration) {
        boolean self = false;
        boolean cluster = false;
        for (ReportedTopic topic : registration.table().topics()) {
            if (topic.mapping() != null) {
                return false;
            }
            String name = topic.name().value();
            self |= name.equals(registration.broker().name().value());
            cluster |= name.equals(registration.broker().cluster().value());
        }
        return self && cluster && registration.broker().id().isMaster();
    }

    /** Topics of the table that the view shows; a deleted one is not. */
    private static long countInView(RouteView view, Registration registration) {
        BrokerName name = registration.broker().name();
        return registration.table().topics().stream()
                .filter(topic -> view.topic(name, topic.name()) != null)
                .count();
    }
}
