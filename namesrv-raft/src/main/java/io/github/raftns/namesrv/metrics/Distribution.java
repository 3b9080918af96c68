package io.github.raftns.namesrv.metrics;

/**
 * Summarises values that another library has measured.
 *
 * @param count the number of all values so far
 * @param median the median of the recent values only; {@code p99} covers the same values
 */
public record Distribution(long count, double median, double p99) {
    public static final Distribution EMPTY = new Distribution(0, Double.NaN, Double.NaN);
}
