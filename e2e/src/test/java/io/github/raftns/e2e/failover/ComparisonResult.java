package io.github.raftns.e2e.failover;

import io.github.raftns.e2e.failover.Outcome.Cause;
import io.github.raftns.e2e.failover.Outcome.Wait;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides from the outcomes of a schedule whether raftns was worse than stock's controller, or broke a rule of its own.
 *
 * @param replays further runs of the schedule under stock's controller alone
 */
record ComparisonResult(Schedule schedule, Outcome stock, Outcome raftns, List<Outcome> replays) {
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

    /** Returns the causes by which raftns has lost messages, and stock has lost none in any run. */
    Set<Cause> causesOnlyOfRaftns() {
        Set<Cause> causes = new HashSet<>(raftns.losses().keySet());
        causes.removeAll(stock.losses().keySet());
        replays.forEach(replay -> causes.removeAll(replay.losses().keySet()));
        return causes;
    }

    /** Returns the first wait in which raftns got no master, and stock did or did not. */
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
        if (!causesOnlyOfRaftns().isEmpty()) {
            return new Finding(Status.FAILED, "only raftns lost messages that were " + causesOnlyOfRaftns());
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
                Status.PASSED, raftns.losses().isEmpty() ? "raftns lost nothing" : "stock has the same losses");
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
