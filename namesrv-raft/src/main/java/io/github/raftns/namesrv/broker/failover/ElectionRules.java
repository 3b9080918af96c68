package io.github.raftns.namesrv.broker.failover;

import static io.github.raftns.namesrv.broker.failover.RequestResult.changed;
import static io.github.raftns.namesrv.broker.failover.RequestResult.refused;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FailoverGroup.Roles;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides when a group that is not held gets a new master, and which. Stateless.
 *
 * <p>A possible successor that no node has heard is awaited for the longest timeout of its group.
 */
final class ElectionRules {
    /** The newest epoch wins, and then the longest commit log. */
    private static final Comparator<FailoverHeartbeat> BEST_LOG_FIRST = Comparator.comparingInt(
                    FailoverHeartbeat::getEpoch)
            .thenComparingLong(FailoverHeartbeat::getMaxOffset)
            .reversed();

    /**
     * A broker that was refused a role asks again 5 s after the reply, which takes 0.3 s. A longer allowance would
     * delay a slave's election by two such intervals when a restarted master hangs.
     */
    private static final long ASKS_AGAIN_WITHIN_MILLIS = 5_600;

    private static final long NOBODY = -1;

    private ElectionRules() {}

    /**
     * Returns the election that is due without a request. A starting replica is elected only in the reply to its own
     * request, since it could not tell a notice for this process from one for its former process.
     */
    static Optional<FailoverChange> due(GroupFacts facts, MasterFailure.Probe probe) {
        return facts.row().isHeld() || facts.row().roles().inSync().isEmpty()
                ? Optional.empty()
                : election(facts, probe, NOBODY).filter(change -> !facts.isStarting(winner(change)));
    }

    /** Decides the request of a broker that has started and has no role. */
    static RequestResult askedBy(GroupFacts facts, long id) {
        FailoverGroup row = facts.row();
        if (!row.replicas().containsKey(id)) {
            return refused(ControllerCode.ELECT_MASTER_FAILED, RequestRules.noSuchId(row, id));
        }
        if (row.roles().inSync().isEmpty()) {
            return changed(facts, elect(facts, id, "this replica was the first to request an election"));
        }
        if (id != facts.master() && facts.isRunning(facts.master())) {
            return masterStays(facts);
        }
        if (!isEligible(facts, id)) {
            return notInSync(facts, id);
        }
        return election(facts, MasterFailure.Probe.NOT_PROBED, id)
                .filter(change -> winner(change) == id || !facts.isStarting(winner(change)))
                .map(change -> changed(facts, change))
                .orElseGet(() -> refused(
                        ControllerCode.ELECT_MASTER_FAILED,
                        "a replica of " + row.name() + " that may have more messages is awaited; try again"));
    }

    /**
     * Returns the election after a failure of the master, once no replica in the SyncStateSet is awaited. Without a
     * successor there is none, so a master that only paused just goes on.
     */
    private static Optional<FailoverChange> election(GroupFacts facts, MasterFailure.Probe probe, long asking) {
        List<Long> candidates = candidates(facts);
        long witnessMillis =
                candidates.stream().mapToLong(facts::presentMillis).max().orElse(0);
        return candidates.stream()
                .min(bestFirst(facts, asking))
                .flatMap(best -> MasterFailure.of(facts, probe, best, witnessMillis)
                        .filter(failure -> facts.row().roles().inSync().stream()
                                .filter(id -> (id != facts.master() || failure.restarted())
                                        && !candidates.equals(List.of(id)))
                                .noneMatch(id -> isAwaited(facts, id, failure, witnessMillis)))
                        .filter(failure -> canTakeOver(facts, best) || hasShownItsLog(facts, best, failure))
                        .filter(failure -> !ConfirmedRules.awaitsLongerLog(facts, best))
                        .map(failure -> elect(facts, best, failure.reason())));
    }

    /**
     * Between equal logs the former master wins while it asks for a role, as under stock. A slave copies consumer
     * offsets and topics only every 12 s, and as a master it would pass that older state on.
     *
     * <p>Otherwise the lowest priority wins, and then the replica that asks, since it would ask again only after 5 s.
     * Next comes one that is in service, because a winner that hangs or shuts down leaves the group without a master.
     */
    private static Comparator<Long> bestFirst(GroupFacts facts, long asking) {
        return Comparator.<Long, FailoverHeartbeat>comparing(id -> lastHeartbeat(facts, id), BEST_LOG_FIRST)
                .thenComparing(id -> !isFormerMasterAsking(facts, id))
                .thenComparingInt(id -> lastHeartbeat(facts, id).getPriority())
                .thenComparing(id -> id != asking)
                .thenComparing(id -> !facts.isInService(id))
                .thenComparing(Comparator.naturalOrder());
    }

    private static boolean isFormerMasterAsking(GroupFacts facts, long id) {
        return id == facts.master()
                && facts.start(id)
                        .filter(start -> start.ageMillis() < ASKS_AGAIN_WITHIN_MILLIS)
                        .isPresent();
    }

