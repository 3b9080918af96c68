package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.RouteChange;
import java.util.function.Consumer;

/**
 * Supplies all rows of a state, as the changes that put them, in any order. A list's or a stream's {@code forEach} is
 * one.
 */
@FunctionalInterface
public interface RowSource {
    void forEach(Consumer<RouteChange> sink);
}
