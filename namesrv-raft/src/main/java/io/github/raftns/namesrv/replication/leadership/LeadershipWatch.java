package io.github.raftns.namesrv.replication.leadership;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Holds the current {@link Leadership} and notifies listeners of changes. Only replication writes; any thread reads.
 */
public final class LeadershipWatch {
    private final List<Consumer<Leadership>> listeners = new CopyOnWriteArrayList<>();
    private volatile Leadership current = Leadership.NONE;

    public Leadership current() {
        return current;
    }

    /** The listener is called on replication's thread at each change; it must be quick and must not block. */
    public void onChange(Consumer<Leadership> listener) {
        listeners.add(listener);
    }

    /** Publishes a new value; for replication only. Listeners are not called if it equals the current one. */
    public void publish(Leadership next) {
        if (next.equals(current)) {
            return;
        }
        current = next;
        for (Consumer<Leadership> listener : listeners) {
            listener.accept(next);
        }
    }
}
