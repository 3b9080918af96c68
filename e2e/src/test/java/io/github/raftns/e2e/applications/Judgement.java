package io.github.raftns.e2e.applications;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a cell has failed. No {@link Figure} of a side with raftns may exceed stock's by more than a
 * {@link KnownDifference}. It is compared with stock without an agent, and also with stock with the same agent, so a fault
 * of the agent does not excuse itself.
 *
 * <p>Moved keys and copies hold for the agent under either server. Only a topic that is named as unordered has an
 * allowance for keys, and nothing has one for copies. Chance decides how many sends a client retries, but not how often it
 * retries one. So the figure is the most copies of one send, and a burst makes sure that stock's client shows its most.
 * In that burst, no more sends may have copies with the agent than under stock without it.
 *
 * <p>Two figures are not compared. A consumer that is not orderly has no order. And a free producer with the agent sends
 * faster than stock's during a pause, so its failed sends have the limit that the agent promises.
 *
 * <p>A broker checks about a fifth of the transactions twice under either server, and in a long pause twice as many
 * sends succeed with the agent. So the repeats of transactions are compared for each acknowledged message.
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

    static List<Failure> failures(Part part, Map<Cell, Map<Side, Outcome>> run) {
        List<Failure> failures = new ArrayList<>();
        run.forEach((cell, sides) -> sides.forEach((side, outcome) -> {
            if (!outcome.hadTraffic()) {
                failures.add(new Failure(cell, side, Optional.empty(), 0, 0));
            }
            for (Figure figure : Figure.values()) {
                if (isJudged(part, cell, side, figure)) {
                    long limit = limitInRun(part, cell, side, figure, run);
                    if (figure.of(outcome) > limit) {
                        failures.add(new Failure(cell, side, Optional.of(figure), figure.of(outcome), limit));
                    }
                }
            }
        }));
        return failures;
    }

    /** Names the cells of a restart in which stock's producer did not see what its phase was chosen for. */
    static List<String> missedPhases(Map<Cell, Map<Side, Outcome>> run) {
        return run.keySet().stream()
                .filter(cell -> (run.get(cell).get(Side.STOCK).movedKeys() > 0) != (cell.number() == 1))
                .map(cell -> cell + " did not poll in its phase of the restart; is the machine busy?")
                .toList();
    }

    /** A burst and a restart are there to show where messages are stored. {@link Trials} judges the rest of its cells. */
    private static boolean isJudged(Part part, Cell cell, Side side, Figure figure) {
        if (figure == Figure.COPIED_SENDS) {
            return cell.workload() == Workload.BURST && side.agent() != Side.Agent.NONE;
        }
        if (figure.isOfStoredMessages()) {
            return !side.equals(Side.STOCK);
        }
        boolean hasAllFigures = cell.number() == 0 && cell.workload() != Workload.BURST;
        return side.server() == Side.Server.RAFTNS && (hasAllFigures || figure == Figure.LOST);
    }

    private static long limitInRun(Part part, Cell cell, Side side, Figure figure, Map<Cell, Map<Side, Outcome>> run) {
        Map<Side, Outcome> sides = run.get(cell);
        if (figure == Figure.COPIES) {
            Cell burst = cell.workload().sendsByKey() ? cell : new Cell(Workload.BURST, cell.client());
            return Math.max(
                    sides.get(Side.STOCK).copies(),
                    run.getOrDefault(burst, sides).get(Side.STOCK).copies());
        }
        // Stock may drop a broker as it resumes, and a key that moves there for that reason excuses none elsewhere.
        boolean mustKeepKeys = figure == Figure.MOVED_KEYS && part.event() == Event.PAUSE;
        return (figure.isOfStoredMessages() ? Stream.of(Side.STOCK) : controlsOf(side))
                .map(stock -> mustKeepKeys ? 0 : underStock(figure, cell, sides.get(stock), sides.get(side)))
                .map(value -> new KnownDifference.Case(part, cell, side, value))
                .mapToLong(compared -> limit(figure, compared, EnumSet.allOf(KnownDifference.class)))
                .min()
                .orElseThrow();
    }

    /** Returns the sides with which a side of raftns is compared. */
    static Stream<Side> controlsOf(Side side) {
        return Stream.of(Side.STOCK, new Side(Side.Server.STOCK, side.agent())).distinct();
    }

    /** Returns the highest value that passes by these rows. */
    static long limit(Figure figure, KnownDifference.Case compared, Set<KnownDifference> rows) {
        if (figure == Figure.REORDERED && !compared.workload().consumesInOrder()) {
            return Long.MAX_VALUE;
        }
        if (figure == Figure.FAILED && compared.hasFastSends()) {
            return FAILED_SENDS_WITH_AGENT_MAX;
        }
        return compared.underStock()
                + rows.stream()
                        .mapToInt(known -> known.size(figure, compared))
                        .max()
                        .orElse(0);
    }

    /** Returns stock's figure. Its repeats of transactions are scaled to as many messages as raftns has acknowledged. */
    private static long underStock(Figure figure, Cell cell, Outcome stock, Outcome raftns) {
        if (figure != Figure.REPEATED || cell.workload() != Workload.TRANSACTIONAL) {
            return figure.of(stock);
        }
        return figure.of(stock)
                * raftns.counts().acknowledged()
                / Math.max(1, stock.counts().acknowledged());
    }

    /** Returns whether the agent's own limit on failed sends applies. It is meant for ten sends a second. */
    static boolean boundsFailedSends(Event event, Cell cell, Side.Agent agent) {
        return event.isPause() && cell.workload() == Workload.FREE && agent != Side.Agent.NONE;
    }
}
