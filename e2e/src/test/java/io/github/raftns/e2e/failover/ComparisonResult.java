package io.github.raftns.e2e.failover;

import io.github.raftns.e2e.failover.ScheduleOutcome.Wait;
import io.github.raftns.lab.comparison.Counts.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides from the outcomes of a schedule whether raftns was worse than stock's controller, or broke a rule of its own.
 *
 * @param replays further runs of the schedule under stock's controller alone
 */
record ComparisonResult(
        Schedule schedule, ScheduleOutcome stock, ScheduleOutcome raftns, List<ScheduleOutcome> replays) {
    /** With fewer acknowledged messages on a side, the absence of a loss shows nothing. */
    static final int ACKNOWLEDGED_MIN = 40;

    enum Status {
        PASSED,
        FAILED,
        /** The run shows nothing, and a resumed batch repeats it. */
        ERROR
    }

    private record Finding(Status status, String reason) {}

    Status status() {
        return finding().status();
    }

    /** Describes a count of raftns that is above the highest one of stock by more than any {@link FailoverAllowance}. */
    record Excess(int step, String what, int count, int underStock) {
        @Override
        public String toString() {
            return what + ": " + count + ", against " + underStock + " under stock";
        }
    }

    List<Excess> excesses() {
        List<Excess> excesses = new ArrayList<>();
        raftns.losses().forEach((cause, lost) -> {
            int underStock = mostUnderStock(run -> run.losses().getOrDefault(cause, 0));
            int allowed =
                    cause.sentBefore() ? 0 : FailoverAllowance.sizeOf(Kind.LOST, schedule, stockRuns(), cause.step());
            if (lost > underStock + allowed) {
                excesses.add(new Excess(cause.step(), "lost messages that were " + cause, lost, underStock));
            }
        });
        for (int step = 1; step < raftns.counts().size(); step++) {
            excesses.addAll(otherExcessesIn(step));
        }
        int failed = failedInAllSteps(raftns);
        int underStock = mostUnderStock(this::failedInAllSteps);
        if (failed > underStock + FailoverAllowance.failedSendsInAll(schedule, stockRuns())) {
            excesses.add(new Excess(schedule.steps().size(), "failed in all steps", failed, underStock));
        }
        return excesses;
    }

    private int failedInAllSteps(ScheduleOutcome run) {
        return IntStream.rangeClosed(1, schedule.steps().size())
                .map(step -> run.count(Kind.FAILED, step))
                .sum();
    }

    private List<Excess> otherExcessesIn(int step) {
        List<Excess> excesses = new ArrayList<>();
        for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.LOST))) {
            int count = raftns.count(kind, step);
            int underStock = mostUnderStock(run -> run.count(kind, step));
            if (count > underStock + FailoverAllowance.sizeOf(kind, schedule, stockRuns(), step)) {
                excesses.add(
                        new Excess(step, kind.name().toLowerCase(Locale.ROOT) + " in step " + step, count, underStock));
            }
        }
        return excesses;
    }

    private int mostUnderStock(ToIntFunction<ScheduleOutcome> count) {
        return stockRuns().stream().mapToInt(count).max().orElseThrow();
    }

    private List<ScheduleOutcome> stockRuns() {
        return Stream.concat(Stream.of(stock), replays.stream()).toList();
    }

    /** Returns the first wait in which raftns got no master, among those in which stock's result was the given one. */
    Optional<Wait> missedWait(boolean stockHadMaster) {
        return IntStream.range(0, raftns.waits().size())
                .filter(i -> stock.waits().get(i).time().isPresent() == stockHadMaster)
                .mapToObj(raftns.waits()::get)
                .filter(wait -> wait.time().isEmpty())
                .findFirst();
    }

    private Finding finding() {
        if (stock.losses().keySet().stream().anyMatch(cause -> cause.step() == 0)) {
            return new Finding(Status.ERROR, "messages could not be read from stock's side before any fault");
        }
        if (!excesses().isEmpty()) {
            return new Finding(Status.FAILED, "raftns was worse in " + excesses());
        }
        // Stock may do no better in these two cases, so it cannot be the measure.
        if (raftns.losses().keySet().stream()
                .anyMatch(cause -> cause.sentBefore() && schedule.wipesAReplica(cause.step()))) {
            return new Finding(Status.FAILED, "raftns lost messages although only one replica was wiped");
        }
        if (raftns.failovers().stream().anyMatch(schedule::needsNoElection)) {
            return new Finding(Status.FAILED, "raftns replaced a master that it could hear");
        }
        if (missedWait(true).isPresent()) {
            return new Finding(
                    Status.FAILED,
                    "in step %d raftns had no writable master %d s after stock had one"
                            .formatted(missedWait(true).orElseThrow().step(), SideObserver.LAG_MAX.toSeconds()));
        }
        if (missedWait(false).isPresent()) {
            return new Finding(
                    Status.ERROR,
                    "in step " + missedWait(false).orElseThrow().step() + " neither side got a writable master");
        }
        if (Math.min(stock.acknowledged(), raftns.acknowledged()) < ACKNOWLEDGED_MIN) {
            return new Finding(Status.ERROR, "a side acknowledged fewer than " + ACKNOWLEDGED_MIN + " messages");
        }
        return new Finding(
                Status.PASSED,
                raftns.losses().isEmpty()
                        ? "raftns lost nothing"
                        : "raftns lost " + raftns.lost() + ", and stock up to "
                                + mostUnderStock(run -> (int) run.lost()));
    }

    /** Returns one line, which starts with the schedule's name and the status. */
    @Override
    public String toString() {
        return String.join(
                        " | ",
                        schedule.name() + " " + status(),
                        finding().reason(),
                        "stock: " + stock,
                        "raftns: " + raftns,
                        schedule.toString())
                + (replays.isEmpty() ? "" : " | replays under stock: " + replays);
    }
}
