package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.store.StoreSnapshot;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads the history of events from a snapshot of the store, so that the history takes no heap. */
public final class StoredEvents implements EventHistory {
    private final StoreSnapshot state;

    /** Takes ownership of the snapshot, which {@link #close} releases. */
    public StoredEvents(StoreSnapshot state) {
        this.state = state;
    }

    @Override
    public long oldest() {
        return EventRows.Range.of(state).oldest();
    }

    @Override
    public Stream<Event> newestFirst(LogIndex upTo) {
        EventRows.Range range = EventRows.Range.of(state);
        long oldest = Math.max(1, range.oldest());
        return LongStream.iterate(range.newest(), sequence -> sequence >= oldest, sequence -> sequence - 1)
                .mapToObj(this::get)
                .dropWhile(event -> event.index().compareTo(upTo) > 0);
    }

    @Override
    public Event get(long sequence) {
        return EventValues.event(sequence, EventRows.stored(state, sequence));
    }

    @Override
    public List<TopicName> departedTopics(long sequence) {
        byte[] key = RowKeys.departedTopics(sequence);
        byte[] value = state.get(key);
        return value == null ? List.of() : EventValues.departedTopics(key, value);
    }

    @Override
    public void close() {
        state.close();
    }
}
