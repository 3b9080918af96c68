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

    /** Whether a node would refuse one more number now. */
    boolean isFull() {
        return next - lowest() >= window;
    }

    /** Whether nobody waits for an outcome. */
    boolean isIdle() {
        return open.isEmpty();
    }

    long take() {
        open.add(next);
        return next++;
    }

    /** Its outcome is known, or nobody will ask for it again. */
    void settle(long number) {
        open.remove(number);
    }

    /** The call as this write of the session. */
    Call numbered(Call call, long number, Duration timeout) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put(ExtensionFields.SESSION, Long.toString(id));
        fields.put(ExtensionFields.SEQUENCE, Long.toString(number));
        fields.put(ExtensionFields.LOWEST, Long.toString(lowest()));
        return call.with(fields).within(timeout);
    }

    /** What arrives late below it must not be applied any more. */
    private long lowest() {
        return open.isEmpty() ? next : open.first();
    }
}
