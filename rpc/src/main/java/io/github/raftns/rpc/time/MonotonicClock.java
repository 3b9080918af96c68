package io.github.raftns.rpc.time;

/** Gives a time that never goes back, for timeouts and ages. Any thread. */
public interface MonotonicClock {
    /** Returns nanoseconds since an arbitrary origin. Only differences are meaningful. */
    long nanoTime();
}
