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
 * Decides from its content whether a registration could be a broker's full topic table. The request does not say so,
 * and only a full table may delete the topics that it lacks. Every broker has a topic named after itself and one named
 * after its cluster, so a table without both is partial. One with both may still be a chunk, which {@code
 * RegistrationHistory} detects.
 *
 * <p>A slave's table never counts as full, because it is a copy that may lag behind the master's. As in stock RocketMQ,
 * neither does a table with static topics, because a split table sends all mappings with its last chunk.
 */
final class FullTableDetector {
    private FullTableDetector() {}

    /** Returns whether the table could be full and lacks topics that the view has for its broker name. */
    static boolean lacksTopics(RouteView view, Registration registration) {
        GroupView group = view.group(registration.broker().name());
        return group != null && couldBeWhole(registration) && countInView(view, registration) < group.topicCount();
    }

    /** Returns the topics of the view that are not in the table, sorted. */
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

    /** Counts the table's topics that are in the view. Deleted topics are not. */
    private static long countInView(RouteView view, Registration registration) {
        BrokerName name = registration.broker().name();
        return registration.table().topics().stream()
                .filter(topic -> view.topic(name, topic.name()) != null)
                .count();
    }
}
