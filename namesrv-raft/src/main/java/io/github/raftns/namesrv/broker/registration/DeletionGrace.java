package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Times the grace periods of topic deletions on this node. For {@link #PERIOD} after this node has applied a deletion,
 * a report that arrives here may have been sent before it, and so does not bring the topic back. After that the
 * deletion has <em>ended</em>, and a report restores the topic.
 *
 * <p>Only this node's monotonic clock is read. Deletions that were loaded from the disk or from a snapshot count as
 * ended. Thread-safe.
 *
 * <p>A late table brings a deleted topic back even within the period if it has a newer data version. So can a former
 * process's table that arrives after its successor's, or whose successor got no new registration epoch.
 */
public final class DeletionGrace {
    static final Duration PERIOD = Duration.ofSeconds(10);

    private record Deletion(LogIndex index, long endNanos) {}

    private final MonotonicClock clock;
    private final Deque<Deletion> deletions = new ArrayDeque<>(); // guarded by this; the oldest first

    public DeletionGrace(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Starts the grace period of the deletions in a batch. Call it before the batch is visible in the route view. */
    public void applied(List<RouteChange> changes) {
        for (RouteChange change : changes) {
            if (change instanceof RouteChange.TombstonePut put) {
                start(put.tombstone().since());
                return;
            }
        }
    }

    private synchronized void start(LogIndex index) {
        removeEnded();
        deletions.add(new Deletion(index, clock.nanoTime() + PERIOD.toNanos()));
    }

    /**
     * Returns the index up to which deletions have ended by now, or {@link LogIndex#NONE} if no tombstone of an ended
     * deletion applies to this broker's reports.
     */
    LogIndex ended(RouteView view, BrokerIdentity broker, ActingMaster actingMaster) {
        GroupView group = view.group(broker.name());
        if (group == null || group.tombstoneCount() == 0 || !group.takesTopicsFrom(broker, actingMaster)) {
            return LogIndex.NONE;
        }
        LogIndex ended = endedUpTo(view.at().index());
        return group.hasTombstoneUpTo(ended) ? ended : LogIndex.NONE;
    }

    /**
     * Returns whether a native broker's registration is a partial update, which has a new data version, unlike a resent
     * table. An update must not remove the tombstones of ended deletions, since only they make a node ask such a broker
     * for its whole table.
     */
    static boolean isNativeUpdate(RouteView view, Registration registration) {
        ReplicaRecord replica = view.replica(registration.broker().key());
        return replica != null
                && !replica.dataVersion().equals(registration.table().version())
                && !view.hasOnly(replica.key().name(), registration.table());
    }

    private synchronized LogIndex endedUpTo(LogIndex applied) {
        removeEnded();
        return deletions.isEmpty()
                ? applied
                : new LogIndex(
                        Math.min(applied.value(), deletions.peek().index().value() - 1));
    }

    private void removeEnded() {
        long now = clock.nanoTime();
        while (!deletions.isEmpty() && now - deletions.peek().endNanos() >= 0) {
            deletions.remove();
        }
    }
}
