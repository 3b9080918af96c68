package io.github.raftns.namesrv.broker.proposal;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.github.raftns.namesrv.metrics.OverloadSource;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.ClusterSetting;
import io.github.raftns.namesrv.state.command.IdClaim;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.command.Origin;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.command.Refusal;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Registration;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a registration into its difference from the leader's applied state, and proposes that as one log entry.
 *
 * <pre>
 * evaluating a registration against the route view    result
 * --------------------------------------------------  -----------------------------------------------------
 * it updates a registration that no longer exists     Refused STALE_EPOCH
 * it is an update that a later one has superseded     Unchanged
 * it is a difference from another state               Refused BASE_MOVED
 * its IdClaim fails, and the holder is not dead       Refused, without a log entry
 * it may come from a new process (NewProcessRule)     ask liveness, and evaluate again
 * it is a difference from a new process               Refused BODY_REQUIRED
 * a newer table is applied (DelayedTables)            go on with only the topics that the state lacks
 * nothing differs, liveness confirms it               Unchanged
 * nothing differs, liveness says the broker is gone   evaluate again, three times; then Unknown
 * something differs, and it precedes the epoch        Refused OVERTAKEN
 * something differs, or it is new                     propose the difference, and return the outcome
 * that is refused as BASE_MOVED                       evaluate again, three times; then propose the full
 *                                                     table without a base
 * </pre>
 *
 * <p>An entry names the state that it was computed from as its {@link Base}, so a concurrent deletion or expiry is
 * either seen or causes a refusal. The state machine checks a table without a base topic by topic.
 *
 * <p>Confined to the controller's thread. The {@link ProposalManager} runs one job of a broker name at a time.
 */
