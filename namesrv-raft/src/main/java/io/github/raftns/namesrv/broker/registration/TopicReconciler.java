package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the stored topics with what one broker reports on one connection. It answers three questions.
 *
 * <ul>
 *   <li>Does a request repeat the last report, so that it need not be parsed?
 *   <li>Do the stored topics still equal the broker's table, so that it need not send that again?
 *   <li>Which topics has the master stopped reporting?
 * </ul>
 *
 * <p>A report does not say whether it is a whole table, a chunk or an update. But a stock broker sends each of its
 * topics once in every periodic registration (a <em>pass</em>), so between the first and the third {@linkplain #isTable
 * table} lies one complete pass, however it cuts its chunks. A topic that all those reports omit is surplus. Reports
 * are numbered as they arrive, and one that is never recorded, for whatever reason, starts the count again.
 *
 * <p>An instance ends with its connection, and losing it only delays a removal. It needs no lock: {@link #nextNumber}
 * belongs to the event loop, and the rest to the request at the head of the broker's {@linkplain BrokerRequestQueues
 * queue}.
 *
 * <p>A new registration epoch starts the count again too. A table that is older than the stored one is not counted, and
 * one whose connection has closed removes nothing.
 */
final class TopicReconciler {
    /** A topic that this many tables in a row omit has been missing from a complete pass. */
    static final int TABLES_OF_A_PASS = 3;

    /** Every stock broker has this topic, whatever its settings, and lets nobody change or delete it. */
    private static final TopicName SELF_TEST_TOPIC = new TopicName("SELF_TEST_TOPIC");

    /**
     * Describes a report that the state contains.
     *
     * @param revision the broker name's revision when the report was compared with the state
     * @param deletesOmitted whether {@code deleteTopicWithBrokerRegistration} was on then
     * @param equalTopics the view's topics if they equalled the report, and otherwise null
     * @param counting whether a repeat must be parsed, because it counts towards a removal
     */
    private record Stored(
            RegistrationFingerprint fingerprint,
            DataVersion version,
            LogIndex revision,

            boolean deletesOmitted,
            TopicSet equalTopics,
            boolean counting) {}

    /** Identifies a series of tables that are counted together. The count restarts when either value changes. */
    private record Count(Epoch epoch, TopicName ownTopic) {}

    /** For each of the last tables, the oldest first, the topics that it and every later report have omitted. */
    private final List<TopicSet> omittedSince = new ArrayList<>();

    private final NativeTable nativeTable = new NativeTable();
    private long arrived;
    private long recorded;
    private Count count; // null before the first report

    private Stored last; // null unless the state contained the last report
    private boolean lastMayBeUpdate;
    private boolean lastTableOmittedTopics;

    /** Returns the reconciler of this broker on the request's connection. Call it on the event loop. */
    static TopicReconciler of(RequestContext context, BrokerSender broker) {
        return context.connection().attachment(broker, TopicReconciler.class, TopicReconciler::new);
    }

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

    /** Numbers a report as it arrives. */
    long nextNumber() {
        return ++arrived;
    }

    /** Returns whether the report of this number has succeeded, and is the last one that has. */
    boolean hasRecorded(long number) {
        return recorded == number;
    }

    /** Returns whether the master's last table differed from the stored topics, as every split table does. */
    boolean lastTableOmittedTopics() {
        return lastTableOmittedTopics;
    }

    /** Returns whether a report repeats the last one, and the broker name has not changed since that was stored. */
    boolean isStored(RouteView view, BrokerName name, RegistrationFingerprint fingerprint) {
        return last != null
                && last.fingerprint().equals(fingerprint)
                && last.revision().equals(RegistrationDifference.revision(view, name));
    }

    /** Returns whether a report {@linkplain #isStored is stored}, and parsing it could change nothing either. */
    boolean isRecognised(RouteView view, BrokerName name, RegistrationFingerprint fingerprint) {
        return isStored(view, name, fingerprint) && !last.counting() && last.deletesOmitted() == deletesOmitted(view);
    }

    /** Returns whether the stored topics, apart from those that an operator has pinned, equal the last report. */
    boolean equalsLastReport(RouteView view, BrokerName name) {
        return last != null && view.topicsOf(name).equals(last.equalTopics());
    }

