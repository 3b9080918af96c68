package io.github.raftns.e2e.applications;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Decides whether a cell has failed. A side with raftns is compared with stock without an agent, and also with stock
 * with the same agent, so a fault of the agent does not excuse itself.
 */
final class Judgement {
    private static final long LATER_MAX_MILLIS = 10_000;
    private static final int FAILED_SENDS_WITH_AGENT_MAX = 5;

    enum Kind {
        NO_TRAFFIC,
        LOST_MESSAGES,
        OLD_COPIES,
        HEALTHY_BROKER_READ_LATE,
        AFFECTED_BROKER_READ_LATE,
        SENDS_RECOVER_LATE,
        FAILED_SENDS
    }

    /** @param figure a count, or by how many milliseconds the side was later than stock */
    record Failure(Cell cell, Side side, Kind kind, long figure) {
        @Override
        public String toString() {
            return "%s on %s: %s (%s)"
                    .formatted(cell, side, kind.name().toLowerCase(Locale.ROOT).replace('_', ' '), figure);
        }
    }

    private Judgement() {}

    static List<Failure> failures(Event event, Cell cell, Map<Side, Outcome> outcomes) {
        List<Failure> failures = new ArrayList<>();
        outcomes.forEach((side, outcome) -> {
            Map<Kind, Long> found = new EnumMap<>(Kind.class);
            if (!outcome.hadTraffic()) {
                found.put(Kind.NO_TRAFFIC, (long) outcome.acknowledged() - outcome.lost());
            }
            if (side.server() == Side.Server.RAFTNS) {
                compare(cell, outcome, outcomes.get(Side.STOCK), found);
                compare(cell, outcome, outcomes.get(new Side(Side.Server.STOCK, side.agent())), found);
                if (boundsFailedSends(event, cell, side.agent())
                        && outcome.failedSends() > FAILED_SENDS_WITH_AGENT_MAX) {
                    found.put(Kind.FAILED_SENDS, (long) outcome.failedSends());
                }
            }
            found.forEach((kind, figure) -> failures.add(new Failure(cell, side, kind, figure)));
        });
        return failures;
    }

    /** Returns whether the limit on failed sends applies. It is meant for ten sends a second. */
    static boolean boundsFailedSends(Event event, Cell cell, Side.Agent agent) {
        return event.isPause() && cell.workload() == Workload.FREE && agent != Side.Agent.NONE;
    }

    /** Where stock has the fault too, the counts differ with the phases of the sends, so a quarter more is allowed. */
    private static boolean exceeds(int count, int underStock) {
        return count > Math.ceil(1.25 * underStock);
    }

    private static void compare(Cell cell, Outcome raftns, Outcome stock, Map<Kind, Long> found) {
        if (exceeds(raftns.lost(), stock.lost())) {
            found.put(Kind.LOST_MESSAGES, (long) raftns.lost());
        }
        if (cell.workload().hasOrderedTopic() && exceeds(raftns.oldCopies(), stock.oldCopies())) {
            found.put(Kind.OLD_COPIES, (long) raftns.oldCopies());
        }
        Map<Kind, Long> later = Map.of(
                Kind.HEALTHY_BROKER_READ_LATE, raftns.healthyDelayMillis() - stock.healthyDelayMillis(),
                Kind.AFFECTED_BROKER_READ_LATE, raftns.affectedDelayMillis() - stock.affectedDelayMillis(),
                Kind.SENDS_RECOVER_LATE, raftns.recoveryMillis() - stock.recoveryMillis());
        later.forEach((kind, millis) -> {
            if (millis > LATER_MAX_MILLIS) {
                found.merge(kind, millis, Math::max);
            }
        });
    }
}
