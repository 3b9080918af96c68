package io.github.raftns.bench.load;

import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * What one run saw.
 *
 * @param answers that came, each read to its last byte
 * @param failures requests that got a code other than 0, or no answer
 * @param elapsed from the first request to the last answer
 * @param micros from the time at which each request was due to the last byte of its answer
 * @param late micros from the time at which a request was due at a fixed rate to the time at which it was sent. The
 *     generator waits for no answer, so this is what it waited for a core
 */
public record LoadResult(long answers, long failures, Duration elapsed, Histogram micros, Histogram late) {
    public double perSecond() {
        return answers * 1e9 / elapsed.toNanos();
    }

    /**
     * Returns this result.
     *
     * @param requests what they were, for the message
     * @throws IllegalStateException if a request failed
     */
    public LoadResult requireSuccess(String requests) {
        if (failures > 0) {
            throw new IllegalStateException(failures + " " + requests + " failed");
        }
        return this;
    }

    /** Whether not one request was answered with success. */
    public boolean isFruitless() {
        return failures >= answers;
    }
}