    /** Returns whether the stored topics equal the broker's table of this version, and no further table is needed. */
    boolean equalsTable(RouteView view, BrokerName name, DataVersion version) {
        return !lastMayBeUpdate
                && equalsLastReport(view, name)
                && !last.counting()
                && last.version().equals(version);
    }

    /** Records a report that {@linkplain #isRecognised was recognised}. A repeat is never a partial update. */
    void recordRepeat(long number) {
        advanceTo(number);
        lastMayBeUpdate = false;
    }

    /** Records a report that the leader has compared in this node's place, and found to leave nothing to remove. */
    void recordOffered(RouteView view, PendingRegistration offered) {
        BrokerIdentity broker = offered.broker();
        boolean publishes = view.group(broker.name())
                .takesTopicsFrom(broker, offered.request().actingMaster());
        recorded = offered.number();
        omittedSince.clear();
        lastMayBeUpdate = true;
        last = stored(view, offered, view.replica(broker.key()).dataVersion(), publishes, false);
    }

    /** Records a topic that the broker has registered alone ({@code REGISTER_TOPIC_IN_NAMESRV}, code 217). */
    void recordSingleTopic(long number, TopicName topic) {
        advanceTo(number);
        omittedSince.replaceAll(omitted -> omitted.without(List.of(topic)));
        last = null;
    }

    /**
     * Records a parsed report that has succeeded.
     *
     * @param view has the report's sender as a replica
     * @param parseRepeats whether the caller must see the repeats of this report
     * @return the topics to remove, if a complete pass has shown which they are; there may be none
     */
    Optional<TopicSet> record(RouteView view, ParsedRegistration parsed, boolean parseRepeats) {
        PendingRegistration pending = parsed.pending();
        Registration report = parsed.registration();
        BrokerIdentity broker = report.broker();
        GroupView group = view.group(broker.name());
        advanceTo(pending.number());
        Count current = new Count(view.replica(broker.key()).epoch(), ownTopic(view, broker.name()));
        if (!current.equals(count)) {
            count = current;
            omittedSince.clear();
        }

        boolean isTable = isTable(view, report);
        boolean awaitsPass = broker.id().isMaster() && group.row().hasFormerTopics();
        Optional<TopicSet> surplus = Optional.empty();
        boolean counting = false;
        if (pending.arrival().nativeBroker()) {
            counting = awaitsPass;
            surplus = awaitsPass
                    ? nativeTable.add(view, report, pending.context().header().extensions())
                    : surplus;
        } else if (broker.id().isMaster()) {
            omittedSince.replaceAll(
                    omitted -> omitted.missingFrom(report.table().topics()));
            if (isTable) {
                TopicSet omitted = removable(view, group, report.table().topics());
                counting = awaitsPass || !omitted.isEmpty();
                // An older table also omits the topics that were created after it.
                surplus = parsed.isOlderThan(view) ? Optional.empty() : countTable(omitted);
                lastTableOmittedTopics = !hasEqualTopics(group, report);
            } else if (awaitsPass && view.hasOnly(broker.name(), report.table())) {
                surplus = Optional.of(TopicSet.EMPTY);
            }
        }

        lastMayBeUpdate = !isTable
                && !report.table().topics().isEmpty()
                && (last == null || !last.fingerprint().equals(pending.fingerprint()));
        last = parsed.differenceFrom(view).isEmpty()
                ? stored(
                        view,
                        pending,
                        report.table().version(),
                        hasEqualTopics(group, report),
                        counting || parseRepeats)
                : null;
        return parsed.isOlderThan(view) || !pending.isWanted() ? Optional.empty() : surplus;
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

    private static boolean hasEqualTopics(GroupView group, Registration report) {
        TopicSet topics = report.table().topics();
        return group.takesTopicsFrom(report.broker(), report.actingMaster())
                && topics.differenceFrom(group.topics()).isEmpty()
                && group.topics().missingFrom(topics).withoutPinned().isEmpty();
    }

    private static Stored stored(
            RouteView view, PendingRegistration report, DataVersion version, boolean equal, boolean counting) {
        GroupView group = view.group(report.broker().name());
        return new Stored(
                report.fingerprint(),
                version,
                group.row().revision(),
                deletesOmitted(view),
                equal ? group.topics() : null,
                counting);
    }

    private void advanceTo(long number) {
        if (number != recorded + 1) {
            omittedSince.clear();
        }
        recorded = number;
    }
}
