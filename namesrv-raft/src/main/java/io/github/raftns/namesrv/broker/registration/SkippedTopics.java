package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.SkippedTopic;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Registration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which topics of each registered broker cannot be stored, and logs each of them once. It knows only the
 * tables that this node has parsed, so {@code ns brokers} asks every node.
 *
 * <p>A table that lacks a skipped topic may be a chunk or an update of other topics. So a topic is forgotten only when
 * three tables in a row lack it (see {@link OmittedTopics}), when a report with all stored topics lacks it, or when
 * the broker's epoch ends. Thread-safe.
 */
public final class SkippedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(SkippedTopics.class);

    /** @param tablesWithout for each skipped topic, how many tables have lacked it since; not changed once stored */
    private record Known(Epoch epoch, Map<SkippedTopic, Integer> tablesWithout) {}

    private final Map<BrokerKey, Known> brokers = new ConcurrentHashMap<>();

    /** Returns the skipped topics of a replica, at most {@link SkippedTopic#NAMED_MAX}. None if it is null. */
    public List<SkippedTopic> of(ReplicaRecord replica) {
        return List.copyOf(known(replica).keySet());
    }

    /**
     * Records a fully parsed registration that has succeeded.
     *
     * @param view has the registration's sender as a replica
     * @return whether it is a table that lacks a skipped topic, so that its repeats must be recorded too
     */
    boolean record(RouteView view, Registration registration, List<SkippedTopic> skipped) {
        return (!skipped.isEmpty() || brokers.containsKey(registration.broker().key()))
                && update(view, registration, skipped);
    }

    private synchronized boolean update(RouteView view, Registration registration, List<SkippedTopic> skipped) {
        BrokerIdentity broker = registration.broker();
        ReplicaRecord replica = view.replica(broker.key());
        boolean isTable = OmittedTopics.isTable(view, registration);
        boolean hasAll = !registration.table().topics().isEmpty() && view.hasOnly(broker.name(), registration.table());
        Map<SkippedTopic, Integer> before = known(replica);
        Map<SkippedTopic, Integer> after = new LinkedHashMap<>(before);
        after.replaceAll((topic, tables) -> isTable ? tables + 1 : tables);
        after.values().removeIf(tables -> hasAll || tables == OmittedTopics.TABLES_OF_A_PASS);
        for (SkippedTopic topic : skipped) {
            if (after.containsKey(topic) || after.size() < SkippedTopic.NAMED_MAX) {
                after.put(topic, 0);
            }
        }
        after.keySet().stream().filter(topic -> !before.containsKey(topic)).forEach(topic -> log(broker, topic));
        brokers.keySet().removeIf(key -> view.replica(key) == null);
        if (after.isEmpty()) {
            brokers.remove(broker.key());
        } else {
            brokers.put(broker.key(), new Known(replica.epoch(), after));
        }
        return isTable && !skipped.containsAll(after.keySet());
    }

    private Map<SkippedTopic, Integer> known(ReplicaRecord replica) {
        Known known = replica == null ? null : brokers.get(replica.key());
        return known != null && known.epoch().equals(replica.epoch()) ? known.tablesWithout() : Map.of();
    }

    private static void log(BrokerIdentity broker, SkippedTopic topic) {
        LOG.warn(
                "event=topic-skipped broker={} address={} topic=\"{}\" reason={}"
                        + " advice=\"the other topics are routed; delete this one on the broker\"",
                Printable.field(broker.key()),
                Printable.field(broker.address()),
                topic.name(),
                Printable.quoted(topic.reason()));
    }
}
