package io.github.raftns.lab.traffic;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Records the outcome and latency of requests sent at a fixed rate. Each is timed from when it was due, so a delay in
 * sending counts too. Written by any thread.
 */
public final class RequestResults {
    /**
     * One request.
     *
     * @param dueNanos by {@link System#nanoTime()}
     * @param nanos from then to its answer, or to its failure
     * @param failure empty when it was answered well
     */
    public record Answer(long dueNanos, long nanos, Optional<String> failure) {}

    /**
     * How those of some time fared.
     *
     * @param asked of them, however they ended
     * @param failures by reason
     * @param failedFor from the first one that failed to the end of the last; zero when none did
     * @param p50 half of those that did not fail were as quick
     * @param max the slowest of them
     */
    public record Summary(
            int asked,
            Map<String, Long> failures,
            Duration failedFor,
            Duration p50,
            Duration p99,
            Duration p999,
            Duration max) {
        public long failed() {
            return failures.values().stream().mapToLong(Long::longValue).sum();
        }

        @Override
        public String toString() {
            return asked + " asked, " + failed() + " failed"
                    + (failures.isEmpty() ? "" : " within " + failedFor.toMillis() + " ms " + failures) + ", p50 "
                    + millis(p50) + ", p99 " + millis(p99) + ", p99.9 " + millis(p999) + ", max " + millis(max)
                    + " ms";
        }

        private static String millis(Duration time) {
            return String.format("%.1f", time.toNanos() / 1e6);
        }
    }

    private final ConcurrentSkipListMap<Integer, Answer> all = new ConcurrentSkipListMap<>();

    /** @param number of the request, from 0 and without a gap, in the order in which they were due */
    public void add(int number, Answer answer) {
        all.put(number, answer);
    }

    /** Waits until every request that was due before that moment has ended. */
    public void awaitThoseBefore(long nanos, Duration timeout) {
        await("the answers to all that was asked")
                .atMost(timeout)
                .until(() -> all.entrySet().stream()
                        .filter(entry -> entry.getValue().dueNanos() - nanos >= 0)
                        .findFirst()
                        .filter(later -> all.headMap(later.getKey()).size() == later.getKey())
                        .isPresent());
    }

    /** Waits until so many requests have ended. */
    public void awaitFirst(int count, Duration timeout) {
        await(count + " answers").atMost(timeout).until(() -> all.size() >= count);
    }

    /** How long after that moment the first request that was due from then on was answered well. */
    public Duration firstSuccess(long sinceNanos) {
        return Duration.ofNanos(all.values().stream()
                .filter(answer ->
                        answer.dueNanos() - sinceNanos >= 0 && answer.failure().isEmpty())
                .mapToLong(answer -> answer.dueNanos() - sinceNanos + answer.nanos())
                .min()
                .orElseThrow(() -> new AssertionError("none was answered")));
    }

    /** Those that were due from one moment on and before another. */
    public Summary between(long fromNanos, long untilNanos) {
        List<Answer> asked = all.values().stream()
                .filter(answer -> answer.dueNanos() - fromNanos >= 0 && answer.dueNanos() - untilNanos < 0)
                .toList();
        Map<String, Long> failures = new TreeMap<>();
        long firstFailed = Long.MAX_VALUE;
        long lastFailed = Long.MIN_VALUE;
        for (Answer answer : asked) {
            if (answer.failure().isPresent()) {
                failures.merge(answer.failure().get(), 1L, Long::sum);
                firstFailed = Math.min(firstFailed, answer.dueNanos() - fromNanos);
                lastFailed = Math.max(lastFailed, answer.dueNanos() - fromNanos + answer.nanos());
            }
        }
        long[] sorted = asked.stream()
                .filter(answer -> answer.failure().isEmpty())
                .mapToLong(Answer::nanos)
                .sorted()
                .toArray();
        return new Summary(
                asked.size(),
                failures,
                Duration.ofNanos(failures.isEmpty() ? 0 : lastFailed - firstFailed),
                quickest(sorted, 0.5),
                quickest(sorted, 0.99),
                quickest(sorted, 0.999),
                quickest(sorted, 1));
    }

    /** What that share of them did not exceed; exact. */
    private static Duration quickest(long[] sorted, double share) {
        int place = (int) Math.ceil(share * sorted.length) - 1;
        return sorted.length == 0 ? Duration.ZERO : Duration.ofNanos(sorted[Math.max(0, place)]);
    }
}
