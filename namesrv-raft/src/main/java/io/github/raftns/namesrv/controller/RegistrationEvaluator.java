package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.BrokerProcess;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Origin;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegisterBroker;
import io.github.raftns.namesrv.leadership.Leadership;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a registration into its difference from the leader's applied state, and proposes that to the log.
 *
 * <pre>
 * evaluating a registration against the route view    result
 * --------------------------------------------------  -----------------------------------------------------
 * it updates a registration that no longer exists     Refused STALE_EPOCH
 * it is an update that a later one has superseded     Unchanged
 * it is a difference from another state               Refused BASE_MOVED
 * it may come from a new process (NewProcessRule)     ask liveness, and evaluate again
 * it is a difference from a new process               Refused BODY_REQUIRED
 * the state machine would refuse it                   Refused, without a log entry
 * nothing differs, an unregister is in flight         evaluate again when that has finished
 * nothing differs, liveness confirms it               Unchanged
 * nothing differs, liveness says the broker is gone   evaluate again, three times; then Unknown
 * the whole difference exceeds the StorageQuota       Refused TABLE_FULL, before the first part only
 * something differs, or it is new                     propose the difference, or its first part
 *
 * outcome of the proposal                             result
 * --------------------------------------------------  -----------------------------------------------------
 * Applied, last part                                  Applied
 * Applied, more to come                               evaluate the rest against the new view
 * Refused BASE_MOVED                                  evaluate again, three times; then propose the full
 *                                                     table, in parts without a base
 * anything else                                       returned to the sender
 * </pre>
 *
 * <p>Each part of a large change is computed from the state that includes the previous part, and names that state as
 * its {@link Base}, so a concurrent change is either seen or causes a refusal. Only the last part is {@code complete}
 * and updates the stored data version: a registration that stops halfway still differs and is sent again. The state
 * machine checks parts without a base topic by topic, against the state at that time.
 *
 * <p>A registration that claims another broker's name is reported to {@link ConflictLog} once its outcome is known.
 * Thread-safe; the {@link Controller} runs one job of a broker name at a time.
 */
