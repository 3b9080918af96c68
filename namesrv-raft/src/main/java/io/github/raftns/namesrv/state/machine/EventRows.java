package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.store.Reads;

/**
 * Appends events to the history and removes the oldest ones beyond its bounds. The bounds are part of the format,
 * because every node must keep the same rows. Called by {@link Batch}; stateless.
 */
final class EventRows {
    static final int EVENTS_MAX = 10_000;

    /** Only the removal of brokers with thousands of topics makes events large enough to reach it. */
    static final int BYTES_MAX = 16 << 20;

    /**
     * Says which events are stored.
     *
     * @param oldest 0 before the first event, like {@code newest}
     * @param bytes the total size of the stored events' values
     */
    record Range(long oldest, long newest, long bytes) {
        static Range of(Reads state) {
            byte[] value = state.get(RowKeys.eventRange());
            return value == null ? new Range(0, 0, 0) : EventValues.range(value);
        }
    }

    private EventRows() {}

    static Event append(Entry entry, Origin origin, Event.Change change) {
        RowOverlay rows = entry.rows();
        Range range = Range.of(rows);
        Event event = new Event(range.newest() + 1, entry.index(), origin, change);
        byte[] value = EventValues.of(event);
        rows.put(RowKeys.event(event.sequence()), value);

        long oldest = Math.max(1, range.oldest());
        long bytes = range.bytes() + value.length;
        while (oldest < event.sequence() && (event.sequence() - oldest >= EVENTS_MAX || bytes > BYTES_MAX)) {
            bytes -= stored(rows, oldest).length;
            rows.remove(RowKeys.event(oldest));
            rows.remove(RowKeys.departedTopics(oldest));
            oldest++;
        }
        rows.put(RowKeys.eventRange(), EventValues.of(new Range(oldest, event.sequence(), bytes)));
        return event;
    }

    /** @throws StateFault when the row is missing */
    static byte[] stored(Reads state, long sequence) {
        byte[] value = state.get(RowKeys.event(sequence));
        if (value == null) {
            throw new StateFault("event " + sequence + " is missing from the history");
        }
        return value;
    }
}
