package io.github.raftns.e2e.applications;

import io.github.raftns.lab.process.TestJvm;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks that raftns and the agent do not make the {@linkplain KnownDifference#RACES races of RocketMQ} more frequent, and
 * that no fault hides behind their allowances. A cell is played 16 times on each side, and fails if raftns is hit in at
 * least 10 more of those trials than stock. The trials run side by side in one event, each with its own clients,
 * connections, group and topic.
 *
 * <p>If the trials are independent, a fault that strikes four in five is found 97.3 % of the time where stock is spared.
 * Equal sides fail most often when a race hits half of the trials, and then in 0.027 % of the comparisons. A fault that
 * looks just like such a frequent race is mostly missed.
 */
final class Trials {
    static final int COUNT = 16;
    static final int MORE_HITS_THAT_FAIL = 10;

    /** Holds in how many trials a figure was above the limit, on a side of raftns and on one of stock. */
    record Hits(Cell cell, Figure figure, long limit, Side raftns, long underRaftns, Side stock, long underStock) {
        boolean fails() {
            return underRaftns - underStock >= MORE_HITS_THAT_FAIL;
        }

        @Override
        public String toString() {
            return "%s: %s is over %s in %s of %s trials on %s, and in %s on %s"
                    .formatted(cell, figure, limit, underRaftns, COUNT, raftns, underStock, stock);
        }
    }

    private Trials() {}

    /** Returns a run for each cell of this part that is to be repeated. More cells in one run would start too slowly. */
    static List<Part> runsOf(Part part) {
        return part.cells().stream()
                .filter(cell -> cell.workload() != Workload.BURST && hasRace(part, cell))
                .filter(cell -> TestJvm.isFullForm() || Part.hasChosenCells() || isInShortForm(part, cell))
                .map(part::repeating)
                .toList();
    }

    private static boolean hasRace(Part part, Cell cell) {
        return part.sides().stream()
                .map(side -> new KnownDifference.Case(part, cell, side, 0))
                .anyMatch(compared -> KnownDifference.RACES.stream().anyMatch(race -> race.appliesTo(compared)));
    }

    /** These meet every race. In a pause, the transactions have a broadcasting consumer. */
    private static boolean isInShortForm(Part part, Cell cell) {
        return cell.workload() == Workload.FREE
                || (cell.workload() == Workload.TRANSACTIONAL && part.event().isPause());
    }

    /** Returns all comparisons of the cell that this part repeats, if it has one. */
    static List<Hits> hits(Part part, Map<Cell, Map<Side, Outcome>> run) {
        if (part.repeated().isEmpty()) {
            return List.of();
        }
        Cell cell = part.repeated().get();
        List<Map<Side, Outcome>> trials =
                cell.times(COUNT).stream().map(run::get).toList();
        return part.sides().stream()
                .filter(side -> side.server() == Side.Server.RAFTNS)
                .flatMap(raftns -> Judgement.controlsOf(raftns)
                        .flatMap(stock -> Stream.of(Figure.values())
                                .filter(figure -> !figure.isOfStoredMessages())
                                .map(figure -> count(part, cell, figure, raftns, stock, trials))))
                .toList();
    }

    /** A trial is hit if it differs from the best one of both sides by more than is known without a race. */
    private static Hits count(
            Part part, Cell cell, Figure figure, Side raftns, Side stock, List<Map<Side, Outcome>> trials) {
        long best = trials.stream()
                .flatMap(trial -> Stream.of(trial.get(raftns), trial.get(stock)))
                .mapToLong(figure::of)
                .min()
                .orElseThrow();
        long limit = Judgement.limit(
                figure,
                new KnownDifference.Case(part, cell, raftns, best),
                EnumSet.complementOf(KnownDifference.RACES));
        return new Hits(
                cell,
                figure,
                limit,
                raftns,
                above(limit, figure, raftns, trials),
                stock,
                above(limit, figure, stock, trials));
    }

    private static long above(long limit, Figure figure, Side side, List<Map<Side, Outcome>> trials) {
        return trials.stream()
                .filter(trial -> figure.of(trial.get(side)) > limit)
                .count();
    }
}
