package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.Arrival;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.command.SentAfter;
import io.github.raftns.namesrv.state.command.Tombstone;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.util.List;

/** Tracks one registration in the {@link ProposalManager}. Confined to the controller's thread. */
final class RegistrationJob {
    /** How often a job is evaluated again because the state has changed under it. */
    private static final int RETRIES_MAX = 3;

    /** The memory of a job besides its topics. */
    private static final int OVERHEAD_BYTES = 4_096;

    private final Registration registration;
    private final Base base;
    private final Epoch updatedEpoch;
    private final Arrival arrival;
    private final LogIndex enteredAt;
    private final long enteredNanos;
    private Boolean processEnded; // null until liveness has been asked
    private int retries;

    /**
     * @param base null for a full registration; otherwise the omitted topics are as in the state at this base
     * @param updatedEpoch the registration that this one updates incrementally, or {@link Epoch#NONE}
     * @param enteredAt the leader's applied index when the registration arrived
     * @param enteredNanos the arrival time on this node's monotonic clock
     */
    RegistrationJob(
            Registration registration,
            Base base,
            Epoch updatedEpoch,
            Arrival arrival,
            LogIndex enteredAt,
            long enteredNanos) {
        this.registration = registration;
        this.base = base;
        this.updatedEpoch = updatedEpoch;
        this.arrival = arrival;
        this.enteredAt = enteredAt;
        this.enteredNanos = enteredNanos;
    }

    Registration registration() {
        return registration;
    }

    Arrival arrival() {
        return arrival;
    }

    LogIndex enteredAt() {
        return enteredAt;
    }

    long enteredNanos() {
        return enteredNanos;
    }

    /** Returns the memory that the job holds. */
    long bytes() {
        return OVERHEAD_BYTES + registration.table().topics().bytes();
    }

    /** Whether the registration omits topics, so that only its sender knows the full table. */
    boolean isDifference() {
        return base != null;
    }

    /** Whether the job is a native broker's incremental update. */
    boolean isUpdate() {
        return !updatedEpoch.equals(Epoch.NONE);
    }

    /** Whether a stock broker sends the id that it last used on its connection. */
    boolean repeatsItsId() {
        return !arrival.newConnection() && !arrival.nativeBroker();
    }

    /** Returns how old the registration can be, or null for an update, which its epoch protects. */
    SentAfter sentAfter() {
        return isUpdate() ? null : arrival.sentAfter();
    }

    /**
     * Whether the registration may be a former process's, because its broker's epoch began after it arrived. A successor
     * does not always get an epoch, so a stock registration that would begin one counts as overtaken after any change.
     */
    boolean mayBeOvertaken(RouteView view, BrokerProcess process) {
        MemberRecord member = view.member(registration.broker().key());
        if (member == null || sentAfter() == null) {
            return false;
        }
        long changedAt = process.isNew() && !arrival.nativeBroker()
                ? RegistrationDifference.revision(view, member.key().name()).value()
                : member.epoch().index();
        return changedAt > sentAfter().node().value();
    }

    /** Whether the state has changed since the difference was computed, which makes it unusable. */
    boolean hasStaleBase(RouteView view) {
        return isDifference()
                && !base.equals(
                        RegistrationDifference.base(view, registration.broker().key()));
    }

    /** Whether this updates a registration that is gone. The state machine would take the part for a full table. */
    boolean isOrphaned(RouteView view) {
        MemberRecord member = view.member(registration.broker().key());
        return isUpdate()
                && (member == null
                        || !member.epoch().equals(updatedEpoch)
                        || !member.identity().equals(registration.broker()));
    }

    /**
     * Whether a later update of the broker was applied, which can happen when this one waited on another node. An
     * update includes everything not acknowledged before it, so the later one covers this one.
     */
    boolean isSuperseded(RouteView view) {
        MemberRecord member = view.member(registration.broker().key());
        DataVersion own = registration.table().version();
        return isUpdate()
                && member != null
                && member.dataVersion().isNewerThan(own)
                && !own.isNewerThan(member.dataVersion());
    }

    /** Returns whether the sender is a new process, or what liveness must be asked first. */
    NewProcessRule.Result process(RouteView view) {
        NewProcessRule.Result result =
                isUpdate() ? NewProcessRule.Result.SAME : NewProcessRule.of(view, registration, arrival);
        if (processEnded == null || result == NewProcessRule.Result.SAME || result == NewProcessRule.Result.NEW) {
            return result;
        }
        return processEnded ? NewProcessRule.Result.NEW : NewProcessRule.Result.SAME;
    }

    /** Records liveness's answer to whether the broker's former process has ended. */
    void setProcessEnded(boolean ended) {
        processEnded = ended;
    }

    /** Returns the index up to which deletions do not hold against this registration. None holds against a new master. */
    LogIndex endedDeletions(RouteView view, BrokerProcess process) {
        GroupView group = view.group(registration.broker().name());
        boolean newMaster = process.isNew() && registration.broker().id().isMaster();
        return newMaster && group.hasTombstoneUpTo(enteredAt) ? enteredAt : arrival.endedDeletions();
    }

    void countRetry() {
        retries++;
    }

    boolean hasRetriedTooOften() {
        return retries > RETRIES_MAX;
    }

    /** Returns the full registration, except for the topics that were deleted since the job arrived. */
    Registration withoutLaterDeletions(RouteView view) {
        TopicTable table = registration.table();
        List<TopicName> deleted = table.topics().stream()
                .map(topic -> view.tombstone(registration.broker().name(), topic.name()))
                .filter(tombstone -> tombstone != null && !tombstone.existedAt(enteredAt))
                .map(Tombstone::topic)
                .toList();
        return registration.withTable(
                new TopicTable(table.version(), table.topics().without(deleted), table.filterServers()));
    }
}
