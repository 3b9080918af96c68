package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.BrokerProcess;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.SentAfter;
import io.github.raftns.namesrv.command.Tombstone;
import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tracks the progress of one registration in the {@link Controller}. Its mutable fields belong to one thread at a time:
 * a worker or a completion callback, each of which hands the job to the next.
 */
final class RegistrationJob {
    /** How often the difference is recomputed after {@code BASE_MOVED} before the full table is proposed. */
    private static final int RECOMPUTED_MAX = 3;

    private final Registration registration;
    private final Base base;
    private final Epoch updatedEpoch;
    private final Arrival arrival;
    private final long enteredNanos;
    private final CompletableFuture<Outcome> result = new CompletableFuture<>();
    private final StorageQuota.Reservation reservation = new StorageQuota.Reservation();

    private final AtomicBoolean finished = new AtomicBoolean();

    private volatile LogIndex enteredAt;
    private Optional<NameConflict> conflict = Optional.empty();
    private Boolean processEnded; // null until liveness has been asked
    private int baseMoves;
    private int refusedRenewals;
    private TopicName lastSentTopic; // null before the first part
    private LogIndex applied = LogIndex.NONE;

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
        this.arrival = arrival;
        this.enteredAt = enteredAt;
        this.enteredNanos = enteredNanos;
        this.registration = registration;
        this.base = base;
        this.updatedEpoch = updatedEpoch;
    }

    Registration registration() {
        return registration;
    }

    /** Returns the number of topics that the job keeps in memory. */
    int topics() {
        return registration.table().topics().size();
    }

    LogIndex enteredAt() {
        return enteredAt;
    }

    /** Takes the arrival index of an identical running job, since a repeat is no newer than its original. */
    void inheritArrival(RegistrationJob earlier) {
        enteredAt = earlier.enteredAt;
    }

    long enteredNanos() {
        return enteredNanos;
    }

    /** Whether both jobs request exactly the same change, whenever they were sent. */
    boolean isIdenticalTo(RegistrationJob other) {
        return registration.equals(other.registration)
                && Objects.equals(base, other.base)
                && updatedEpoch.equals(other.updatedEpoch)
                && arrival.with(null).equals(other.arrival.with(null));
    }

    /** Returns how old the registration can be, or null for an update, which its epoch protects. */
    SentAfter sentAfter() {
        return needsBase() ? null : arrival.sentAfter();
    }

    /** Whether the registration omits topics, so that only its sender knows the full table. */
    boolean isDifference() {
        return base != null;
    }

    /** Whether the state has changed since the difference was computed, which makes it unusable. */
    boolean hasStaleBase(RouteView view) {
        return base != null
                && !base.equals(
                        RegistrationDifference.base(view, registration.broker().key()));
    }

    /** Whether this updates a registration that is gone. The state machine would take the part for a full table. */
    boolean isOrphaned(RouteView view) {
        if (updatedEpoch.equals(Epoch.NONE)) {
            return false;
        }
        MemberRecord member = view.member(registration.broker().key());
        return member == null
                || !member.epoch().equals(updatedEpoch)
                || !member.identity().equals(registration.broker());
    }

    /**
     * Whether a later update of the broker was applied, which can happen when this one waited on another node. An
     * update includes everything not acknowledged before it, so the later one covers this one.
     */
    boolean isSuperseded(RouteView view) {
        MemberRecord member = view.member(registration.broker().key());
        DataVersion own = registration.table().version();
        return !updatedEpoch.equals(Epoch.NONE)
                && member != null
                && member.dataVersion().isNewerThan(own)
                && !own.isNewerThan(member.dataVersion());
    }

    /** Whether the job is an incremental update, which must be proposed with a base however often that moves. */
    boolean needsBase() {
        return !updatedEpoch.equals(Epoch.NONE);
    }

    /** Returns whether the sender is a new process, or what liveness must be asked first. Later parts never are. */
    NewProcessRule.Result process(RouteView view) {
        if (!updatedEpoch.equals(Epoch.NONE) || !applied.equals(LogIndex.NONE)) {
            return NewProcessRule.Result.SAME;
        }
        NewProcessRule.Result result = NewProcessRule.of(view, registration, arrival);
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

    /** Returns the space that is held for the parts that are not applied yet. */
    StorageQuota.Reservation reservation() {
        return reservation;
    }

    CompletableFuture<Outcome> result() {
        return result;
    }

    /** Whether the caller is the one to finish it. */
    boolean claimFinish() {
        return finished.compareAndSet(false, true);
    }

    /** Records the name conflict that the latest evaluation found. */
    void setConflict(Optional<NameConflict> found) {
        conflict = found;
    }

    Optional<NameConflict> conflict() {
        return conflict;
    }

    void baseMoved() {
        baseMoves++;
    }

    /** Whether differences were refused so often that the full table is proposed, without a base. */
    boolean proposesFullTable() {
        return baseMoves > RECOMPUTED_MAX;
    }

    /** Counts a renewal that liveness refused, and returns whether to evaluate it again against a newer view. */
    boolean retryAfterRefusedRenewal() {
        refusedRenewals++;
        return refusedRenewals <= RECOMPUTED_MAX;
    }

    /** Returns the topics of a full table that are not proposed yet, except those deleted since the job arrived. */
    List<ReportedTopic> remainingTopics(RouteView view) {
        BrokerName name = registration.broker().name();
        return registration.table().topics().toList().stream()
                .filter(topic -> lastSentTopic == null || topic.name().compareTo(lastSentTopic) > 0)
                .filter(topic -> {
                    Tombstone tombstone = view.tombstone(name, topic.name());
                    return tombstone == null || tombstone.existedAt(enteredAt);
                })
                .toList();
    }

    /** @param topics the topics of that part */
    void partApplied(LogIndex index, List<ReportedTopic> topics) {
        applied = index;
        if (proposesFullTable() && !topics.isEmpty()) {
            lastSentTopic = topics.get(topics.size() - 1).name();
        }
    }

    /** Returns the index of the last applied part, or {@code NONE} before the first. */
    LogIndex applied() {
        return applied;
    }
}
