package io.github.raftns.client.api;

/** Receives the route changes of a watch. */
@FunctionalInterface
public interface RouteListener {
    /**
     * Called for one update after the other, on the executor of the watch. It may take its time: what changes meanwhile
     * is merged into the next update, and nobody else waits. What it throws is logged, and the watch goes on.
     */
    void changed(RouteUpdate update);
}
