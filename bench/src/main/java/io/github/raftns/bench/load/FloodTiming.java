package io.github.raftns.bench.load;

import java.time.Duration;

/**
 * Sets when the brokers of a flood repeat their registrations and give up.
 *
 * @param period at which each broker registers, whether it was accepted or not
 * @param timeout of one registration
 * @param limit after which the flood is given up
 */
public record FloodTiming(Duration period, Duration timeout, Duration limit) {
    /** The defaults of a stock broker, and a limit that gives each broker four attempts. */
    public static final FloodTiming STOCK =
            new FloodTiming(Duration.ofSeconds(30), Duration.ofSeconds(24), Duration.ofSeconds(115));
}
