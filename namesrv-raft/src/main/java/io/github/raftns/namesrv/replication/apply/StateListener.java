package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreSnapshot;
import java.util.List;

/**
 * Receives every change of this node's state, in order. All methods but {@link #failed} are called by the thread that
 * changes the state (the starting thread at first, then the apply thread). They must be quick, and an exception from
 * them halts the node.
 */
public interface StateListener {
    /**
     * Reports the rows that the entries up to this point changed, in order. The store already has them, and no proposer
     * has its outcome yet.
     */
    void applied(AppliedPoint point, List<RouteChange> changes);

    /** Reports an event that those entries recorded. */
    void recorded(Event event);

    /**
     * Reports that the whole state was replaced: at start, and when a snapshot was installed.
     *
     * @param rows readable during the call only
     */
    void reset(AppliedPoint point, Reads rows);

    /** Passes the state at a {@code CompareState} entry. The listener owns the handle and must close it. */
    void compared(AppliedPoint point, StoreSnapshot state);

    /**
     * Reports that this node has stopped applying the log after a fatal fault. Called at most once, on a thread of its
     * own, which may end the process.
     */
    void failed(String reason, Throwable cause);
}
