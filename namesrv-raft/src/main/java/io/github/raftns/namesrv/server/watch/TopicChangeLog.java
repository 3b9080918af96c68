package io.github.raftns.namesrv.server.watch;

import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lists each topic once, ordered by when its route last changed (was "touched"). A reader that continues from its
 * position learns of every topic that changed since, however long it took, and one that reads from the beginning gets a
 * full snapshot. So a watch needs to keep nothing but a position.
 *
 * <p>Topics that have a route are never dropped; the route table's own limit bounds them. Of topics that lost their
 * route only the latest are kept, for a limited time, and a reader whose position is before a dropped one must start
 * over.
 *
 * <p>The log is suspended while there are no readers and then takes no memory. Owned by one thread.
 */
final class TopicChangeLog {
    /** Before everything. */
    static final long BEGINNING = 0;

    /** What no position is. */
    static final long UNKNOWN = -1;

    /** Replaced touches that are not worth clearing away. */
    private static final int REPLACED_MIN = 1_024;

    private final int goneMax;
    private final Map<TopicName, Touch> last = new HashMap<>();
    private final Deque<Gone> gone = new ArrayDeque<>(); // may hold replaced ones
    private List<Touch> touches = new ArrayList<>(); // by position, and so by index
    private long end = BEGINNING;
    private long known = BEGINNING; // all that was touched after this position is here
    private long knownIndex; // and all after this index
    private long index;
    private long indexNanos; // when the log advanced to the index
    private boolean suspended = true;

    private record Gone(Touch touch, long sinceNanos) {}

    private static final class Touch {
        private final long position;
        private final long index;
        private final TopicName topic;
        private final boolean routed;
        private boolean replaced;

        Touch(long position, long index, TopicName topic, boolean routed) {
            this.position = position;
            this.index = index;
            this.topic = topic;
            this.routed = routed;
        }
    }

    /**
     * Some topics in their order, each once.
     *
     * @param next where to read on
     */
    record Page(List<TopicName> topics, long next) {}

    /** @param goneMax topics without a route that are remembered */
    TopicChangeLog(int goneMax) {
        this.goneMax = goneMax;
    }

    /** Drops everything and records no changes until the next {@link #restart}; for when there are no readers. */
    void suspend() {
        if (!suspended) {
            clear();
            suspended = true;
        }
    }

    /** Whether it needs a {@link #restart} before it is read. */
    boolean isSuspended() {
        return suspended;
    }

    /**
     * Starts over with the routed topics. Changes up to this index become unknown, and all earlier positions invalid.
     */
    void restart(long atIndex, Collection<TopicName> routed) {
        clear();
        suspended = false;
        touches = new ArrayList<>(routed.size());
        end++; // whoever had read everything has not read what is lost
        known = end;
        knownIndex = atIndex;
        index = atIndex;
        routed.forEach(topic -> touch(topic, true));
    }

    private void clear() {
        last.clear();
        gone.clear();
        touches = new ArrayList<>();
    }

    /** From now on topics are touched by entries after the last index, up to this one. */
    void advance(long toIndex, long nowNanos) {
        index = toIndex;
        indexNanos = nowNanos;
    }

    /** Drops the topics that had been without a route for longer than this when the log last advanced. */
    void forgetGoneFor(Duration age) {
        while (!gone.isEmpty() && indexNanos - gone.element().sinceNanos() > age.toNanos()) {
            forget(gone.remove().touch());
        }
    }

    /** @param routed whether the topic has a route now */
    void touch(TopicName topic, boolean routed) {
        end++;
        Touch before = last.get(topic);
        // one instance of a name is enough
        Touch touch = new Touch(end, index, before == null ? topic : before.topic, routed);
        touches.add(touch);
        last.put(touch.topic, touch);
        if (before != null) {
            before.replaced = true;
        }
        if (!routed) {
            gone.add(new Gone(touch, indexNanos));
            if (gone.size() > goneMax) {
                forget(gone.remove().touch());
            }
        }
        if (touches.size() > 2 * last.size() + REPLACED_MIN) {
            touches.removeIf(old -> old.replaced);
        }
    }

    private void forget(Touch touch) {
        if (!touch.replaced) {
            touch.replaced = true;
            last.remove(touch.topic);
            known = touch.position;
            knownIndex = touch.index;
        }
    }

    /** Index of the last applied entry. */
    long index() {
        return index;
    }

    /** Where everything has been read. */
    long end() {
        return end;
    }

    /** Whether all that was touched after this position can be read. */
    boolean knowsSince(long position) {
        return position >= known;
    }

    /** Where to read all that changed after this index; {@link #UNKNOWN} when that is not known any more. */
    long after(long someIndex) {
        if (someIndex < knownIndex) {
            return UNKNOWN;
        }
        int low = 0;
        int high = touches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (touches.get(middle).index > someIndex) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low == touches.size() ? end : touches.get(low).position - 1;
    }

    /** Where the topic was touched last; {@link #BEGINNING} when that is not known. */
    long lastTouch(TopicName topic) {
        Touch touch = last.get(topic);
        return touch == null ? BEGINNING : touch.position;
    }

    /**
     * What follows a position.
     *
     * @param goneSince topics that had lost their route by this position are left out: the reader never received them
     */
    Page read(long position, long goneSince, int topicsMax) {
        List<TopicName> topics = new ArrayList<>();
        long next = position;
        for (int i = firstAfter(position); i < touches.size(); i++) {
            Touch touch = touches.get(i);
            if (!touch.replaced && (touch.routed || touch.position > goneSince)) {
                if (topics.size() == topicsMax) {
                    return new Page(topics, next);
                }
                topics.add(touch.topic);
            }
            next = touch.position;
        }
        return new Page(topics, end);
    }

    private int firstAfter(long position) {
        int low = 0;
        int high = touches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (touches.get(middle).position > position) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Topics. */
    int size() {
        return last.size();
    }

    /** Touches in memory, replaced ones included. */
    int held() {
        return touches.size() + gone.size();
    }
}
