package io.github.raftns.namesrv.metrics;

/** One counter, looked up once and cheap to raise. Any thread. */
public interface EventCounter {
    void add();
}
