package io.github.raftns.client.cluster;

import io.github.raftns.rpc.model.LogIndex;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * How much of a cluster's history callers of this client were shown. A cluster that takes the place of another one has a
 * history of its own, whose indexes have nothing to do with the former ones. Any thread.
 */
public final class History {
    /** Topics that share one seem to have changed together, which may cost a read a wait. */
    private static final int PLACES = 1_024;

    private final AtomicLong seen = new AtomicLong();
    private final AtomicLong allChanged = new AtomicLong();
    private final AtomicLongArray changed = new AtomicLongArray(PLACES);

    /** The highest index of an answer that a caller was given. */
    public LogIndex seen() {
        return new LogIndex(seen.get());
    }

    /** A caller is given an answer of this index. */
    public void sawUpTo(LogIndex index) {
        raise(seen, index);
    }

    /** From which index on the route of this topic shows all that callers were told they had changed of it. */
    public LogIndex routeChanged(String topic) {
        return new LogIndex(Math.max(allChanged.get(), changed.get(place(topic))));
    }

    /**
     * A caller is told that a change which routes may show was made at this index or before.
     *
     * @param topics whose routes may show it; empty: all
     */
    public void changedRoutes(Collection<String> topics, LogIndex index) {
        if (topics.isEmpty()) {
            raise(allChanged, index);
        }
        for (String topic : topics) {
            changed.accumulateAndGet(place(topic), index.value(), Math::max);
        }
    }

    private static int place(String topic) {
        return Math.floorMod(topic.hashCode(), PLACES);
    }

    private static void raise(AtomicLong highest, LogIndex index) {
        if (index.value() > highest.get()) {
            highest.accumulateAndGet(index.value(), Math::max);
        }
    }
}
