package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;

/**
 * Decides whether a round can be skipped, because the cluster is healthy and nothing changes. Each log entry changes
 * this node's report, so the members learn of each other's entries and digests as early as if no round were skipped.
 * The lifecycle's thread owns the state.
 */
final class IdleRounds {
    /**
     * Rounds are skipped for this long after one has begun, so two of three are skipped. This time plus the half second
     * until the next round must stay below {@link LifecycleSettings#LISTEN_BEFORE_FOUNDING}, so that a member whose
     * data is deleted just after it has answered is called again before it founds a new cluster.
     */
    static final Duration SKIP_FOR = Duration.ofMillis(1_250);

    private final MonotonicClock clock;

    private MemberReports last; // null before the first round has ended
    private long begunNanos;
    private boolean idle;

    IdleRounds(MonotonicClock clock) {
        this.clock = clock;
    }

    void begun() {
        begunNanos = clock.nanoTime();
    }

    /** @param troubled whether this node knows of a fault that the reports do not show */
    void ended(MemberReports reports, boolean troubled) {
        idle = !troubled && reports.equals(last) && isHealthy(reports);
        last = reports;
    }

    boolean maySkip(NodeReport own) {
        return idle && clock.nanoTime() - begunNanos < SKIP_FOR.toNanos() && own.equals(last.self());
    }

    /** Returns whether there is a leader, and exactly the members answered, all active and with the same log. */
    private static boolean isHealthy(MemberReports reports) {
        NodeReport self = reports.self();
        return reports.ownLeader().isPresent()
                && !self.configuration().isChanging()
                && reports.all().count() == self.membership().members().size()
                && self.membership().members().stream()
                        .allMatch(row -> !row.leaving()
                                && row.peer().flatMap(reports::of).isPresent())
                && reports.all()
                        .allMatch(report -> report.raft().isPresent()
                                && report.waitingFor().isEmpty()
                                && report.lastLog().equals(self.lastLog()));
    }
}
