package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.pairs.Finding.Circumstance;
import io.github.raftns.namesrv.simulation.pairs.Finding.Kind;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Lists the findings that do not fail the test. Each says why, and what stock RocketMQ does. Where stock does better,
 * docs/limitations.md says so too.
 */
enum KnownException {
    /**
     * A slave that fails around its election, or is shutting down then, is the whole SyncStateSet. So the group waits
     * for it, since no controller knows whether it has acknowledged a message. Stock does the same in a run with real
     * brokers, and by its source also elects a slave that has been silent for up to 10 s.
     */
    WINNER_FAILS(Kind.NO_MASTER, (played, finding) -> finding.has(Circumstance.WINNER_IS_DOWN)),

    /**
     * If that winner comes back empty, only an operator may elect it, since the former master has the messages. Stock
     * elects it, and lost all of them in a run with real brokers.
     */
    WINNER_LOSES_ITS_LOG(Kind.NO_MASTER, (played, finding) -> finding.has(Circumstance.WINNER_IS_EMPTY)),

    /**
     * Where no probe gets through, only a close shows a death, and a disturbed node cannot trust that or has missed it.
     * The broker then leaves after its time to reconnect or its lease. Stock does better: by its source, it removes a
     * broker at any close, live or not.
     */
    DEATH_BEHIND_FIREWALL(
            Kind.DEAD_BROKER_LISTED,
            (played, finding) -> played.hasFirewall()
                    && played.disturbsServers()
                    && played.gapMillis() <= 50_000
                    && finding.millis() <= 122_000),

    /**
     * Heartbeats that the network delivers after a broker's death make its address look as if a firewall hid it, so it
     * leaves after its time to reconnect. Stock does better: by its source, it removes a broker at any close.
     */
    HEARTBEATS_AFTER_DEATH(
            Kind.DEAD_BROKER_LISTED,
            (played, finding) ->
                    played.has(Event.BROKERS_CUT_OFF) && played.gapMillis() <= 50_000 && finding.millis() <= 45_000),

    /**
     * A master that dies before it has reconnected to restarted nodes closes nothing. Unless its port refuses, it looks
     * hung, and stays readable until its time to reconnect has passed. Stock does better: by its source, it forgets all
     * brokers when it restarts, live or not.
     */
    DEATH_BEFORE_RECONNECTING(
            Kind.DEAD_BROKER_LISTED,
            (played, finding) -> finding.has(Circumstance.ENDED_WITHOUT_CONNECTION)
                    && finding.has(Circumstance.FENCED)
                    && finding.millis() <= 72_000),

    /**
     * A killed broker keeps its grace if the leader has not yet probed its address, and waits for a fence that is under
     * way. Stock does better: by its source, it removes a broker at any close.
     */
    KILL_WITHOUT_SHORTCUT(
            Kind.KILLED_BROKER_LEFT_LATE,
            (played, finding) -> finding.has(Circumstance.ENDED_HUNG_OR_NEW) && finding.millis() <= 3_000),

    /**
     * A fence or a removal is committed after its broker is back, and an unfence or the next registration undoes it. If
     * a slow disk has delayed it, stock does better, since its routes need no disk. If the network has delayed a former
     * process's unregistration, stock does the same, by its source.
     */
    LATE_ENTRY(
            Kind.HEARD_BROKER_DROPPED,
            (played, finding) -> (played.has(Event.DISK_SLOW) || played.has(Event.BROKERS_CUT_OFF))
                    && finding.has(Circumstance.RETURNED));

    private final Kind kind;
    private final BiPredicate<Case, Finding> condition;

    KnownException(Kind kind, BiPredicate<Case, Finding> condition) {
        this.kind = kind;
        this.condition = condition;
    }

    static Optional<KnownException> of(Case played, Finding finding) {
        return Stream.of(values())
                .filter(known -> known.kind == finding.kind() && known.condition.test(played, finding))
                .findFirst();
    }
}
