package io.github.raftns.bench.cluster;

import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** One side of a comparison: a server, or a cluster that is asked through one of its nodes. Main thread. */
public interface Server extends AutoCloseable {
    /** As tables call it. */
    String name();

    /** Where it is asked. */
    HostPort address();

    /** Where brokers register: each with all of these. */
    default List<HostPort> addresses() {
        return List.of(address());
    }

    /** What all of its processes have spent so far. They are asked for it, which is work that the next answer counts. */
    Spent spent();

    /** CPU time of each of them so far, always in the same order. The kernel tells it, in steps of 10 ms; they do nothing for it. */
    List<Duration> cpuByEach();

    /** Brokers that were fenced or expired so far; 0 for a server that does not report it. */
    default long removals() throws InterruptedException {
        return 0;
    }

    /** How many topics the asked process has; empty when it does not tell. */
    default OptionalLong topics() throws InterruptedException {
        return OptionalLong.empty();
    }

    /** @throws AssertionError when its processes do not have the same state */
    default void verify() throws InterruptedException {
        // one process agrees with itself
    }

    /** Bytes on the heap of the asked process that are in use after a full collection. */
    long liveHeapBytes();

    /** Bytes of memory that the asked process has, on its heap and off it. */
    long residentBytes();

    /**
     * SIGKILL to one of its processes, and a new start of it. Of a cluster that is one that does not lead.
     *
     * @param topic one that it knew
     * @return from the new start to the first answer to a lookup of that topic
     */
    Duration restart(String topic) throws InterruptedException;

    /** Asks it no more; its processes end with their lab. */
    @Override
    void close();
}
