package io.github.raftns.bench.load;

import java.time.Duration;

/**
 * Holds what the brokers of a flood saw.
 *
 * @param finished whether every server accepted every broker within the limit
 * @param elapsed until then, or until the limit
 * @param refusals answers with an error code, and connections that were closed or refused
 * @param timeouts registrations that were not answered in time
 */
public record FloodResult(boolean finished, Duration elapsed, long refusals, long timeouts) {}
