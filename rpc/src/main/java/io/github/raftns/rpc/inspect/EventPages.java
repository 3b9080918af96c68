package io.github.raftns.rpc.inspect;

/** States the limit of a reply to {@code LIST_EVENTS}. */
public final class EventPages {
    /** A node returns no more events at once. */
    public static final int SIZE_MAX = 1_000;

    private EventPages() {}
}
