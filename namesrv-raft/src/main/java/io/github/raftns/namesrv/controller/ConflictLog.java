package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.metrics.ConflictResult;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells people of {@link NameConflict}s, on the leader: each is counted once and warned of when it begins, and warned
 * of again every {@link #REMINDER} while it lasts. Two brokers that take an id from each other at each of their
 * heartbeats are one conflict with one end: when neither was seen at it for that long. However many claimants there
 * are, no more than {@link #LINES_A_MINUTE} are warned of; the others are counted and left out, and the next line says
 * how many.
 *
 * <p>Kept in memory, by the leader alone: a new leader warns anew. Any thread.
 */
final class ConflictLog {
    /** Ten times as long as the longest interval between two registrations of a broker, 60 s. */
    static final Duration REMINDER = Duration.ofMinutes(10);

    /** Conflicts remembered; beyond it the one not seen for longest is forgotten, and would be told as a new one. */
    static final int REMEMBERED_MAX = 1_000;

    /** Lines a minute, of all conflicts together. */
    static final int LINES_A_MINUTE = 60;

    private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(ConflictLog.class);

    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final Map<Parties, Told> remembered = new LinkedHashMap<>(16, 0.75f, true); // guarded by this
    private long minuteNanos; // its begin; guarded by this
    private int linesOfMinute; // guarded by this
    private long leftOut; // since the last line; guarded by this

    ConflictLog(MonotonicClock clock, NodeMetrics metrics) {
        this.clock = clock;
        this.metrics = metrics;
        this.minuteNanos = clock.nanoTime();
    }

    /** A claim has been decided; one that was not is passed over. */
    void record(NameConflict conflict, Outcome outcome) {
        Optional<ConflictResult> result = conflict.result(outcome);
        if (result.isEmpty()) {
            return;
        }
        Told told = tell(Parties.of(conflict, result.get()));
        if (told.isNew()) {
            metrics.brokerConflict(result.get());
        }
        if (told.isDue()) {
            takeLine().ifPresent(left -> warn(conflict, result.get(), told, left));
        }
    }

    private static void warn(NameConflict conflict, ConflictResult result, Told told, long leftOut) {
        BrokerIdentity claimant = conflict.claimant();
        BrokerIdentity holder = conflict.holder();
        LOG.warn(
                "event=broker-name-conflict result={} claimant={} claimantCluster={} claimantAddress={}"
                        + " holder={} holderCluster={} holderAddress={} seen={} leftOut={}",
                result,
                claimant.key(),
                claimant.cluster(),
                claimant.address(),
                holder.key(),
                holder.cluster(),
                holder.address(),
                told.seen(),
                leftOut);
    }

    /** How many lines were left out before this one; empty when this is left out too. */
    private synchronized OptionalLong takeLine() {
        long now = clock.nanoTime();
        if (now - minuteNanos >= MINUTE_NANOS) {
            minuteNanos = now;
            linesOfMinute = 0;
        }
        if (linesOfMinute == LINES_A_MINUTE) {
            leftOut++;
            return OptionalLong.empty();
        }
        linesOfMinute++;
        long left = leftOut;
        leftOut = 0;
        return OptionalLong.of(left);
    }

    private synchronized Told tell(Parties parties) {
        long now = clock.nanoTime();
        Told before = remembered.get(parties);
        Told after = before == null || now - before.lastNanos() >= REMINDER.toNanos()
                ? Told.first(now)
                : before.seenAgain(now);
        remembered.put(parties, after);
        if (remembered.size() > REMEMBERED_MAX) {
            remembered.remove(remembered.keySet().iterator().next());
        }
        return after;
    }

    /** Who claims against whom, whichever of them holds it at the moment. */
    private record Parties(BrokerIdentity one, BrokerIdentity other, ConflictResult result) {
        static Parties of(NameConflict conflict, ConflictResult result) {
            boolean inOrder =
                    conflict.claimant().toString().compareTo(conflict.holder().toString()) <= 0;
            return inOrder
                    ? new Parties(conflict.claimant(), conflict.holder(), result)
                    : new Parties(conflict.holder(), conflict.claimant(), result);
        }
    }

    /**
     * @param warnedNanos when it was warned of last
     * @param lastNanos when it was seen last
     * @param seen how often, since it began
     * @param isDue whether it is to be warned of now
     */
    private record Told(long warnedNanos, long lastNanos, long seen, boolean isDue) {
        static Told first(long now) {
            return new Told(now, now, 1, true);
        }

        Told seenAgain(long now) {
            boolean due = now - warnedNanos >= REMINDER.toNanos();
            return new Told(due ? now : warnedNanos, now, seen + 1, due);
        }

        boolean isNew() {
            return seen == 1;
        }
    }
}
