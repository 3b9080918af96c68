package io.github.raftns.client.api;

import io.github.raftns.rpc.model.LogIndex;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the route changes that a watch delivers at once. A listener that applies every update, complete or not, to its
 * own map has the cluster's routes. A route may be delivered twice, and one that changes quickly is delivered in its
 * latest state.
 *
 * @param index every change up to it is delivered, by this update and those before; never less than before, unless it
 *     is complete
 * @param complete whether this is a full snapshot: the watch has just begun, or fell too far behind to resume. Of the
 *     topics that the watch names, none is missing
 * @param routes by topic; empty for a topic that has no route (any more). Sorted, unmodifiable
 */
public record RouteUpdate(LogIndex index, boolean complete, SortedMap<String, Optional<Route>> routes) {
    public RouteUpdate {
        Objects.requireNonNull(index, "index");
        routes = Collections.unmodifiableSortedMap(new TreeMap<>(routes));
    }
}
