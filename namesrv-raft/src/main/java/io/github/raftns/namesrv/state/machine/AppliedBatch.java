package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.rpc.model.LogIndex;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes what a committed {@link Batch} changed, so that the route view and the watches can follow.
 *
 * @param applied index, term and digest of the state after the batch
 * @param changes in the order of the entries; within one entry and broker name the group's row comes first when it is
 *     put and last when it is removed; unmodifiable
 * @param digests the state's digest after each entry of the batch; unmodifiable
 * @param events those that it added to the history, in order; unmodifiable
 */
public record AppliedBatch(
        AppliedPoint applied, List<RouteChange> changes, SortedMap<LogIndex, StateDigest> digests, List<Event> events) {
    public AppliedBatch {
        Objects.requireNonNull(applied, "applied");
        changes = Collections.unmodifiableList(new ArrayList<>(changes));
        digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
        events = events.stream().toList();
    }
}