    /** A restarted master may have lost messages, so it has to compete with the other replicas. */
    private static List<Long> candidates(GroupFacts facts) {
        Predicate<Long> mayFollow = id -> id != facts.master() || facts.isStarting(id);
        List<Long> replicas = facts.row().roles().inSync().stream()
                .filter(mayFollow.and(facts::isPresent))
                .filter(id -> !ConfirmedRules.isWiped(facts, id))
                .toList();
        return replicas.isEmpty() && facts.uncleanAllowed()
                ? facts.row().replicas().keySet().stream()
                        .filter(mayFollow.and(id -> canTakeOver(facts, id)))
                        .toList()
                : replicas;
    }

    private static boolean isAwaited(GroupFacts facts, long id, MasterFailure failure, long witnessMillis) {
        return !hasShownItsLog(facts, id, failure)
                && !MasterFailure.hasTimedOut(facts, id, facts.timeoutMillis(id), witnessMillis);
    }

    /**
     * Returns whether the length of the replica's log is known. Until it sends a heartbeat after the master's failure,
     * a replica may have more messages than its last heartbeat says.
     */
    private static boolean hasShownItsLog(GroupFacts facts, long id, MasterFailure failure) {
        long unchangedMillis =
                facts.start(id).map(StartingReplicas.Start::sinceMillis).orElse(failure.ageMillis());
        return facts.isPresent(id)
                && facts.contact(id)
                        .filter(contact -> !contact.isDisconnected() && contact.ageMillis() <= unchangedMillis)
                        .isPresent();
    }

    /**
     * Returns whether the replica is starting or was heard just now. A replica that has just stopped must not be
     * elected: it would be the whole SyncStateSet, and the group would have to wait for it.
     */
    private static boolean canTakeOver(GroupFacts facts, long id) {
        return facts.isStarting(id)
                || (facts.isAlive(id) && facts.contact(id).orElseThrow().isCurrent());
    }

    /** A replica that has sent only requests ranks last. */
    private static FailoverHeartbeat lastHeartbeat(GroupFacts facts, long id) {
        return facts.contact(id)
                .filter(contact -> !contact.isDisconnected())
                .map(ReplicaContact::heartbeat)
                .orElseGet(() -> FailoverHeartbeat.newBuilder()
                        .setEpoch(Integer.MIN_VALUE)
                        .build());
    }

    private static long winner(FailoverChange election) {
        return election.next().roles().master();
    }

    static RequestResult designate(GroupFacts facts, long id) {
        FailoverGroup row = facts.row();
        if (!row.replicas().containsKey(id)) {
            return refused(ControllerCode.ELECT_MASTER_FAILED, RequestRules.noSuchId(row, id));
        }
        if (!facts.isPresent(id)) {
            return refused(
                    ControllerCode.ELECT_MASTER_FAILED,
                    "replica " + id + " of " + row.name() + " sends no heartbeats; start it first");
        }
        if (id == row.roles().master() && !(facts.isStarting(id) && ConfirmedRules.lacksMessages(facts, id))) {
            return masterStays(facts); // a new epoch for a running master would break its replication
        }
        return isEligible(facts, id) ? changed(facts, elect(facts, id, "an operator chose it")) : notInSync(facts, id);
    }

    private static boolean isEligible(GroupFacts facts, long id) {
        Set<Long> inSync = facts.row().roles().inSync();
        return facts.uncleanAllowed() || inSync.isEmpty() || inSync.contains(id);
    }

    private static RequestResult notInSync(GroupFacts facts, long id) {
        FailoverGroup row = facts.row();
        Set<Long> inSync = row.roles().inSync();
        String advice;
        if (facts.isRunning(facts.master())) {
            advice = "wait until it is in sync";
        } else if (inSync.stream().anyMatch(facts::isPresent)) {
            advice = "wait until a replica that is in sync has been elected";
        } else {
            advice = "start replica " + inSync.stream().map(String::valueOf).collect(Collectors.joining(" or "));
        }
        return refused(
                ControllerCode.ELECT_MASTER_FAILED,
                "replica " + id + " of " + row.name() + " is not in sync and may lack messages; " + advice
                        + ", or accept the loss with enableElectUncleanMaster=true");
    }

    private static RequestResult masterStays(GroupFacts facts) {
        return RequestResult.unchanged(facts)
                .withCode(
                        ControllerCode.MASTER_STILL_EXIST,
                        "replica " + facts.row().roles().master() + " is the master of "
                                + facts.row().name() + " already");
    }

    /** Brokers ignore an epoch that is not above their own, so the new one is above all that they show. */
    static FailoverChange elect(GroupFacts facts, long winner, String why) {
        FailoverGroup row = facts.row();
        Roles roles = row.roles();
        boolean unclean = !roles.inSync().isEmpty() && !roles.inSync().contains(winner);
        int epoch = Math.max(roles.masterEpoch(), facts.epochShown()) + 1;
        return new FailoverChange(
                EventKind.MASTER_ELECTED,
                row.with(Roles.alone(winner, epoch, roles.inSyncEpoch() + 1))
                        .with(new FailoverGroup.Status(
                                false,
                                row.status().adopted(),
                                why
                                        + (unclean ? "; it was not in sync" : "")
                                        + (ConfirmedRules.lacksMessages(facts, winner)
                                                ? "; it lacked confirmed messages, which may be lost"
                                                : ""),
                                facts.nowMillis())));
    }
}
