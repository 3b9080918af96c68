package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Keeps a replica from being elected that is known to lack messages which its master had confirmed. The other replicas
 * would delete them as its slaves. Stateless.
 */
final class ConfirmedRules {
    private ConfirmedRules() {}

    /** Returns how many confirmed bytes a replica lacks by its last heartbeat, or 0 if it was not heard. */
    static long missingBytes(GroupFacts facts, long id) {
        return facts.contact(id).isPresent()
                ? Math.max(0, requiredOffset(facts, id) - Math.max(0, facts.offset(id)))
                : 0;
    }

    static boolean lacksMessages(GroupFacts facts, long id) {
        return missingBytes(facts, id) > 0;
    }

    static boolean isWiped(GroupFacts facts, long id) {
        return lacksMessages(facts, id) && facts.offset(id) <= 0;
    }

    /** Returns whether this replica's election waits, without a limit, for a member that may have what it lacks. */
    static boolean awaitsLongerLog(GroupFacts facts, long id) {
        boolean isLengthUnknown =
                facts.isStarting(id) && !hasReportedItsOffset(facts, id) && requiredOffset(facts, id) > 0;
        return (lacksMessages(facts, id) || isLengthUnknown)
                && !facts.uncleanAllowed()
                && facts.row().roles().inSync().stream()
                        .anyMatch(member ->
                                member != id && !isWiped(facts, member) && !hasReportedItsOffset(facts, member));
    }

    /**
     * Returns whether a replica takes part in the election, and its present process has shown the length of its log.
     */
    private static boolean hasReportedItsOffset(GroupFacts facts, long id) {
        return facts.isAlive(id)
                && facts.start(id)
                        .map(start -> facts.contact(id).orElseThrow().ageMillis()
                                <= start.sinceMillis() + MasterFailure.START_MILLIS)
                        .orElse(id != facts.master());
    }

    /**
     * Stores the confirmed offset of a master that stays down or unreachable, since the nodes forget heartbeats when
     * they restart, and after ten minutes. Any ordinary failover is over by then, and so is not delayed by this write.
     */
    static Optional<FailoverChange> store(GroupFacts facts) {
        long master = facts.master();
        long downMillis = facts.start(master)
                .map(StartingReplicas.Start::sinceMillis)
                .or(() -> facts.contact(master).map(ReplicaContact::ageMillis))
                .orElse(0L);
        if (!facts.storesConfirmedOffset() || downMillis < 2 * facts.timeoutMillis(master)) {
            return Optional.empty();
        }
        FailoverGroup.Roles roles = facts.row().roles();
        long offset = roles.inSync().stream()
                .mapToLong(id -> requiredOffset(facts, id))
                .max()
                .orElse(0);
        return offset > roles.confirmedOffset()
                ? Optional.of(new FailoverChange(
                        EventKind.REPLICAS_CHANGED,
                        facts.row().with(roles.confirmedUpTo(offset)),
                        "its master is down or unreachable, and a successor needs the messages up to offset " + offset))
                : Optional.empty();
    }

    /** A running slave may trail its master by a heartbeat, but a replica that has restarted gets no such allowance. */
    private static long requiredOffset(GroupFacts facts, long id) {
        return confirmedOffset(facts, facts.isStarting(id) ? ConfirmedOffset::latestOffset : ConfirmedOffset::offset);
    }

    /**
     * The slaves' heartbeats count too, since a master that was cut off has replicated to them unheard. Those of a
     * running slave count only if nothing is known of the master, because it may just have dropped a part of a message.
     */
    private static long confirmedOffset(GroupFacts facts, ToLongFunction<ConfirmedOffset> which) {
        long stored = facts.row().roles().confirmedOffset();
        boolean knowsMaster =
                stored > 0 || confirmedBy(facts, facts.master()).findAny().isPresent();
        return facts.row().roles().inSync().stream()
                .filter(member -> member == facts.master() || !knowsMaster || !facts.isRunning(member))
                .flatMap(member -> confirmedBy(facts, member))
                .mapToLong(which)
                .reduce(stored, Math::max);
    }

    private static Stream<ConfirmedOffset> confirmedBy(GroupFacts facts, long id) {
        return facts.contact(id).stream()
                .map(ReplicaContact::confirmed)
                .filter(confirmed -> confirmed.latestOffset() > 0
                        && confirmed.masterEpoch() == facts.row().roles().masterEpoch());
    }
}
