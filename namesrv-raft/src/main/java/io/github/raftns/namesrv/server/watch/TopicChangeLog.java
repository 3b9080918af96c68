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
    /** The position before the first touch, from which a reader gets a full snapshot. */
    static final long BEGINNING = 0;

    /** Returned in place of a position when the changes since an index are no longer known. */
    static final long UNKNOWN = -1;

    /** The list is compacted only when it holds more replaced touches than this, plus one for each topic. */
    private static final int REPLACED_MIN = 1_024;

    private final int goneMax;
    private final Map<TopicName, Touch> last = new HashMap<>();
    private final Deque<Gone> gone = new ArrayDeque<>(); // topics without a route; may hold replaced touches
    private List<Touch> touches = new ArrayList<>(); // by position, and so by index
    private long end = BEGINNING;
    private long known = BEGINNING; // the log holds every touch after this position
    private long knownIndex; // the log holds every touch after this log index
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
     * Holds one page of topics, each once, in the order of their last change.
     *
     * @param next the position from which to read the next page
     */
    record Page(List<TopicName> topics, long next) {}

    /** @param goneMax how many topics without a route are remembered */
    TopicChangeLog(int goneMax) {
        this.goneMax = goneMax;
    }

    /** Drops everything and records no changes until the next {@link #restart}. Call it when there are no readers. */
    void suspend() {
        if (!suspended) {
            clear();
            suspended = true;
        }
    }

    /** Returns whether the log needs a {@link #restart} before it is read. */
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
        end++; // invalidates the old end too, so that a reader that was up to date also starts over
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

    /** Sets the log index and the time that the following touches are recorded with. */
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
        // Reuse the earlier instance of the name, to save memory.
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

    /** Returns the index of the last applied entry. */
    long index() {
        return index;
    }

    /** Returns the position of a reader that has read everything. */
    long end() {
        return end;
    }

    /** Returns whether the log still holds every touch after this position. */
    boolean knowsSince(long position) {
        return position >= known;
    }

    /** Returns the position from which to read all changes after this index, or {@link #UNKNOWN} if some are lost. */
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

    /** Returns the position of the topic's last touch, or {@link #BEGINNING} if the log does not hold it. */
    long lastTouch(TopicName topic) {
        Touch touch = last.get(topic);
        return touch == null ? BEGINNING : touch.position;
    }

    /**
     * Returns the next page of topics after a position.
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

    /** Returns the number of topics. */
    int size() {
        return last.size();
    }

    /** Returns the number of touches in memory, replaced ones included. */
    int held() {
        return touches.size() + gone.size();
    }
}
