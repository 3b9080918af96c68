package io.github.raftns.rpc.model;

import java.time.Duration;

/** Holds the timing of RocketMQ's own brokers and NameServer, and the waits that follow from it. */
public final class StockTiming {
    /** How long a broker of 5.0 or later waits for the reply to a registration. No broker waits longer. */
    public static final long REPLY_TIMEOUT_MILLIS = 24_000;

    public static final Duration REPLY_TIMEOUT = Duration.ofMillis(REPLY_TIMEOUT_MILLIS);

    /** The default of {@code registerNameServerPeriod}. A broker reconnects only when it next registers. */
    public static final Duration DEFAULT_PERIOD = Duration.ofSeconds(30);

    /** A broker cuts any longer {@code registerNameServerPeriod} to this. */
    public static final Duration LONGEST_PERIOD = Duration.ofSeconds(60);

    /** How long a NameServer keeps a silent broker that has announced no timeout. */
    public static final Duration LEASE = Duration.ofMinutes(2);

    /**
     * A broker without a role waits 3 s for its controller's reply, and asks again after 5 s. No setting changes that.
     * The other 2 s are a margin.
     */
    public static final Duration ROLE_REQUEST_GAP = Duration.ofSeconds(10);

    /** The time that is allowed for each step of a registration: connecting, sending, and the leader's decision. */
    private static final Duration STEP = Duration.ofSeconds(5);

    /** The longest time between two registrations of a live broker on one connection. */
    public static final Duration LONGEST_GAP = LONGEST_PERIOD.plus(STEP);

    /** The time within which a broker with the default period registers on a new connection. */
    public static final Duration DEFAULT_RECONNECT = reconnectTime(DEFAULT_PERIOD);

    /** The time within which every live broker registers on a new connection. */
    public static final Duration LONGEST_RECONNECT = reconnectTime(LONGEST_PERIOD);

    /** The time within which the leader has also accepted or refused that registration. */
    public static final Duration LONGEST_UNTIL_DECIDED = LONGEST_RECONNECT.plus(STEP);

    private StockTiming() {}

    /**
     * Returns how long a live broker may need to register again after it has lost its connection.
     *
     * @param observedPeriod zero if unknown. It counts as at least the default period, and at most the longest
     */
    public static Duration reconnectTime(Duration observedPeriod) {
        Duration period = observedPeriod.compareTo(DEFAULT_PERIOD) < 0 ? DEFAULT_PERIOD : observedPeriod;
        return (period.compareTo(LONGEST_PERIOD) > 0 ? LONGEST_PERIOD : period).plus(STEP.multipliedBy(2));
    }
}
