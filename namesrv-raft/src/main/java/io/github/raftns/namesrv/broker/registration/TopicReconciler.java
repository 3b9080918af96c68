package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.Optional;

/**
 * Numbers the reports of one broker on one connection, and records those that succeed: as the {@link LastReport}, as an
 * {@link EqualTable}, and in the {@link OmittedTopics}. A report that is never recorded, for whatever reason, starts
 * the count of omissions again, and one whose connection has closed removes nothing.
 *
 * <p>An instance ends with its connection, and losing it only delays a removal. It needs no lock: {@link #nextNumber}
 * belongs to the event loop, and the rest to the request at the head of the broker's {@linkplain BrokerRequestQueues
 * queue}.
 */
final class TopicReconciler {
    private final OmittedTopics omitted = new OmittedTopics();
    private long arrived;
    private long recorded;
    private LastReport last; // null unless the state contained the last report
    private Optional<EqualTable> equalTable = Optional.empty(); // empty if last is null
    private boolean lastMayBeUpdate;
    private boolean lastTableOmittedTopics;

    /** Returns the reconciler of this broker on the request's connection. Call it on the event loop. */
    static TopicReconciler of(RequestContext context, BrokerSender broker) {
        return context.connection().attachment(broker, TopicReconciler.class, TopicReconciler::new);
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
        return last != null && last.isRepeatedBy(fingerprint, view, name);
    }

    /** Returns whether a report {@linkplain #isStored is stored}, and parsing it could change nothing either. */
    boolean isRecognised(RouteView view, BrokerName name, RegistrationFingerprint fingerprint) {
        return isStored(view, name, fingerprint) && !last.mustBeParsedAgain(view);
    }

    /** Returns whether the stored topics, apart from those that an operator has pinned, equal the last report. */
    boolean equalsLastReport(RouteView view, BrokerName name) {
        return equalTable.filter(table -> table.holdsIn(view, name)).isPresent();
    }

    /** Returns whether the stored topics equal the broker's table of this version, and no further table is needed. */
    boolean equalsTable(RouteView view, BrokerName name, DataVersion version) {
        return !lastMayBeUpdate
                && equalsLastReport(view, name)
                && !last.counting()
                && equalTable.orElseThrow().version().equals(version);
    }

    /** Records a report that {@linkplain #isRecognised was recognised}. A repeat is never a partial update. */
    void recordRepeat(long number) {
        advanceTo(number);
        lastMayBeUpdate = false;
    }

    /** Records a report that the leader has compared in this node's place, and found to leave nothing to remove. */
    void recordOffered(RouteView view, PendingRegistration offered) {
        recorded = offered.number();
        omitted.restart();
        lastMayBeUpdate = true;
        last = LastReport.of(view, offered, false);
        equalTable = EqualTable.ofOffered(view.group(offered.broker().name()), offered);
    }

    /** Records a topic that the broker has registered alone ({@code REGISTER_TOPIC_IN_NAMESRV}, code 217). */
    void recordSingleTopic(long number, TopicName topic) {
        advanceTo(number);
        omitted.reportedAlone(topic);
        last = null;
        equalTable = Optional.empty();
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
        advanceTo(pending.number());
        OmittedTopics.Result result = omitted.add(view, parsed);
        Optional<EqualTable> equal = EqualTable.of(view.group(report.broker().name()), report);
        boolean isTable = OmittedTopics.isTable(view, report);
        if (isTable && report.broker().id().isMaster() && !pending.arrival().nativeBroker()) {
            lastTableOmittedTopics = equal.isEmpty();
        }
        lastMayBeUpdate = !isTable
                && !report.table().topics().isEmpty()
                && (last == null || !last.fingerprint().equals(pending.fingerprint()));
        boolean isContained = parsed.differenceFrom(view).isEmpty();
        last = isContained ? LastReport.of(view, pending, result.counting() || parseRepeats) : null;
        equalTable = isContained ? equal : Optional.empty();
        return parsed.isOlderThan(view) || !pending.isWanted() ? Optional.empty() : result.surplus();
    }

    private void advanceTo(long number) {
        if (number != recorded + 1) {
            omitted.restart();
        }
        recorded = number;
    }
}
