package io.github.raftns.bench.outage;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Computes figures from what applications sent and read after an event. A send is dated by its start.
 *
 * @param eventMillis the time of the event
 * @param limit the time after the event within which a recovery counts; a later one is reported as cut short
 */
record Observation(long eventMillis, Duration limit) {
    /** A send that times out is known only this long after its start. */
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(3);

    /** An application has recovered when it has gone on sending for this long without an affected send. */
    private static final Duration CONFIRMATION = SEND_TIMEOUT.plusSeconds(5);

    /** Tells whether even a recovery at the limit would have been confirmed by now. */
    boolean isOver(long nowMillis) {
        return nowMillis > limitMillis() + CONFIRMATION.plusSeconds(1).toMillis();
    }

    /** Returns the seconds from the event until a moment, which is empty if it has not come. */
    Value until(OptionalLong millis) {
        if (millis.isEmpty() || millis.getAsLong() > limitMillis()) {
            return new Value(limit.toMillis() / 1e3, true);
        }
        return Value.of(Math.max(0, millis.getAsLong() - eventMillis) / 1e3);
    }

    /** Returns the seconds until the last affected send of one application, or 0 if there was none. */
    Value untilLast(List<Send> sends, Predicate<Send> affected) {
        long last = sends.stream().filter(affected).mapToLong(Send::startMillis).reduce(eventMillis, Math::max);
        boolean confirmed =
                sends.stream().anyMatch(send -> !send.failed() && send.startMillis() >= last + CONFIRMATION.toMillis());
        return until(confirmed ? OptionalLong.of(last) : OptionalLong.empty());
    }

    /** Returns the seconds until one application first read from this broker. */
    Value untilFirst(List<Receipt> receipts, String broker) {
        return until(receipts.stream()
                .filter(receipt -> receipt.broker().equals(broker))
                .mapToLong(Receipt::millis)
                .min());
    }

    /** Returns the seconds from the end of a fault until a later send was stored at that broker. */
    Value untilUsedAgain(List<Send> sends, String broker, long recoveredMillis) {
        return new Observation(recoveredMillis, Duration.ofSeconds(Math.round((limitMillis() - recoveredMillis) / 1e3)))
                .until(sends.stream()
                        .filter(send -> send.broker().equals(broker) && send.startMillis() >= recoveredMillis)
                        .mapToLong(Send::endMillis)
                        .min());
    }

    /**
     * Returns the longest time, in seconds, from the end of a send to this broker until its first read. A message that
     * has not been read counts until the last send.
     */
    Value longestDelay(List<Send> sends, List<Receipt> receipts, String broker) {

        long known = sends.stream().mapToLong(Send::endMillis).max().orElse(eventMillis);
        Traffic stored = new Traffic(sends, receipts)
                .where(send -> send.broker().equals(broker) && send.startMillis() >= eventMillis);
        return Value.of(stored.longestDelayMillis(known) / 1e3);
    }

    /**
     * Sums up one side. The counts are those of a mean application, rounded up.
     *
     * @param recoveries one for each application
     * @param sends those of all applications; empty for consumers
     */
    Figures figures(List<Value> recoveries, List<Send> sends) {
        List<Value> sorted = recoveries.stream()
                .sorted(Comparator.comparing(Value::cutShort).thenComparingDouble(Value::amount))
                .toList();
        Figures figures = Figures.NONE
                .with(Figure.SLOWEST_RECOVERY, sorted.getLast())
                .with(Figure.MEDIAN_RECOVERY, sorted.get(sorted.size() / 2))
                .with(Figure.FASTEST_RECOVERY, sorted.get(0));
        if (sends.isEmpty()) {
            return figures;
        }
        Traffic affected = affected(sends);
        return figures.with(
                        Figure.FAILED_SENDS,
                        Math.ceil((double) affected.failed().size() / recoveries.size()))
                .with(Figure.SLOW_SENDS, Math.ceil((double) affected.slow().size() / recoveries.size()))
                .with(timeline(sends));
    }

    /** Adds the median, the least and the most failed sends of these producers. */
    Figures withRangeOfFailures(Figures figures, List<List<Send>> producers) {
        int[] failed = producers.stream()
                .mapToInt(sends -> affected(sends).failed().size())
                .sorted()
                .toArray();
        return figures.with(Figure.MEDIAN_FAILED, (failed[(failed.length - 1) / 2] + failed[failed.length / 2]) / 2.0)
                .with(Figure.FEWEST_FAILED, failed[0])
                .with(Figure.MOST_FAILED, failed[failed.length - 1]);
    }

    private Traffic affected(List<Send> sends) {
        return new Traffic(sends, List.of())
                .where(send -> send.endMillis() >= eventMillis && send.startMillis() < limitMillis());
    }

    /** Leaves out the last seconds, of which only the successful sends are known yet. */
    private Timeline timeline(List<Send> sends) {
        long begin = eventMillis - Timeline.LEAD_IN.toMillis();
        long known = sends.stream().mapToLong(Send::endMillis).max().orElseThrow() - SEND_TIMEOUT.toMillis();
        long step = Timeline.STEP.toMillis();
        Map<Long, Double> percentByStep = sends.stream()
                .collect(Collectors.groupingBy(
                        send -> Math.floorDiv(send.startMillis() - begin, step),
                        Collectors.averagingInt(send -> send.failed() ? 100 : 0)));
        return new Timeline(LongStream.range(0, (Math.min(known, limitMillis()) - begin) / step)
                .mapToObj(index -> (int) Math.ceil(percentByStep.getOrDefault(index, 0.0)))
                .toList());
    }

    private long limitMillis() {
        return eventMillis + limit.toMillis();
    }
}
