package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.metrics.ConflictResult;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.state.inspect.ConflictingBrokers;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts {@link NameConflict}s on the leader. A conflict is counted and logged when it begins, and logged
 * again every {@link #REMINDER} while it lasts. Two brokers that take an id from each other at every heartbeat are one
 * conflict, which ends when it has not been seen for that long. At most {@link #LINES_A_MINUTE} warnings are logged a
 * minute. The others are counted and left out, and the next line says how many.
 *
 * <p>The state is kept in the leader's memory only, so a new leader warns again. Thread-safe.
 */
final class ConflictLog {
    /** This is ten times the longest interval between two registrations of a broker, which is 60 s. */
    static final Duration REMINDER = Duration.ofMinutes(10);

    /** Beyond this many conflicts the least recently seen is forgotten, and would be reported as new. */
    static final int REMEMBERED_MAX = 1_000;

    /** The limit on warnings applies to all conflicts together. */
    static final int LINES_A_MINUTE = 60;

    private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(ConflictLog.class);

    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final Map<Parties, Occurrences> remembered = new LinkedHashMap<>(16, 0.75f, true);
    private long minuteNanos; // start of the current minute
    private int linesOfMinute;
    private long leftOut; // since the last line

    ConflictLog(MonotonicClock clock, NodeMetrics metrics) {
        this.clock = clock;
        this.metrics = metrics;
        this.minuteNanos = clock.nanoTime();
    }

    /** Records the outcome of a conflicting registration. An outcome that decides nothing is ignored. */
    synchronized void record(NameConflict conflict, Outcome outcome) {
        Optional<ConflictResult> result = conflict.result(outcome);
        if (result.isEmpty()) {
            return;
        }
        Occurrences occurrences = countOccurrence(Parties.of(conflict, result.get()));
        if (occurrences.isNew()) {
            metrics.brokerConflict(result.get());
        }
        if (occurrences.isDue()) {
            acquireLine().ifPresent(left -> warn(conflict, result.get(), occurrences, left));
        }
    }

    /**
     * Returns the pairs of brokers that have recently claimed one id. A pair is left out if both are now replicas of
     * the broker group, as a former master and its successor are.
     */
    synchronized List<ConflictingBrokers> nameConflicts(RouteView view) {
        long now = clock.nanoTime();
        return remembered.entrySet().stream()
                .filter(entry -> now - entry.getValue().lastNanos() <= ConflictingBrokers.CURRENT_FOR.toNanos())
                .map(entry -> entry.getKey().brokers())
                .filter(pair -> pair.one().key().equals(pair.other().key()))
                .filter(pair -> !Stream.of(pair.one(), pair.other())
                        .allMatch(broker -> view.hasBrokerAt(broker.name(), broker.address())))
                .distinct()
                .sorted(Comparator.comparing(pair -> pair.one().name()))
                .toList();
    }

    private static void warn(NameConflict conflict, ConflictResult result, Occurrences occurrences, long leftOut) {
        BrokerIdentity claimant = conflict.claimant();
        BrokerIdentity holder = conflict.holder();
        LOG.warn(
                "event=broker-name-conflict result={} claimant={} claimantCluster={} claimantAddress={}"
                        + " holder={} holderCluster={} holderAddress={} seen={} leftOut={}",
                result,
                Printable.field(claimant.key()),
                Printable.field(claimant.cluster()),
                Printable.field(claimant.address()),
                Printable.field(holder.key()),
                Printable.field(holder.cluster()),
                Printable.field(holder.address()),
                occurrences.seen(),
                leftOut);
    }

    /** Returns how many lines were left out before this one, or empty if this one must be left out too. */
    private OptionalLong acquireLine() {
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

    private Occurrences countOccurrence(Parties parties) {
        long now = clock.nanoTime();
        Occurrences before = remembered.get(parties);
        Occurrences after = before == null || now - before.lastNanos() >= REMINDER.toNanos()
                ? Occurrences.first(now)
                : before.seenAgain(now);
        remembered.put(parties, after);
        if (remembered.size() > REMEMBERED_MAX) {
            remembered.remove(remembered.keySet().iterator().next());
        }
        return after;
    }

    /** The two brokers of a conflict, whichever of them holds the name at the moment. */
    private record Parties(ConflictingBrokers brokers, ConflictResult result) {
        static Parties of(NameConflict conflict, ConflictResult result) {
            boolean inOrder =
                    conflict.claimant().toString().compareTo(conflict.holder().toString()) <= 0;
            return inOrder
                    ? new Parties(new ConflictingBrokers(conflict.claimant(), conflict.holder()), result)
                    : new Parties(new ConflictingBrokers(conflict.holder(), conflict.claimant()), result);
        }
    }

    /**
     * @param warnedNanos when the conflict was last logged
     * @param lastNanos when it was last seen
     * @param seen how often it was seen since it began
     * @param isDue whether it must be logged now
     */
    private record Occurrences(long warnedNanos, long lastNanos, long seen, boolean isDue) {
        static Occurrences first(long now) {
            return new Occurrences(now, now, 1, true);
        }

        Occurrences seenAgain(long now) {
            boolean due = now - warnedNanos >= REMINDER.toNanos();
            return new Occurrences(due ? now : warnedNanos, now, seen + 1, due);
        }

        boolean isNew() {
            return seen == 1;
        }
    }
}