final class RegistrationEvaluator {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrationEvaluator.class);

    /** Takes a job back after a step. Each evaluation leads to exactly one of these calls. */
    interface Scheduler {
        void evaluateAgain(RegistrationJob job);

        void finish(RegistrationJob job, Outcome outcome);

        /** Finishes the job as overloaded. */
        void shed(RegistrationJob job, String what);
    }

    /** The longest time that a registration may wait in the queues: as long as its sender waits. */
    private static final Duration QUEUE_WAIT_MAX = Duration.ofSeconds(24);

    private final Controller.Ports ports;
    private final int partBytes;
    private final StorageQuota quota;
    private final RefusedBrokers refusedBrokers;
    private final InFlightRequests unregisters;
    private final Scheduler scheduler;
    private final ConflictLog conflicts;

    RegistrationEvaluator(
            Controller.Ports ports,
            int partBytes,
            StorageQuota quota,
            RefusedBrokers refusedBrokers,
            InFlightRequests unregisters,
            Scheduler scheduler) {
        this.ports = ports;
        this.partBytes = partBytes;
        this.quota = quota;
        this.refusedBrokers = refusedBrokers;
        this.unregisters = unregisters;
        this.scheduler = scheduler;
        this.conflicts = new ConflictLog(ports.clock(), ports.metrics());
    }

    void evaluate(RegistrationJob job) {
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            scheduler.finish(job, Controller.notLeader(leadership));
            return;
        }
        if (hasWaitedTooLong(job)) {
            scheduler.shed(job, "earlier registrations");
            return;
        }
        RouteView view = ports.views().view();
        if (job.isOrphaned(view)) {
            scheduler.finish(
                    job, new Outcome.Refused(Refusal.STALE_EPOCH, "the registration that it updates no longer exists"));
            return;
        }
        if (job.isSuperseded(view)) {
            scheduler.finish(job, new Outcome.Unchanged(view.at().index()));
            return;
        }
        if (job.hasStaleBase(view)) {
            scheduler.finish(
                    job,
                    new Outcome.Refused(Refusal.BASE_MOVED, "the state has changed since the difference was computed"));
            return;
        }
        NewProcessRule.Result sender = job.process(view);
        switch (sender) {
            case SAME -> write(job, view, BrokerProcess.SAME);
            case NEW -> {
                if (job.isDifference()) {
                    scheduler.finish(
                            job, new Outcome.Refused(Refusal.BODY_REQUIRED, "a new process must show all its topics"));
                } else {
                    write(job, view, NewProcessRule.newProcess(view, job.registration()));
                }
            }
            case SUSPECTED, POSSIBLE -> askWhetherProcessEnded(job, sender == NewProcessRule.Result.SUSPECTED);
        }
    }

    private void askWhetherProcessEnded(RegistrationJob job, boolean suspected) {
        ports.liveness().hasProcessEnded(job.registration().broker(), suspected).whenComplete((ended, fault) -> {
            if (fault != null) {
                scheduler.finish(
                        job, new Outcome.Unknown("fault while looking for the broker's former process: " + fault));
            } else if (ended.isEmpty()) {
                scheduler.finish(job, Controller.notLeader(ports.leadership().current()));
            } else {
                job.setProcessEnded(ended.get());
                scheduler.evaluateAgain(job);
            }
        });
    }

    /** Proposes what the registration changes, or confirms it if that is nothing. */
    private void write(RegistrationJob job, RouteView view, BrokerProcess process) {
        job.setConflict(NameConflict.between(view, job.registration()));
        LogIndex endedDeletions = job.endedDeletions(view, process);
        if (job.proposesFullTable() && job.needsBase()) {
            scheduler.shed(job, "changes of one broker");
        } else if (job.proposesFullTable()) {
            propose(job, job.remainingTopics(view), null, process, endedDeletions);
        } else {
            RegistrationDifference difference =
                    RegistrationDifference.between(view, job.registration(), endedDeletions, job.enteredAt());
            if (difference.refusal().isPresent()) {
                recordConflict(job, difference.refusal().get());
                scheduler.finish(job, difference.refusal().get());
            } else if (!difference.isEmpty() || process.isNew()) {
                propose(job, difference.topics().toList(), difference.base(), process, endedDeletions);
            } else if (job.applied().equals(LogIndex.NONE)) {
                confirm(job, view);
            } else {
                // Another request has written the remaining topics.
                scheduler.finish(job, new Outcome.Applied(view.at().index(), 0));
            }
        }
    }

    /** The broker has long had a timeout response and may have unregistered since, which this job would undo. */
    private boolean hasWaitedTooLong(RegistrationJob job) {
        return job.applied().equals(LogIndex.NONE)
                && ports.clock().nanoTime() - job.enteredNanos() > QUEUE_WAIT_MAX.toNanos();
    }

    /** Nothing differs from the view, but an unregister, expiry or fence may be about to remove the broker. */
    private void confirm(RegistrationJob job, RouteView view) {
        BrokerIdentity broker = job.registration().broker();
        if (unregisters.deferIfAny(BrokerSender.of(broker), () -> scheduler.evaluateAgain(job))) {
            return;
        }
        Epoch epoch = view.member(broker.key()).epoch();
        ports.liveness().confirm(broker.key(), epoch).whenComplete((confirmation, fault) -> {
            if (fault != null) {
                scheduler.finish(job, new Outcome.Unknown("fault while confirming: " + fault));
            } else if (confirmation instanceof Outcome.Unchanged) {
                scheduler.finish(job, new Outcome.Unchanged(view.at().index()));
            } else if (confirmation instanceof Outcome.Refused && job.retryAfterRefusedRenewal()) {
                scheduler.evaluateAgain(job);
            } else if (confirmation instanceof Outcome.Refused) {
                scheduler.finish(
                        job, new Outcome.Unknown("the broker was removed, but this node has not applied that yet"));
            } else {
                scheduler.finish(job, confirmation);
            }
        });
    }

    private void propose(
            RegistrationJob job,
            List<ReportedTopic> topics,
            Base base,
            BrokerProcess process,
            LogIndex endedDeletions) {
        List<ReportedTopic> part = topics.subList(0, EntrySplitter.fitting(topics, partBytes));
        boolean last = part.size() == topics.size();
        TopicTable whole = job.registration().table();
        Registration reduced =
                job.registration().withTable(new TopicTable(whole.version(), part, whole.filterServers()));
        RegisterBroker command = new RegisterBroker(
                reduced, base, last, ports.wallClock().millis(), process, endedDeletions, job.sentAfter());
        recordHeartbeat(job); // also before the write: a pending eviction would enter the log right behind it
        Registration rest =
                last ? reduced : reduced.withTable(new TopicTable(whole.version(), topics, whole.filterServers()));
        Optional<Outcome> refusal = reserve(job, new RegisterBroker(rest, base, true, 0, process, endedDeletions));
        if (refusal.isPresent()) {
            recordConflict(job, refusal.get());
            scheduler.finish(job, refusal.get());
            return;
        }
        GroupView group = ports.views().view().group(reduced.broker().name());
        boolean endsWipe = reduced.broker().id().isMaster() && group != null && group.isWiped();
        Origin origin = new Origin(
                command.leaderTimeMillis(), reduced.broker().address().value(), "");
        ports.proposer().propose(command, origin).whenComplete((outcome, fault) -> {
            if (process.isNew() && outcome instanceof Outcome.Applied) {
                LOG.info(
                        "event=new-process broker={} address={} wipeEnded={}",
                        reduced.broker().key(),
                        reduced.broker().address(),
                        endsWipe);
            }
            if (fault != null) {
                scheduler.finish(job, new Outcome.Unknown("fault while proposing: " + fault));
            } else {
                onProposalOutcome(job, outcome, part, last);
            }
        });
    }

    /** Reserves space for all that the job has yet to write. Only its first part can be refused. */
    private Optional<Outcome> reserve(RegistrationJob job, RegisterBroker rest) {
        if (!job.applied().equals(LogIndex.NONE)) {
            quota.reserveRest(job.reservation(), rest);
            return Optional.empty();
        }
        Optional<Outcome> refusal = quota.reserve(job.reservation(), rest);
        if (refusal.orElse(null) instanceof Outcome.Refused refused && refused.reason() == Refusal.TABLE_FULL) {
            refusedBrokers.refused(ports.views().view(), rest.registration(), refused.detail());
        }
        return refusal;
    }

    private void recordConflict(RegistrationJob job, Outcome outcome) {
        job.conflict().ifPresent(conflict -> conflicts.record(conflict, outcome));
    }

    private void recordHeartbeat(RegistrationJob job) {
        MemberRecord member =
                ports.views().view().member(job.registration().broker().key());
        if (member != null && member.identity().equals(job.registration().broker())) {
            ports.liveness().registered(member.key(), member.epoch(), job.enteredNanos());
        }
    }

    private void onProposalOutcome(RegistrationJob job, Outcome outcome, List<ReportedTopic> part, boolean last) {
        recordConflict(job, outcome);
        if (outcome instanceof Outcome.Applied) {
            recordHeartbeat(job);
        }
        if (outcome instanceof Outcome.Applied applied && !last) {
            job.partApplied(applied.index(), part);
            scheduler.evaluateAgain(job);
        } else if (outcome instanceof Outcome.Refused refused
                && refused.reason() == Refusal.BASE_MOVED
                && !job.isDifference()) {
            job.baseMoved();
            scheduler.evaluateAgain(job);
        } else {
            scheduler.finish(job, outcome);
        }
    }
}
