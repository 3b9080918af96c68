package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the topics that a master has stopped reporting on one connection. Used by one thread at a time.
 *
 * <p>A report does not say whether it is a whole table, a chunk or an update. But a stock broker sends each of its
 * topics once in every periodic registration (a <em>pass</em>), so between the first and the third {@linkplain #isTable
 * table} lies one complete pass, however it cuts its chunks. A topic that all those reports omit is surplus.
 *
 * <p>A new registration epoch starts the count again. A table that is older than the stored one is not counted.
 */
final class OmittedTopics {
    /** A topic that this many tables in a row omit has been missing from a complete pass. */
    static final int TABLES_OF_A_PASS = 3;

    /** Every stock broker has this topic, whatever its settings, and lets nobody change or delete it. */
    private static final TopicName SELF_TEST_TOPIC = new TopicName("SELF_TEST_TOPIC");

    /**
     * Holds what a report has shown.
     *
     * @param surplus the topics to remove, if a complete pass has shown which they are; there may be none
     * @param counting whether a repeat of the report counts towards a removal
     */
    record Result(Optional<TopicSet> surplus, boolean counting) {
        private static final Result NOTHING = new Result(Optional.empty(), false);
    }

    /** Identifies a series of tables that are counted together. The count restarts when either value changes. */
    private record Count(Epoch epoch, TopicName ownTopic) {}

    /** For each of the last tables, the oldest first, the topics that it and every later report have omitted. */
    private final List<TopicSet> omittedSince = new ArrayList<>();

    private final NativeTable nativeTable = new NativeTable();
    private Count count; // null before the first report

    /**
     * Returns whether a report counts as a table: it has several topics, including the one by which passes are counted.
     * That topic is {@code SELF_TEST_TOPIC} or, if the broker lacks it, the topic named after the broker.
     *
     * @param view contains the report
     */
    static boolean isTable(RouteView view, Registration report) {
        TopicSet topics = report.table().topics();
        return topics.size() > 1
                && topics.contains(ownTopic(view, report.broker().name()));
    }

    private static TopicName ownTopic(RouteView view, BrokerName name) {
        return view.topic(name, SELF_TEST_TOPIC) != null ? SELF_TEST_TOPIC : new TopicName(name.value());
    }

    static boolean deletesOmitted(RouteView view) {
        return view.configuration().settings().isOn(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION);
    }

    void restart() {
        omittedSince.clear();
    }

    void reportedAlone(TopicName topic) {
        omittedSince.replaceAll(omitted -> omitted.without(List.of(topic)));
    }

    /** @param view contains the report, and has its sender as a replica */
    Result add(RouteView view, ParsedRegistration parsed) {
        Registration report = parsed.registration();
        BrokerIdentity broker = report.broker();
        Count current = new Count(view.replica(broker.key()).epoch(), ownTopic(view, broker.name()));
        if (!current.equals(count)) {
            count = current;
            restart();
        }
        if (!broker.id().isMaster()) {
            return Result.NOTHING;
        }
        GroupView group = view.group(broker.name());
        boolean awaitsPass = group.row().hasFormerTopics();
        if (parsed.pending().arrival().nativeBroker()) {
            return awaitsPass
                    ? new Result(
                            nativeTable.add(
                                    view,
                                    report,
                                    parsed.pending().context().header().extensions()),
                            true)
                    : Result.NOTHING;
        }
        omittedSince.replaceAll(omitted -> omitted.missingFrom(report.table().topics()));
        if (isTable(view, report)) {
            TopicSet omitted = removable(view, group, report.table().topics());
            // An older table also omits the topics that were created after it.
            return new Result(
                    parsed.isOlderThan(view) ? Optional.empty() : countTable(omitted),
                    awaitsPass || !omitted.isEmpty());
        }
        return awaitsPass && view.hasOnly(broker.name(), report.table())
                ? new Result(Optional.of(TopicSet.EMPTY), false)
                : Result.NOTHING;
    }

    private Optional<TopicSet> countTable(TopicSet omitted) {
        // A topic that was deleted meanwhile may be created again, and the earlier tables say nothing about that one.
        omittedSince.replaceAll(earlier -> earlier.within(omitted));
        omittedSince.add(omitted);
        if (omittedSince.size() == TABLES_OF_A_PASS) {
            return Optional.of(omittedSince.remove(0));
        }
        return Optional.of(omittedSince.get(0)).filter(TopicSet::isEmpty); // more tables would find nothing either
    }

    /** Returns the stored topics that a table omits, and that are removed if the next tables omit them too. */
    private static TopicSet removable(RouteView view, GroupView group, TopicSet table) {
        TopicSet omitted = group.topics().missingFrom(table);
        if (omitted.isEmpty() || group.row().hasFormerTopics()) {
            return omitted;
        }
        // As in stock, the setting does not apply to a table with static topics.
        if (deletesOmitted(view) && table.stream().allMatch(topic -> topic.mapping() == null)) {
            return omitted;
        }
        return group.row().followsMaster() ? omitted.withoutPinned() : TopicSet.EMPTY;
    }
}
