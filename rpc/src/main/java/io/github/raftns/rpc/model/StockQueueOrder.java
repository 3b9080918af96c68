package io.github.raftns.rpc.model;

import java.util.Comparator;
import java.util.List;

/**
 * Orders the broker names of a route as a stock NameServer from 4.9.4 on does. The Go client numbers its queues in the
 * order of the reply, so another order would send a key to another broker.
 *
 * <p>Stock iterates over a {@link java.util.HashMap} of the names. This class computes the buckets of that map itself,
 * so that nodes give equal bytes on any JVM. Two things depend on a stock server's past and cannot be matched: names in
 * one bucket come in the order of their registrations, and its map does not shrink when names leave.
 */
public final class StockQueueOrder {

    private static final int INITIAL_BUCKETS = 16;
    private static final double LOAD_FACTOR = 0.75;

    private StockQueueOrder() {}

    /** Returns the order for a topic that so many broker names have. Names in one bucket compare as equal. */
    public static Comparator<String> among(int nameCount) {
        int buckets = bucketsFor(nameCount);
        return Comparator.comparingInt(name -> {
            int hash = name.hashCode();
            return (hash ^ (hash >>> Short.SIZE)) & (buckets - 1);
        });
    }

    /** Returns whether these broker names of a route are in this order, with those of one bucket in any. */
    public static boolean isFollowedBy(List<String> names) {
        return names.stream().sorted(among(names.size())).toList().equals(names);
    }

    private static int bucketsFor(int nameCount) {
        int buckets = INITIAL_BUCKETS;
        while (nameCount > buckets * LOAD_FACTOR) {
            buckets *= 2;
        }
        return buckets;
    }
}
