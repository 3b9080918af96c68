package io.github.raftns.e2e.applications;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a cell has failed. No {@link Figure} of a side with raftns may exceed stock's by more than a
 * {@link KnownDifference}. It is compared with stock without an agent, and also with stock with the same agent, so a fault
 * of the agent does not excuse itself.
 *
 * <p>Two figures are not compared. A consumer that is not orderly has no order. And a free producer with the agent sends
 * faster than stock's during a pause, so its failed sends have the limit that the agent promises.
 */
final class Judgement {
    private static final int FAILED_SENDS_WITH_AGENT_MAX = 5;

    /** @param figure empty if the side had too little traffic to show anything */
    record Failure(Cell cell, Side side, Optional<Figure> figure, long value, long limit) {
        @Override
        public String toString() {
            return cell + " on " + side + ": "
                    + figure.map(which -> which + " is " + value + ", and may be " + limit)
                            .orElse("too little traffic");
        }
    }

    private Judgement() {}

    static List<Failure> failures(Part part, Cell cell, Map<Side, Outcome> outcomes) {
        List<Failure> failures = new ArrayList<>();
        outcomes.forEach((side, outcome) -> {
            if (!outcome.hadTraffic()) {
                failures.add(new Failure(cell, side, Optional.empty(), 0, 0));
            }
            if (side.server() == Side.Server.RAFTNS) {
                for (Figure figure : Figure.values()) {
                    long limit = limit(part, cell, side, figure, outcomes);
                    if (figure.of(outcome) > limit) {
                        failures.add(new Failure(cell, side, Optional.of(figure), figure.of(outcome), limit));
                    }
                }
            }
        });
        return failures;
    }

    private static long limit(Part part, Cell cell, Side side, Figure figure, Map<Side, Outcome> outcomes) {
        if (figure == Figure.REORDERED && !cell.workload().consumesInOrder()) {
            return Long.MAX_VALUE;
        }
        if (figure == Figure.FAILED && boundsFailedSends(part.event(), cell, side.agent())) {
            return FAILED_SENDS_WITH_AGENT_MAX;
        }
        return Stream.of(Side.STOCK, new Side(Side.Server.STOCK, side.agent()))
                .mapToLong(stock -> KnownDifference.limit(
                        figure, new KnownDifference.Case(part, cell, side, figure.of(outcomes.get(stock)))))
                .min()
                .orElseThrow();
    }

    /** Returns whether the agent's own limit on failed sends applies. It is meant for ten sends a second. */
    static boolean boundsFailedSends(Event event, Cell cell, Side.Agent agent) {
        return event.isPause() && cell.workload() == Workload.FREE && agent != Side.Agent.NONE;
    }
}
