package io.github.raftns.namesrv.server.watch;

import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import java.util.ArrayList;
import java.util.List;

/**
 * Buffers the changes that the apply thread has published until the watch thread takes them. Adding to it is all that
 * the apply thread does for watchers. The two threads share it under a lock that is held for a few instructions.
 */
final class AppliedChanges {
    private final int rowsMax;
    private List<List<RouteChange>> batches = new ArrayList<>();
    private int rows;
    private RouteView before;
    private RouteView after; // null when no change is waiting
    private boolean lost;

    /**
     * Holds the changes of one or more applied batches, with the views before and after them.
     *
     * @param before null when it is not known what has changed
     */
    record Applied(RouteView before, List<RouteChange> changes, RouteView after) {}

    /** @param rowsMax changes that may wait; beyond that they are dropped and only the fact of the loss is kept */
    AppliedChanges(int rowsMax) {
        this.rowsMax = rowsMax;
    }

    synchronized void add(RouteView from, List<RouteChange> changes, RouteView to) {
        if (after == null) {
            before = from;
        }
        after = to;
        if (lost) {
            return;
        }
        rows += changes.stream().mapToInt(AppliedChanges::rows).sum();
        if (rows > rowsMax && !batches.isEmpty()) {
            lose();
        } else if (!changes.isEmpty()) {
            batches.add(changes);
        }
    }

    /** A change that replaces topics counts as one row for each of them. */
    private static int rows(RouteChange change) {
        return change instanceof RouteChange.TopicsReplaced topics
                ? Math.max(1, topics.packed().size())
                : 1;
    }

    /** Records that the whole state was replaced, so that the changes are unknown. */
    synchronized void reset(RouteView to) {
        after = to;
        lose();
    }

    private void lose() {
        lost = true;
        before = null;
        batches = new ArrayList<>();
    }

    /** Removes and returns all waiting changes, or null if there are none. */
    synchronized Applied take() {
        if (after == null) {
            return null;
        }
        List<RouteChange> changes = new ArrayList<>();
        batches.forEach(changes::addAll);
        Applied taken = new Applied(before, changes, after);
        batches = new ArrayList<>();
        rows = 0;
        before = null;
        after = null;
        lost = false;
        return taken;
    }
}
