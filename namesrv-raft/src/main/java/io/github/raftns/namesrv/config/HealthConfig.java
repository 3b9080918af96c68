package io.github.raftns.namesrv.config;

import java.time.Duration;

/**
 * What the node demands of itself.
 *
 * @param stuckAfter how long a vital part may stand still
 * @param minFreeBytes of the data directory's file system; 0 = not watched
 */
public record HealthConfig(Duration stuckAfter, long minFreeBytes) {}
