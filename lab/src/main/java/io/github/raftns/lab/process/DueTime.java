package io.github.raftns.lab.process;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/** Blocks the calling thread until a given time. */
public final class DueTime {
    private DueTime() {}

    /** Waits until then, by {@link System#nanoTime()}; parkNanos may return early, hence the loop. */
    public static void await(long dueNanos) {
        long left = dueNanos - System.nanoTime();
        while (left > 0) {
            LockSupport.parkNanos(left);
            left = dueNanos - System.nanoTime();
        }
    }

    /** Waits for this long, or not at all when it is negative. */
    public static void after(Duration time) {
        if (!time.isNegative()) {
            long begin = System.nanoTime();
            Awaitility.await("time")
                    .atMost(time.plusSeconds(30))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> System.nanoTime() - begin >= time.toNanos());
        }
    }
}
