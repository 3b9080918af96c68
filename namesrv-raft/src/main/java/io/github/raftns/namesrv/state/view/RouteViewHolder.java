package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.RouteChange;
import java.util.List;

/**
 * Holds the current {@link RouteView} and replaces it after each batch of applied log entries. The apply thread alone
 * publishes and resets; any thread reads. A reader that has seen a view never sees an older one, except across a reset
 * to an older state, which no caller makes.
 */
public final class RouteViewHolder {
    private final RouteView empty;
    private volatile RouteView current;

    public RouteViewHolder() {
        this(RouteView.EMPTY);
    }

    /** @param cachedBytesMax the limit of each view's cached routes */
    public RouteViewHolder(long cachedBytesMax) {
        this(RouteView.empty(cachedBytesMax));
    }

    private RouteViewHolder(RouteView empty) {
        this.empty = empty;
        this.current = empty;
    }

    public RouteView view() {
        return current;
    }

    /**
     * Apply thread: publishes the state after a batch of entries, all at once. When this throws, the view is as before
     * and the node must stop, because the stored state is now ahead of the view.
     *
     * @param at last entry of the batch
     * @param changes of the whole batch, in the order of its entries
     * @throws IllegalArgumentException when the point is older than the current one
     * @throws IllegalStateException when the changes leave a broker name with rows but without a group
     */
    public void publish(AppliedPoint at, List<RouteChange> changes) {
        RouteView before = current;
        if (at.index().compareTo(before.at().index()) < 0) {
            throw new IllegalArgumentException(
                    "the view is at " + before.at().index() + " and cannot go back to " + at.index());
        }
        ViewEdit edit = new ViewEdit(before);
        changes.forEach(edit::apply);
        current = edit.freeze(at);
    }

    /**
     * Apply thread, at start and after a snapshot was loaded: builds a view from all rows beside the old one, which
     * readers keep until the new one is whole.
     *
     * @throws IllegalStateException when a broker name has rows but no group
     */
    public void reset(AppliedPoint at, RowSource rows) {
        ViewEdit edit = new ViewEdit(empty);
        rows.forEach(edit::apply);
        current = edit.freeze(at);
    }
}
