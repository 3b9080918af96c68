package io.github.raftns.namesrv.metrics;

/**
 * Summarises values that another library has measured.
 *
 * @param count of all values so far
 * @param median of the recent values, as is {@code p99}
 */
public record Distribution(long count, double median, double p99) {
    public static final Distribution EMPTY = new Distribution(0, Double.NaN, Double.NaN);
}
