package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.LogIndex;
import java.util.List;

/**
 * Passes each event of the history to one reader, once. The whole history takes up to 10,000 lookups, which is too much
 * for every request, so readers keep what they need of it. Not thread-safe.
 */
final class UnreadEvents {
    private LogIndex readAt = LogIndex.NONE;
    private long lastSequence;

    /** Returns whether the history has dropped events before they were read. */
    boolean missesSome(EventHistory history) {
        return history.oldest() > lastSequence + 1;
    }

    /** Returns the events up to the view that no earlier call has returned, the oldest first. */
    List<Event> take(EventHistory history, RouteView view) {
        if (view.at().index().compareTo(readAt) <= 0) {
            return List.of();
        }
        List<Event> newestFirst = history.newestFirst(view.at().index())
                .takeWhile(event -> event.sequence() > lastSequence)
                .toList();
        readAt = view.at().index();
        if (!newestFirst.isEmpty()) {
            lastSequence = newestFirst.getFirst().sequence();
        }
        return newestFirst.reversed();
    }
}
