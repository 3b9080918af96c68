package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.SkippedTopic;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which topics of each registered broker cannot be stored, and logs each of them once. It knows only the
 * tables that this node has parsed, so {@code ns brokers} asks every node.
 *
 * <p>A table that lacks a skipped topic may be a chunk or an update of other topics. So a topic is forgotten only when
 * a table lacks it that is whole, or that has most of its <em>neighbours</em>: a sample of the topics that last came
 * with it. It is also forgotten when the broker's epoch ends. Thread-safe.
 */
public final class SkippedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(SkippedTopics.class);
    private static final int NEIGHBOURS_MAX = 8;

    /** @param neighbours those of each skipped topic; not changed once it is stored */
    private record Known(Epoch epoch, Map<SkippedTopic, Set<TopicName>> neighbours) {}

    private final Map<BrokerKey, Known> brokers = new ConcurrentHashMap<>();

    /** Returns the skipped topics of a member, at most {@link SkippedTopic#NAMED_MAX}. None if it is null. */
    public List<SkippedTopic> of(MemberRecord member) {
        return List.copyOf(known(member).keySet());
    }

    /**
     * Records a fully parsed registration that has succeeded.
     *
     * @param view includes the registration
     */
    void record(RouteView view, Registration registration, List<SkippedTopic> skipped) {
        BrokerIdentity broker = registration.broker();
        if (!skipped.isEmpty() || brokers.containsKey(broker.key())) {
            update(view, registration, skipped);
        }
    }

    private synchronized void update(RouteView view, Registration registration, List<SkippedTopic> skipped) {
        BrokerIdentity broker = registration.broker();
        MemberRecord member = view.member(broker.key());
        if (member == null || !member.identity().equals(broker)) {
            return;
        }
        Map<SkippedTopic, Set<TopicName>> before = known(member);
        Map<SkippedTopic, Set<TopicName>> after = new LinkedHashMap<>(before);
        TopicSet topics = registration.table().topics();
        boolean whole = !topics.isEmpty() && view.hasOnly(broker.name(), registration.table());
        after.entrySet().removeIf(old -> !skipped.contains(old.getKey()) && (whole || hasMost(topics, old.getValue())));
        Set<TopicName> neighbours = sample(topics);
        for (SkippedTopic topic : skipped) {
            if (after.containsKey(topic) || after.size() < SkippedTopic.NAMED_MAX) {
                // A topic that comes alone keeps its neighbours, or gets the one that every whole table has.
                after.put(topic, topics.isEmpty() ? before.getOrDefault(topic, ownTopic(broker)) : neighbours);
            }
        }
        after.keySet().stream().filter(topic -> !before.containsKey(topic)).forEach(topic -> log(broker, topic));
        brokers.keySet().removeIf(key -> view.member(key) == null);
        if (after.isEmpty()) {
            brokers.remove(broker.key());
        } else {
            brokers.put(broker.key(), new Known(member.epoch(), after));
        }
    }

    private Map<SkippedTopic, Set<TopicName>> known(MemberRecord member) {
        Known known = member == null ? null : brokers.get(member.key());
        return known != null && known.epoch().equals(member.epoch()) ? known.neighbours() : Map.of();
    }

    private static Set<TopicName> ownTopic(BrokerIdentity broker) {
        return Set.of(new TopicName(broker.name().value()));
    }

    /** The order of a set's topics follows a hash of their names, so the first ones are a fair sample. */
    private static Set<TopicName> sample(TopicSet topics) {
        return topics.stream().limit(NEIGHBOURS_MAX).map(ReportedTopic::name).collect(Collectors.toUnmodifiableSet());
    }

    private static boolean hasMost(TopicSet topics, Set<TopicName> neighbours) {
        long found = neighbours.stream().filter(topics::contains).count();
        return topics.size() > 1 && 2 * found >= neighbours.size();
    }

    private static void log(BrokerIdentity broker, SkippedTopic topic) {
        LOG.warn(
                "event=topic-skipped broker={} address={} topic=\"{}\" reason=\"{}\""
                        + " advice=\"the other topics are routed; delete this one on the broker\"",
                broker.key(),
                broker.address(),
                topic.name(),
                topic.reason());
    }
}
