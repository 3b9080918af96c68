package io.github.raftns.namesrv.replication.leadership;

import java.util.List;
import java.util.Optional;

/**
 * Exposes digests of this node's state, so that nodes can be compared at a common log index. At a comparison entry
 * ({@code CompareState}), every node keeps its state so that the digest can be recomputed. Any thread.
 */
public interface StateAudit {
    /** Returns the digest after the entry at this index, if it is among the last 4,096 since the start. */
    Optional<String> digestAt(long index);

    /** Oldest and newest index that {@link #digestAt} knows. */
    Range known();

    /** Recomputes the digests at a comparison entry; empty if its state is not kept. May block for seconds. */
    Optional<Recount> recount(long index);

    /** Returns the rows of one bucket at a comparison entry; empty if its state is not kept. */
    Optional<Bucket> bucket(long index, int bucket);

    /** Both ends inclusive. */
    record Range(long oldest, long newest) {}

    /**
     * Holds the digest that was maintained while applying ({@code running}), and those recomputed from the rows and the
     * view, each as 32 hexadecimal digits. A row belongs to one of 256 buckets by the first byte of its digest.
     */
    record Recount(String running, String rows, String view, List<String> rowBuckets, List<String> viewBuckets) {}

    record Bucket(List<Row> rows, List<Row> viewRows) {}

    /** @param key the row's key in readable form */
    record Row(String key, String digest) {}
}
