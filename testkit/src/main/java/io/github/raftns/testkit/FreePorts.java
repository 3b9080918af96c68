package io.github.raftns.testkit;

import java.util.List;
import java.util.stream.IntStream;

/** Ports for the tests of this JVM, which stay theirs also while a server is down. All threads. */
public final class FreePorts {
    private static final PortBlock BLOCK = PortBlock.claim();

    private FreePorts() {}

    public static synchronized int one() {
        return BLOCK.one();
    }

    /** All different. */
    public static synchronized List<Integer> take(int count) {
        return IntStream.range(0, count).mapToObj(any -> BLOCK.one()).toList();
    }

    /** A base port for {@code bin/cluster} with so many nodes. */
    public static synchronized int clusterBase(int nodes) {
        return BLOCK.clusterBase(nodes);
    }
}
