package io.github.raftns.agent.stock;

import java.util.Optional;

/** Describes a send that has been written to a broker's connection, and has no response yet. */
public final class PendingSend {
    final Integer opaque;
    final Object future;
    final Optional<SendOrigins.Origin> origin;

    private final String address;
    private final long startNanos;
    private int polls; // only the thread that polls uses it

    PendingSend(Integer opaque, Object future, Optional<SendOrigins.Origin> origin, String address, long startNanos) {
        this.opaque = opaque;
        this.future = future;
        this.origin = origin;
        this.address = address;
        this.startNanos = startNanos;
    }

    /** Returns the broker's address as routes have it, also for a send on the VIP channel. */
    public String address() {
        return address;
    }

    public long startNanos() {
        return startNanos;
    }

    /** Returns how many earlier polls have seen this send, and counts the present one. */
    public int countPoll() {
        return polls++;
    }

    /** Returns its topic if the client chose the queue, retries, and sends no transaction. */
    public Optional<String> topicIfRepeatable() {
        return origin.filter(SendOrigins.Origin::isRepeatable).map(known -> known.topic);
    }
}
