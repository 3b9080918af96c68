package io.github.raftns.bench.cluster;

import java.time.Duration;

/**
 * Holds the sizes of a node's Raft log and snapshot on disk.
 *
 * @param logBytes of its Raft log
 * @param snapshotBytes of its last snapshot
 * @param snapshotTook how long it took
 */
public record Kept(long logBytes, long snapshotBytes, Duration snapshotTook) {}
