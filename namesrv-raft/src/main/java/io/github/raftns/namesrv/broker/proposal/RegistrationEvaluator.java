package io.github.raftns.namesrv.broker.proposal;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.github.raftns.namesrv.broker.liveness.RestartCheck;
import io.github.raftns.namesrv.broker.proposal.RegistrationFacts.FormerProcess;
import io.github.raftns.namesrv.broker.proposal.RegistrationFacts.ReceivedRegistration;
import io.github.raftns.namesrv.metrics.OverloadSource;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.model.Printable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a registration to its outcome on the leader. It gathers the {@link RegistrationFacts}, lets the
 * {@link RegistrationRules} decide, and carries the decision out. That yields either the outcome, or a new fact with
 * which the rules decide again.
 *
 * <p>Confined to the proposal thread. The {@link ProposalManager} runs one request of a broker name at a time.
 */
final class RegistrationEvaluator {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrationEvaluator.class);

    /** Holds the result of carrying out a decision: the final outcome, or the facts with which to decide again. */
    private sealed interface Result {}

    private record Done(Outcome outcome) implements Result {}

    private record DecideAgain(int retries, FormerProcess formerProcess) implements Result {}

    private record ProcessQuery(BrokerIdentity broker, Epoch epoch, RestartCheck check) {}

    private record OlderTable(DataVersion stored, DataVersion reported, long sinceNanos) {}

    private record Repeat(BrokerIdentity broker, Epoch ofHolder) {}

    private final ProposalManager.Ports ports;
    private final RefusedBrokers refusedBrokers;
    private final ConflictLog conflicts;

    /** For each process that liveness has found to have ended, holds the time at which liveness was asked. */
    private final Map<ProcessQuery, Long> endedProcesses = new HashMap<>();

    /** The last table of each master that was older than the stored one. */
    private final Map<BrokerKey, OlderTable> olderTables = new HashMap<>();

    /** Holds when a broker's repeated claim of another's id was first refused. A new leader refuses it once more. */
    private final Map<Repeat, Long> refusedRepeats = new HashMap<>();

    /** Holds since when a master has not answered the probes for a broker that claims its id. */
    private final Map<Repeat, Long> silentMasters = new HashMap<>();

    /** @param ports its proposer completes each outcome on the proposal thread */
    RegistrationEvaluator(ProposalManager.Ports ports, RefusedBrokers refusedBrokers, ConflictLog conflicts) {
        this.ports = ports;
        this.refusedBrokers = refusedBrokers;
        this.conflicts = conflicts;
    }

    CompletionStage<Outcome> evaluate(ReceivedRegistration request) {
        return evaluate(request, 0, FormerProcess.NOT_ASKED);
    }

    private CompletionStage<Outcome> evaluate(ReceivedRegistration request, int retries, FormerProcess formerProcess) {
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            return completedStage(ProposalManager.notLeader(leadership));
        }
        RouteView view = ports.views().view();
        Duration waited = Duration.ofNanos(ports.clock().nanoTime() - request.enteredNanos());
        RegistrationFacts facts = new RegistrationFacts(
                request,
                view,
                ports.wallClock().millis(),
                waited,
                retries,
                formerProcess,
                olderFor(request, view),
                repeatedFor(request, view));
        return carryOut(RegistrationRules.decide(facts), facts)
                .thenCompose(result -> result instanceof DecideAgain again
                        ? evaluate(request, again.retries(), again.formerProcess())
                        : completedStage(((Done) result).outcome()));
    }

    /** Carries out a decision. The returned stage completes on the proposal thread. */
    private CompletionStage<Result> carryOut(RegistrationRules.Decision decision, RegistrationFacts facts) {
        return switch (decision) {
            case RegistrationRules.Propose propose -> propose(facts, propose.command());
            case RegistrationRules.Confirm _ -> confirm(facts);
            case RegistrationRules.AskAboutFormerProcess ask -> askAboutFormerProcess(facts, ask.check());
            case RegistrationRules.RefuseClaim claim -> refuse(facts, claim);
            case RegistrationRules.RefuseIfMasterAnswers second -> refuseIfMasterAnswers(facts, second);
            case RegistrationRules.EndMasterOrder _ -> endMasterOrder(facts);
            case RegistrationRules.RefuseRepeat repeat -> {
                rememberRepeat(facts);
                yield completedStage(new Done(repeat.refusal()));
            }
            case RegistrationRules.Shed shed -> {
                ports.metrics().sheds(OverloadSource.DESK).add();
                yield completedStage(new Done(new Outcome.Overloaded(shed.busyWith())));
            }
            case RegistrationRules.Reply reply -> completedStage(new Done(reply.outcome()));
        };
    }

    private CompletionStage<Result> propose(RegistrationFacts facts, RegisterBroker command) {
        if (!command.process().isNew()) {
            rememberIfOlder(facts);
        }
        recordHeartbeat(facts); // before the write too, or a pending eviction could follow the entry in the log
        return write(facts, command, "").thenApply(outcome -> {
            recordConflict(facts, outcome);
            if (outcome instanceof Outcome.Applied) {
                recordHeartbeat(facts);
                if (command.process().isNew()) {
                    logNewProcess(facts.broker(), facts.group());
                }
            } else if (outcome instanceof Outcome.Refused refused) {
                if (refused.reason() == Refusal.TABLE_FULL) {
                    refusedBrokers.refused(facts.view(), command.registration(), refused.detail());
                } else if (refused.reason() == Refusal.BASE_MOVED) {
                    return retry(facts);
                }
            }
            return new Done(outcome);
        });
    }

    private CompletionStage<Result> confirm(RegistrationFacts facts) {
        rememberIfOlder(facts);
        return ports.liveness()
                .confirm(facts.broker().key(), facts.stored().epoch())
                .thenApplyAsync(confirmation -> afterConfirmation(facts, confirmation), ports.thread());
    }

    private static Result afterConfirmation(RegistrationFacts facts, Outcome confirmation) {
        if (confirmation instanceof Outcome.Refused) {
            return facts.retries() < RegistrationRules.RETRIES_MAX
                    ? retry(facts)
                    : new Done(new Outcome.Unknown("the broker was removed, but this node has not applied that yet"));
        }
        LogIndex comparedAt = facts.view().at().index();
        return new Done(confirmation.isSuccess() ? new Outcome.Unchanged(comparedAt) : confirmation);
    }

    /**
     * Asks liveness whether the broker's former process has ended. That takes a second if the process is silent, and
     * nodes retry faster, so the answer "ended" also applies to the requests that were queued when it was asked.
     */
    private CompletionStage<Result> askAboutFormerProcess(RegistrationFacts facts, RestartCheck check) {
        Epoch epoch = facts.stored() == null ? Epoch.NONE : facts.stored().epoch();
        ProcessQuery query = new ProcessQuery(facts.broker(), epoch, check);
        Long lastAsked = endedProcesses.get(query);
        if (lastAsked != null && facts.request().enteredNanos() - lastAsked <= 0) {
            return completedStage(new DecideAgain(facts.retries(), FormerProcess.ENDED));
        }
        long now = ports.clock().nanoTime();
        return ports.liveness()
                .hasProcessEnded(facts.broker(), check)
                .thenApplyAsync(ended -> afterQuery(facts, query, now, ended), ports.thread());
    }

    private Result afterQuery(RegistrationFacts facts, ProcessQuery query, long askedNanos, Optional<Boolean> ended) {
        if (ended.isEmpty()) {
            return new Done(ProposalManager.notLeader(ports.leadership().current()));
        }
        if (!ended.get()) {
            return new DecideAgain(facts.retries(), FormerProcess.MAY_RUN);
        }
        endedProcesses.values().removeIf(earlier -> askedNanos - earlier > RegistrationRules.WAIT_MAX.toNanos());
        endedProcesses.put(query, askedNanos);
        return new DecideAgain(facts.retries(), FormerProcess.ENDED);
    }

    private CompletionStage<Result> refuse(RegistrationFacts facts, RegistrationRules.RefuseClaim claim) {
        ReplicaRecord owner = facts.stored();
        CompletionStage<Boolean> removal = claim.unlessOwnerIsDead()
                ? ports.liveness().removeIfDead(owner.key(), owner.epoch())
                : completedStage(false);
        return removal.thenApplyAsync(
                removed -> {
                    if (removed) {
                        return retry(facts);
                    }
                    recordConflict(facts, claim.refusal());
                    return new Done(claim.refusal());
                },
                ports.thread());
    }

    private CompletionStage<Result> refuseIfMasterAnswers(
            RegistrationFacts facts, RegistrationRules.RefuseIfMasterAnswers second) {
        return ports.liveness()
                .hasProcessEnded(facts.stored().identity(), RestartCheck.ALWAYS)
                .thenComposeAsync(
                        ended -> {
                            if (ended.isEmpty()) {
                                return completedStage(new Done(ProposalManager.notLeader(
                                        ports.leadership().current())));
                            }
                            return isSilentFor(second.silence(), facts, ended.get())
                                    ? completedStage(new DecideAgain(facts.retries(), FormerProcess.ENDED))
                                    : refuseSecondMaster(facts, second);
                        },
                        ports.thread());
    }

    /** Notes the result of a probe, and returns whether the master has now failed its probes for so long. */
    private boolean isSilentFor(Duration silence, RegistrationFacts facts, boolean isSilent) {
        Repeat claim = new Repeat(facts.broker(), facts.stored().epoch());
        if (!isSilent) {
            silentMasters.remove(claim);
            return false;
        }
        forgetFormerHolders(silentMasters, facts.view());
        long nowNanos = facts.request().enteredNanos();
        return nowNanos - silentMasters.computeIfAbsent(claim, first -> nowNanos) >= silence.toNanos();
    }

    /** The claim is refused even if the order cannot be stored. The broker's next registration then tries again. */
    private CompletionStage<Result> refuseSecondMaster(
            RegistrationFacts facts, RegistrationRules.RefuseIfMasterAnswers second) {
        recordConflict(facts, second.refusal());
        Result refused = new Done(second.refusal());
        if (second.order().equals(facts.masterOrder())) {
            return completedStage(refused);
        }
        PutKv put = new PutKv(
                MasterOrder.keyOf(facts.broker().name()), second.order().value());
        return write(facts, put, second.refusal().detail()).thenApply(outcome -> refused);
    }

    private CompletionStage<Result> endMasterOrder(RegistrationFacts facts) {
        BrokerIdentity slave = facts.broker();
        return write(facts, new DeleteKv(MasterOrder.keyOf(slave.name())), slave.address() + " has become a slave")
                .thenApply(outcome -> outcome.isSuccess() ? retry(facts) : new Done(outcome));
    }

    private CompletionStage<Outcome> write(RegistrationFacts facts, Command command, String reason) {
        Origin origin = new Origin(facts.nowMillis(), facts.arrival().requesterFor(facts.broker()), reason);
        return ports.proposer().propose(command, origin);
    }

    private static Result retry(RegistrationFacts facts) {
        return new DecideAgain(facts.retries() + 1, facts.formerProcess());
    }

    /** Returns how long the broker has been sending this older data version, or zero if either version has changed. */
    private Duration olderFor(ReceivedRegistration request, RouteView view) {
        BrokerKey broker = request.registration().broker().key();
        OlderTable last = olderTables.get(broker);
        ReplicaRecord stored = view.replica(broker);
        boolean repeated = last != null
                && stored != null
                && last.stored().equals(stored.dataVersion())
                && last.reported().equals(request.registration().table().version());
        return repeated ? Duration.ofNanos(request.enteredNanos() - last.sinceNanos()) : Duration.ZERO;
    }

    private void rememberIfOlder(RegistrationFacts facts) {
        if (facts.isOlderTable() && facts.olderFor().isZero()) {
            DataVersion stored = facts.stored().dataVersion();
            long since = facts.request().enteredNanos();
            olderTables.keySet().removeIf(broker -> facts.view().replica(broker) == null);
            olderTables.put(facts.broker().key(), new OlderTable(stored, facts.version(), since));
        }
    }

    private Duration repeatedFor(ReceivedRegistration request, RouteView view) {
        return repeatOf(request.registration().broker(), view)
                .map(refusedRepeats::get)
                .map(firstNanos -> Duration.ofNanos(request.enteredNanos() - firstNanos))
                .orElse(Duration.ZERO);
    }

    private void rememberRepeat(RegistrationFacts facts) {
        RouteView view = facts.view();
        forgetFormerHolders(refusedRepeats, view);
        repeatOf(facts.broker(), view)
                .ifPresent(repeat ->
                        refusedRepeats.putIfAbsent(repeat, facts.request().enteredNanos()));
    }

    private static void forgetFormerHolders(Map<Repeat, Long> claims, RouteView view) {
        claims.keySet().removeIf(known -> !repeatOf(known.broker(), view).equals(Optional.of(known)));
    }

    private static Optional<Repeat> repeatOf(BrokerIdentity broker, RouteView view) {
        return Optional.ofNullable(view.replica(broker.key())).map(holder -> new Repeat(broker, holder.epoch()));
    }

    /** Reports a registration that claimed another broker's name. */
    private void recordConflict(RegistrationFacts facts, Outcome outcome) {
        NameConflict.between(facts.view(), facts.registration())
                .ifPresent(conflict -> conflicts.record(conflict, outcome));
    }

    private void recordHeartbeat(RegistrationFacts facts) {
        ReplicaRecord current = ports.views().view().replica(facts.broker().key());
        if (current != null && current.identity().equals(facts.broker())) {
            ports.liveness()
                    .registered(current.key(), current.epoch(), facts.request().enteredNanos());
        }
    }

    private static void logNewProcess(BrokerIdentity broker, GroupView before) {
        LOG.info(
                "event=new-process broker={} address={} wipeEnded={}",
                Printable.field(broker.key()),
                Printable.field(broker.address()),
                broker.id().isMaster() && before.isWiped());
    }
}
