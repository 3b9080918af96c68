package io.github.raftns.namesrv.command;

import java.util.stream.Stream;

/** Reads the {@link Event}s that a node keeps, as of one moment. One thread uses it, and closes it soon. */
public interface EventHistory extends AutoCloseable {
    /** Returns the sequence of the oldest event that is kept, or 0 before the first event. */
    long oldest();

    /** Returns the sequence of the newest event, or 0 before the first. */
    long newest();

    /** Returns the events with a greater sequence than this, the newest first. They are read as they are consumed. */
    Stream<Event> backTo(long sequence);

    @Override
    void close();
}
