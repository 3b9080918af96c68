package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.PurgeRows;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes, on the leader, the rows that would otherwise pile up under ever new broker names.
 *
 * <ul>
 *   <li>Tombstones outlast the expiry of their name's last replica, because a report from before the deletion may still
 *       be under way. They are purged a minute later, when the broker's next registration would remove them anyway.
 *   <li>A cleaned failover group keeps its epochs and its next id, so that a broker which returns with its disk shares
 *       neither with a new one. A broker may return at any time, so the oldest rows go only when there are too many.
 * </ul>
 *
 * <p>Each check derives its commands from the view, so one that failed is due again. Confined to the timer thread, except
 * for the count of commands in flight.
 */
public final class RowPurger {
    private static final Logger LOG = LoggerFactory.getLogger(RowPurger.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Longer than the grace period of a deletion and the time for which a registration waits, together. */
    private static final Duration TOMBSTONES_KEPT_FOR = Duration.ofMinutes(1);

    private static final int IN_FLIGHT_MAX = 256;

    private record Sample(LogIndex applied, long nanos) {}

    private final RouteViewHolder views;
    private final LeadershipWatch leadership;
    private final Proposer proposer;
    private final MonotonicClock clock;
    private final Deque<Sample> samples = new ArrayDeque<>(); // the oldest first
    private final AtomicInteger inFlight = new AtomicInteger();
    private LogIndex oldEnough = LogIndex.NONE;

    public RowPurger(RouteViewHolder views, LeadershipWatch leadership, Proposer proposer, MonotonicClock clock) {
        this.views = views;
        this.leadership = leadership;
        this.proposer = proposer;
        this.clock = clock;
    }

    public Timers.Timer start(Timers thread) {
        return thread.every(INTERVAL, this::check);
    }

    private void check() {
        RouteView view = views.view();
        long now = clock.nanoTime();
        samples.add(new Sample(view.at().index(), now));
        while (now - samples.element().nanos() >= TOMBSTONES_KEPT_FOR.toNanos()) {
            oldEnough = samples.remove().applied();
        }
        Leadership current = leadership.current();
        if (current.isLeader() && inFlight.get() == 0) {
            due(view).limit(IN_FLIGHT_MAX).forEach(command -> propose(command, current.term()));
        }
    }

    private Stream<PurgeRows> due(RouteView view) {
        return Stream.concat(
                view.groups().stream()
                        .filter(group -> group.replicas().isEmpty() && group.tombstoneCount() > 0)
                        .map(GroupView::row)
                        .filter(row -> row.revision().compareTo(oldEnough) <= 0)
                        .map(row -> new PurgeRows(
                                row.name(),
                                PurgeRows.Kind.TOMBSTONES,
                                row.revision().value())),
                view.surplusCleanedGroups().stream()
                        .map(row -> new PurgeRows(row.name(), PurgeRows.Kind.FAILOVER_GROUP, row.revision())));
    }

    private void propose(PurgeRows command, Term term) {
        inFlight.incrementAndGet();
        proposer.propose(command, Origin.NONE, term).whenComplete((outcome, fault) -> {
            inFlight.decrementAndGet();
            if (fault != null) {
                LOG.error(
                        "the purge of the rows of {} failed, and is repeated",
                        Printable.field(command.broker()),
                        fault);
            } else if (!outcome.isSuccess()) {
                LOG.debug("{} is repeated if it is still due: {}", command, outcome);
            }
        });
    }
}
