package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Tombstone;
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
 * One registration on the leader's desk, and how far it has come. Its mutable part belongs to whoever works on it: one
 * worker or one completion at a time, each handing it to the next.
 */
final class RegistrationJob {
    /** How often a moved base is answered with a new difference before the table goes whole (design D7). */
    private static final int RECOMPUTED_MAX = 3;

    private final Registration registration;
    private final Base base;
    private final Epoch updatedEpoch;
    private final long enteredNanos;
    private final CompletableFuture<Outcome> result = new CompletableFuture<>();

    private final AtomicBoolean finished = new AtomicBoolean();

    private volatile LogIndex enteredAt;
    private Optional<NameConflict> conflict = Optional.empty();
    private int baseMoves;
    private int refusedRenewals;
    private TopicName lastSentTopic; // the last one; null before any
    private LogIndex applied = LogIndex.NONE;

    /**
     * @param base null for a whole one; else what is left out is as the state at this base has it
     * @param updatedEpoch the registration that this one only updates; {@link Epoch#NONE} for one that stands by itself
     * @param enteredAt what the leader had applied when it came
     * @param enteredNanos the same on this node's monotonic clock
     */
    RegistrationJob(Registration registration, Base base, Epoch updated, LogIndex enteredAt, long enteredNanos) {
        this.enteredAt = enteredAt;
        this.enteredNanos = enteredNanos;
        this.registration = registration;
        this.base = base;
        this.updatedEpoch = updated;
    }

    Registration registration() {
        return registration;
    }

    /** How many it holds in memory. */
    int topics() {
        return registration.table().topics().size();
    }

    LogIndex enteredAt() {
        return enteredAt;
    }

    /** It is the very same as one under way, told once more: no newer than that. */
    void inheritArrival(RegistrationJob earlier) {
        enteredAt = earlier.enteredAt;
    }

    long enteredNanos() {
        return enteredNanos;
    }

    /** Whether this one asks for the very same. */
    boolean isIdenticalTo(RegistrationJob other) {
        return registration.equals(other.registration)
                && Objects.equals(base, other.base)
                && updatedEpoch.equals(other.updatedEpoch);
    }

    /** Whether it leaves something out, so that only its sender knows the whole. */
    boolean isDifference() {
        return base != null;
    }

    /** Whether it leaves out what may not be so any more: then nothing can be concluded from it. */
    boolean hasStaleBase(RouteView view) {
        return base != null
                && !base.equals(
                        RegistrationDifference.base(view, registration.broker().key()));
    }

    /** Whether there is nothing that it could update: the machine would make a registration of a part. */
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
     * Whether the broker has told something later since, which its node may have read after this one had waited at
     * another. An update holds all that was not acknowledged before it, so a later one leaves nothing of it to say.
     */
    boolean isSuperseded(RouteView view) {
        MemberRecord member = view.member(registration.broker().key());
        DataVersion own = registration.table().version();
        return !updatedEpoch.equals(Epoch.NONE)
                && member != null
                && member.dataVersion().isNewerThan(own)
                && !own.isNewerThan(member.dataVersion());
    }

    /** Whether the part it brings must be judged against a base, however often that moves. */
    boolean needsBase() {
        return !updatedEpoch.equals(Epoch.NONE);
    }

    CompletableFuture<Outcome> result() {
        return result;
    }

    /** Whether the caller is the one to finish it. */
    boolean claimFinish() {
        return finished.compareAndSet(false, true);
    }

    /** What it met in the state in which it was judged last. */
    void setConflict(Optional<NameConflict> met) {
        conflict = met;
    }

    Optional<NameConflict> conflict() {
        return conflict;
    }

    void baseMoved() {
        baseMoves++;
    }

    /** Whether differences were refused so often that the table goes whole, without a base. */
    boolean proposesFullTable() {
        return baseMoves > RECOMPUTED_MAX;
    }

    /** The registration it renews was found gone; whether another look may show that. */
    boolean retryAfterRefusedRenewal() {
        refusedRenewals++;
        return refusedRenewals <= RECOMPUTED_MAX;
    }

    /** Of a table that goes whole: what has not gone yet, without topics that were deleted since it came. */
    List<ReportedTopic> remainingTopics(RouteView view) {
        BrokerName name = registration.broker().name();
        return registration.table().topics().stream()
                .filter(topic -> lastSentTopic == null || topic.name().compareTo(lastSentTopic) > 0)
                .filter(topic -> {
                    Tombstone tombstone = view.tombstone(name, topic.name());
                    return tombstone == null || tombstone.existedAt(enteredAt);
                })
                .toList();
    }

    /** @param topics that it brought */
    void partApplied(LogIndex index, List<ReportedTopic> topics) {
        applied = index;
        if (proposesFullTable() && !topics.isEmpty()) {
            lastSentTopic = topics.get(topics.size() - 1).name();
        }
    }

    /** Index of the last part applied, NONE before one. */
    LogIndex applied() {
        return applied;
    }
}
