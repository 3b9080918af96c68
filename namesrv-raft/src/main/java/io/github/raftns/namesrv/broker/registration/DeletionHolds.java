package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.command.RouteChange;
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
 * Times how long topic deletions hold on this node. For {@link #HOLD} after this node has applied a deletion, a report
 * that arrives here may have been sent before it, and so does not bring the topic back. After that the broker is the
 * authority again.
 *
 * <p>Only this node's monotonic clock is read. Deletions that were loaded from the disk or from a snapshot count as
 * ended. Thread-safe.
 */
public final class DeletionHolds {
    static final Duration HOLD = Duration.ofSeconds(10);

    private record Hold(LogIndex index, long endNanos) {}

    private final MonotonicClock clock;
    private final Deque<Hold> holds = new ArrayDeque<>(); // guarded by this; the oldest first

    public DeletionHolds(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Starts the hold of the deletions in a batch. Call it before the batch is visible in the route view. */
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
        holds.add(new Hold(index, clock.nanoTime() + HOLD.toNanos()));
    }

    /**
     * Returns the index up to which deletions have ended by now, or {@link LogIndex#NONE} if this broker's reports meet
     * no tombstone that old.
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
     * Returns whether a native broker's registration is an update of some topics. That must leave the tombstones of ended
     * deletions, since only they make a node ask such a broker for its table. It sends an update under a new version,
     * and its table under the version that is stored.
     */
    static boolean isNativeUpdate(RouteView view, Registration registration) {
        MemberRecord member = view.member(registration.broker().key());
        return member != null
                && !member.dataVersion().equals(registration.table().version())
                && !view.hasOnly(member.key().name(), registration.table());
    }

    private synchronized LogIndex endedUpTo(LogIndex applied) {
        removeEnded();
        return holds.isEmpty()
                ? applied
                : new LogIndex(Math.min(applied.value(), holds.peek().index().value() - 1));
    }

    private void removeEnded() {
        long now = clock.nanoTime();
        while (!holds.isEmpty() && now - holds.peek().endNanos() >= 0) {
            holds.remove();
        }
    }
}
