package io.github.raftns.client.call;

import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.wire.SessionOpened;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Assigns the sequence numbers of one write session, and tracks those that have no outcome yet. Guarded by
 * {@link SessionCaller}.
 */
final class Session {
    private final long id;
    private final int window;
    /** Numbers of changes that have no outcome yet. */
    private final TreeSet<Long> open = new TreeSet<>();

    private long next = 1;

    Session(SessionOpened opened) {
        this.id = opened.getSession();
        this.window = Math.max(1, opened.getWindow());
    }

    long id() {
        return id;
    }

    /** Returns whether the window is full, so that a node would refuse the next sequence number. */
    boolean isFull() {
        return next - lowest() >= window;
    }

    /** Returns whether the session has no write in flight. */
    boolean isIdle() {
        return open.isEmpty();
    }

    long take() {
        open.add(next);
        return next++;
    }

    /** Frees a sequence number whose write has an outcome or was given up. */
    void settle(long number) {
        open.remove(number);
    }

    /** Returns the call with the ext-fields that make it this session's write of that sequence number. */
    Call numbered(Call call, long number, Duration timeout) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put(ExtensionFields.SESSION, Long.toString(id));
        fields.put(ExtensionFields.SEQUENCE, Long.toString(number));
        fields.put(ExtensionFields.LOWEST, Long.toString(lowest()));
        return call.with(fields).within(timeout);
    }

    /** Returns the lowest sequence number in flight. The cluster refuses a late write with a lower one. */
    private long lowest() {
        return open.isEmpty() ? next : open.first();
    }
}
