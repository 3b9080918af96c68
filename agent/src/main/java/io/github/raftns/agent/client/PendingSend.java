package io.github.raftns.agent.client;

/** Describes a send that has been written to a broker's connection, and has no response yet. */
public abstract class PendingSend {
    /** The broker's address as routes have it, also for a send on the VIP channel. */
    public final String address;

    public final String topic;
    public final long startNanos;
    private int polls; // only the thread that polls uses it

    protected PendingSend(String address, String topic, long startNanos) {
        this.address = address;
        this.topic = topic;
        this.startNanos = startNanos;
    }

    /** Returns how many earlier polls have seen this send, and counts the present one. */
    public final int countPoll() {
        return polls++;
    }

    public abstract long timeoutMillis();

    /** Returns whether the client chose the queue, has a retry left, and sends no transaction. */
    public abstract boolean isRepeatable();

    /** Ends the wait, so that the client's own retry chooses another broker. Returns false if it has ended meanwhile. */
    public abstract boolean repeat();
}
