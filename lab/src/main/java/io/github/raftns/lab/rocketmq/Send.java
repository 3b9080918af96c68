package io.github.raftns.lab.rocketmq;

import java.util.regex.Pattern;

/**
 * Describes one finished send of a {@link StockApplication}, with times from the wall clock.
 *
 * @param broker the name of the broker that acknowledged it, or empty. A gRPC client reports {@code unknown}
 * @param failure what the client told its caller, or empty
 */
public record Send(String id, String topic, long startMillis, long endMillis, String broker, String failure) {
    private static final long TIMEOUT_MILLIS = 2_900;
    private static final Pattern TIMEOUT = Pattern.compile("(?i)timeout|DEADLINE_EXCEEDED");

    public boolean failed() {
        return !failure.isEmpty();
    }

    /** Returns whether it was acknowledged, but only after more than a second. */
    public boolean isSlow() {
        return !failed() && endMillis - startMillis > 1_000;
    }

    /** A client closes its connection at a timeout, so other sends that have waited as long fail with other texts. */
    public boolean timedOut() {
        return failed() && (TIMEOUT.matcher(failure).find() || endMillis - startMillis >= TIMEOUT_MILLIS);
    }
}
