package io.github.raftns.namesrv.node.config;

import java.time.Duration;

/**
 * Holds the thresholds of a node's checks of its own health.
 *
 * @param stuckAfter how long a vital thread may make no progress
 * @param minFreeBytes the least free space on the data directory's file system; 0 disables the check
 */
public record HealthConfig(Duration stuckAfter, long minFreeBytes) {}
