package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.stream.Stream;

/** Reads the {@link Event}s that a node keeps, as of one moment. One thread uses it, and closes it soon. */
public interface EventHistory extends AutoCloseable {
    /** Returns the sequence of the oldest event that is kept, or 0 before the first event. */
    long oldest();

    /**
     * Returns the events, the newest first. They are read as they are consumed.
     *
     * @param upTo the index of the caller's view, since the store may be ahead of that
     */
    Stream<Event> newestFirst(LogIndex upTo);

    /** Returns an event that is kept. */
    Event get(long sequence);

    /**
     * Returns the names that are kept beside the event of a broker's departure. Within their bound, these and the
     * event's own names include every topic that no other broker name had then. Others may be among them.
     */
    List<TopicName> departedTopics(long sequence);

    @Override
    void close();
}
