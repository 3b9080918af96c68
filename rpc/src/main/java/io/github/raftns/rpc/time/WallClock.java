package io.github.raftns.rpc.time;

/** Gives the time of day, for times that people read or that survive a restart, never for measuring. Any thread. */
public interface WallClock {
    /** Returns the milliseconds since 1970. */
    long millis();
}