final class RegistrationEvaluator {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrationEvaluator.class);

    /** No broker waits longer for its reply, so by then it may be gone. */
    private static final Duration QUEUE_WAIT_MAX = Registration.REPLY_TIMEOUT;

    private record FormerProcess(BrokerIdentity broker, Epoch epoch, boolean suspected) {}

    private final ProposalManager.Ports ports;
    private final RefusedBrokers refusedBrokers;
    private final ConflictLog conflicts;
    private final DelayedTables delayedTables = new DelayedTables();

    /** When liveness was asked about each process that it has found to have ended. */
    private final Map<FormerProcess, Long> endedProcesses = new HashMap<>();

    /** @param ports its proposer completes each outcome on the controller's thread */
    RegistrationEvaluator(ProposalManager.Ports ports, RefusedBrokers refusedBrokers) {
        this.ports = ports;
        this.refusedBrokers = refusedBrokers;
        this.conflicts = new ConflictLog(ports.clock(), ports.metrics());
    }

    CompletionStage<Outcome> evaluate(RegistrationJob job) {
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            return completedStage(ProposalManager.notLeader(leadership));
        }
        if (ports.clock().nanoTime() - job.enteredNanos() > QUEUE_WAIT_MAX.toNanos()) {
            return shed("earlier registrations");
        }
        RouteView view = ports.views().view();
        if (job.isOrphaned(view)) {
            return refused(Refusal.STALE_EPOCH, "the registration that it updates no longer exists");
        }
        if (job.isSuperseded(view)) {
            return completedStage(new Outcome.Unchanged(view.at().index()));
        }
        if (job.hasStaleBase(view)) {
            return refused(Refusal.BASE_MOVED, "the state has changed since the difference was computed");
        }
        IdClaim claim = RegistrationDifference.claim(view, job.registration());
        Optional<Outcome.Refused> lost =
                claim.refusal(() -> view.configuration().settings().isOn(ClusterSetting.STRICT_BROKER_NAMES));
        if (lost.isPresent()) {
            return refuseUnlessHolderIsDead(job, view, lost.get());
        }
        Optional<Outcome.Refused> late =
                job.repeatsItsId() ? claim.refusalOfRepeat(ports.wallClock().millis()) : Optional.empty();
        if (late.isPresent()) {
            return completedStage(late.get());
        }
        return switch (job.process(view)) {
            case SAME -> write(job, view, BrokerProcess.SAME);
            case NEW ->
                job.isDifference()
                        ? refused(Refusal.BODY_REQUIRED, "a new process must show all its topics")
                        : write(job, view, NewProcessRule.newProcess(view, job.registration()));
            case SUSPECTED -> askWhetherProcessEnded(job, view, true);
            case POSSIBLE -> askWhetherProcessEnded(job, view, false);
        };
    }

    /** A successor that has lost its store has a lower state version. It need not wait for a dead holder's lease. */
    private CompletionStage<Outcome> refuseUnlessHolderIsDead(
            RegistrationJob job, RouteView view, Outcome.Refused refusal) {
        MemberRecord holder = view.member(job.registration().broker().key());
        CompletionStage<Boolean> removal = refusal.reason() == Refusal.NEWER_STATE_VERSION && !job.hasRetriedTooOften()
                ? ports.liveness().removeIfDead(holder.key(), holder.epoch())
                : completedStage(false);
        return removal.thenComposeAsync(
                gone -> {
                    if (gone) {
                        job.countRetry();
                        return evaluate(job);
                    }
                    recordConflict(job, view, refusal);
                    return completedStage(refusal);
                },
                ports.thread());
    }

    /**
     * A former process that is silent takes a second to ask about, and nodes retry faster than that. So the answer also
     * holds for the jobs that were queued when it was asked for.
     */
    private CompletionStage<Outcome> askWhetherProcessEnded(RegistrationJob job, RouteView view, boolean suspected) {
        BrokerIdentity broker = job.registration().broker();
        FormerProcess former = new FormerProcess(
                broker, RegistrationDifference.base(view, broker.key()).epoch(), suspected);
        Long lastAsked = endedProcesses.get(former);
        if (lastAsked != null && job.enteredNanos() - lastAsked <= 0) {
            job.setProcessEnded(true);
            return evaluate(job);
        }
        long now = ports.clock().nanoTime();
        return ports.liveness()
                .hasProcessEnded(broker, suspected)
                .thenComposeAsync(
                        ended -> {
                            if (ended.isEmpty()) {
                                return completedStage(ProposalManager.notLeader(
                                        ports.leadership().current()));
                            }
                            if (ended.get()) {
                                endedProcesses.values().removeIf(asked -> now - asked > QUEUE_WAIT_MAX.toNanos());
                                endedProcesses.put(former, now);
                            }
                            job.setProcessEnded(ended.get());
                            return evaluate(job);
                        },
                        ports.thread());
    }

    /** Proposes what the registration changes, or confirms it if that is nothing. */
    private CompletionStage<Outcome> write(RegistrationJob job, RouteView view, BrokerProcess process) {
        boolean delayed = !process.isNew() && delayedTables.isDelayed(view, job);
        LogIndex endedDeletions = delayed ? LogIndex.NONE : job.endedDeletions(view, process);
        if (job.hasRetriedTooOften()) {
            // Without a base, a part of the table would become the whole if the broker were removed meanwhile.
            return job.isUpdate() || job.isDifference() || delayed
                    ? shed("changes of one broker")
                    : propose(job, view, command(job, job.withoutLaterDeletions(view), null, process, endedDeletions));
        }
        Registration registration = delayed ? DelayedTables.additions(view, job.registration()) : job.registration();
        RegistrationDifference difference =
                RegistrationDifference.between(view, registration, endedDeletions, job.enteredAt());

        return difference.isEmpty() && !process.isNew()
                ? confirm(job, view)
                : propose(
                        job,
                        view,
                        command(job, difference.of(registration), difference.base(), process, endedDeletions));
    }

    /** Nothing differs from the view, but an expiry or fence may be about to remove the broker. */
    private CompletionStage<Outcome> confirm(RegistrationJob job, RouteView view) {
        MemberRecord member = view.member(job.registration().broker().key());
        return ports.liveness()
                .confirm(member.key(), member.epoch())
                .thenComposeAsync(
                        confirmation -> {
                            if (!(confirmation instanceof Outcome.Refused)) {
                                return completedStage(
                                        confirmation.isSuccess()
                                                ? new Outcome.Unchanged(
                                                        view.at().index())
                                                : confirmation);
                            }
                            job.countRetry();
                            return job.hasRetriedTooOften()
                                    ? completedStage(new Outcome.Unknown(
                                            "the broker was removed, but this node has not applied that yet"))
                                    : evaluate(job);
                        },
                        ports.thread());
    }

    private RegisterBroker command(
            RegistrationJob job, Registration written, Base base, BrokerProcess process, LogIndex endedDeletions) {
        return new RegisterBroker(
                written, base, true, ports.wallClock().millis(), process, endedDeletions, job.sentAfter());
    }

    private CompletionStage<Outcome> propose(RegistrationJob job, RouteView view, RegisterBroker command) {
        BrokerIdentity broker = job.registration().broker();
        if (job.mayBeOvertaken(view, command.process())) {
            return refused(Refusal.OVERTAKEN, broker.key() + " at " + broker.address());
        }
        recordHeartbeat(job); // also before the write: a pending eviction would enter the log right behind it
        Origin origin = new Origin(command.leaderTimeMillis(), job.arrival().requesterFor(broker), "");
        return ports.proposer().propose(command, origin).thenCompose(outcome -> {
            recordConflict(job, view, outcome);
            if (outcome instanceof Outcome.Applied) {
                recordHeartbeat(job);
                if (command.process().isNew()) {
                    logNewProcess(broker, view.group(broker.name()));
                }
            } else if (outcome instanceof Outcome.Refused refused) {
                if (refused.reason() == Refusal.TABLE_FULL) {
                    refusedBrokers.refused(view, command.registration(), refused.detail());
                } else if (refused.reason() == Refusal.BASE_MOVED) {
                    job.countRetry();
                    return evaluate(job);
                }
            }
            return completedStage(outcome);
        });
    }

    /** Reports a registration that claimed another broker's name in this view. */
    private void recordConflict(RegistrationJob job, RouteView view, Outcome outcome) {
        NameConflict.between(view, job.registration()).ifPresent(conflict -> conflicts.record(conflict, outcome));
    }

    private void recordHeartbeat(RegistrationJob job) {
        MemberRecord member =
                ports.views().view().member(job.registration().broker().key());
        if (member != null && member.identity().equals(job.registration().broker())) {
            ports.liveness().registered(member.key(), member.epoch(), job.enteredNanos());
        }
    }

    private static void logNewProcess(BrokerIdentity broker, GroupView before) {
        LOG.info(
                "event=new-process broker={} address={} wipeEnded={}",
                Printable.field(broker.key()),
                Printable.field(broker.address()),
                broker.id().isMaster() && before.isWiped());
    }

    private static CompletionStage<Outcome> refused(Refusal reason, String detail) {
        return completedStage(new Outcome.Refused(reason, detail));
    }

    private CompletionStage<Outcome> shed(String what) {
        ports.metrics().sheds(OverloadSource.DESK).add();
        return completedStage(new Outcome.Overloaded(what));
    }
}
