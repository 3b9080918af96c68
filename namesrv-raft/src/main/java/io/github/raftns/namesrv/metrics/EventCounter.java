package io.github.raftns.namesrv.metrics;

/** Increments one counter without looking it up again. Thread-safe. */
public interface EventCounter {
    void add();
}
