package io.github.raftns.client.registration;

import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Holds a broker's topics, and tracks those that the cluster has not yet acknowledged. Guarded by the registration. */
final class BrokerTopics {
    /** The most topics in one request, which keeps it far below the size limit of a frame. */
    static final int PART_MAX = 1_000;

    /** Read, write, inherit and priority. */
    private static final int PERMISSION_BITS = 15;

    private final NavigableMap<TopicName, ReportedTopic> held = new TreeMap<>();
    private final SortedSet<TopicName> unacknowledged = new TreeSet<>();

    /**
     * Validates the topics here, because the cluster accepts whatever stock brokers send and passes it on to clients.
     *
     * @throws IllegalArgumentException naming the topic and what is wrong with it
     */
    static void check(Collection<ReportedTopic> topics) {
        for (ReportedTopic topic : topics) {
            TopicConfig config = topic.config();
            if (config.readQueues() < 0 || config.writeQueues() < 0) {
                throw new IllegalArgumentException("topic " + topic.name() + " has " + config.readQueues()
                        + " queues to read and " + config.writeQueues() + " to write, expected 0 or more");
            }
            int permission = config.permission().bits();
            if ((permission & ~PERMISSION_BITS) != 0) {
                throw new IllegalArgumentException("topic " + topic.name() + " has permission " + permission
                        + ", expected a sum of 4 (read), 2 (write), 1 (inherit) and 8 (priority)");
            }
        }
    }

    /**
     * Replaces the topics. One that is omitted is no longer sent; it stays in the routes until it is deleted there, as
     * with any broker.
     *
     * @return whether there is anything new to send
     */
    boolean replace(Collection<ReportedTopic> topics) {
        NavigableMap<TopicName, ReportedTopic> next = new TreeMap<>();
        topics.forEach(topic -> next.put(topic.name(), topic));
        List<TopicName> changed = new ArrayList<>();
        next.forEach((name, topic) -> {
            if (!topic.equals(held.get(name))) {
                changed.add(name);
            }
        });
        held.clear();
        held.putAll(next);
        unacknowledged.retainAll(next.keySet());
        unacknowledged.addAll(changed);
        return !changed.isEmpty();
    }

    /** Marks all topics as unacknowledged. */
    void resendAll() {
        unacknowledged.addAll(held.keySet());
    }

    /** Returns the topics for the next request; empty if all are acknowledged. */
    List<ReportedTopic> part() {
        return unacknowledged.stream().limit(PART_MAX).map(held::get).toList();
    }

    /** Marks these topics as acknowledged, except those that have changed since they were sent. */
    void acknowledged(List<ReportedTopic> part) {
        for (ReportedTopic topic : part) {
            if (topic.equals(held.get(topic.name()))) {
                unacknowledged.remove(topic.name());
            }
        }
    }

    int held() {
        return held.size();
    }

    int unacknowledged() {
        return unacknowledged.size();
    }
}
