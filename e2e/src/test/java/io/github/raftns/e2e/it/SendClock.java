package io.github.raftns.e2e.it;

import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Measures time by the sends of an application, so that a test can bound a delay on a busy machine too. The clock runs
 * between two acknowledged sends that were both quick and close together. It thus keeps up with the wall clock on
 * an idle machine, and slows down while the application or its brokers wait for a core. So that a bound always means
 * something, it counts at least a fifth of the wall clock's time, and all of it in the long form.
 */
public final class SendClock {
    static final long SEND_TIMEOUT_MILLIS = 3_000;

    private static final long QUICK_MILLIS = 20;

    /** The application must send at least five times a second. */
    private static final long GAP_MILLIS_MAX = 250;

    /** Holds this clock's milliseconds, by those of the wall clock. */
    private final NavigableMap<Long, Long> readings = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

    private final long nowMillis;
    private final int slowdownMax;

    /** Knows the sends that have ended by now. */
    public SendClock(StockApplication application) {
        this(application.sends());
    }

    SendClock(List<Send> sends) {
        this(sends, System.currentTimeMillis(), TestJvm.isFullForm() ? 1 : 5);
    }

    SendClock(List<Send> sends, long nowMillis, int slowdownMax) {
        this.nowMillis = nowMillis;
        this.slowdownMax = slowdownMax;
        List<Send> acknowledged = sends.stream()
                .filter(send -> !send.failed())
                .sorted(Comparator.comparingLong(Send::endMillis))
                .toList();
        long reading = 0;
        for (int at = 1; at < acknowledged.size(); at++) {
            Send former = acknowledged.get(at - 1);
            Send send = acknowledged.get(at);
            long gap = send.endMillis() - former.endMillis();
            if (isQuick(former) && isQuick(send) && gap <= GAP_MILLIS_MAX) {
                reading += gap;
            }
            readings.put(send.endMillis(), reading);
        }
    }

    /** Returns how far it has run between two times of the wall clock, which is never more than their difference. */
    public long millisBetween(long fromMillis, long untilMillis) {
        Map.Entry<Long, Long> first = readings.ceilingEntry(fromMillis);
        long quick = first == null ? 0 : readings.floorEntry(untilMillis).getValue() - first.getValue();
        long wall = Math.min(untilMillis, nowMillis) - fromMillis;
        return Math.max(0, Math.max(quick, wall / slowdownMax));
    }

    public long millisSince(long fromMillis) {
        return millisBetween(fromMillis, Long.MAX_VALUE);
    }

    /** Returns whether this clock stood still for most of the time in which a send waited for its timeout. */
    public boolean explainsTimeoutOf(Send send) {
        return send.endMillis() - send.startMillis() > 2_500 && stoodStillBeforeEndOf(send);
    }

    /**
     * Returns whether a send failed at the end of a time in which this clock mostly stood still. A client that has had a
     * timeout closes its connection, so younger sends fail with it.
     */
    public boolean stoodStillBeforeEndOf(Send send) {
        return millisBetween(send.endMillis() - SEND_TIMEOUT_MILLIS, send.endMillis()) < SEND_TIMEOUT_MILLIS / 3;
    }

    private static boolean isQuick(Send send) {
        return send.endMillis() - send.startMillis() <= QUICK_MILLIS;
    }
}
