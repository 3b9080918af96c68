package io.github.raftns.client.cluster;

import io.github.raftns.rpc.model.LogIndex;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers the highest log indexes that this client has returned to its callers, so that reads never go back in time
 * and see the client's own writes. A cluster that replaces another gets a new instance, since their indexes are
 * unrelated. Any thread.
 */
public final class History {
    /** Topics that share a slot seem to have changed together, which may make a read wait. */
    private static final int SLOTS = 1_024;

    private final AtomicLong seen = new AtomicLong();
    private final AtomicLong allChanged = new AtomicLong();
    private final AtomicLongArray changed = new AtomicLongArray(SLOTS);

    /** The highest index of an answer that a caller was given. */
    public LogIndex seen() {
        return new LogIndex(seen.get());
    }

    /** Records that a caller was given an answer with this index. */
    public void sawUpTo(LogIndex index) {
        raise(seen, index);
    }

    /** Returns the index from which the topic's route includes all acknowledged writes of this client. */
    public LogIndex routeChanged(String topic) {
        return new LogIndex(Math.max(allChanged.get(), changed.get(slot(topic))));
    }

    /**
     * Records an acknowledged write, made at or before this index, that may have changed routes.
     *
     * @param topics the topics whose routes it may have changed; empty for all
     */
    public void changedRoutes(Collection<String> topics, LogIndex index) {
        if (topics.isEmpty()) {
            raise(allChanged, index);
        }
        for (String topic : topics) {
            changed.accumulateAndGet(slot(topic), index.value(), Math::max);
        }
    }

    private static int slot(String topic) {
        return Math.floorMod(topic.hashCode(), SLOTS);
    }

    private static void raise(AtomicLong highest, LogIndex index) {
        if (index.value() > highest.get()) {
            highest.accumulateAndGet(index.value(), Math::max);
        }
    }
}
