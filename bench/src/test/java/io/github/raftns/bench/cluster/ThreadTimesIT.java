package io.github.raftns.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Checks the benchmarks' reading of CPU times against threads of this JVM. */
@Timeout(60)
@EnabledOnOs(OS.LINUX)
final class ThreadTimesIT {
    private static final List<Long> THIS_JVM = List.of(ProcessHandle.current().pid());
    private static final Duration WORK = Duration.ofMillis(200);

    @Test
    void aThreadIsFoundByTheBeginningOfItsNameAndCountsFromTheEarlierReading() throws Exception {
        ExecutorService apply =
                Executors.newSingleThreadExecutor(task -> new Thread(task, "JRaft-FSMCaller-Disruptor-0"));
        try {
            ThreadTimes beforeItsStart = new ThreadTimes(THIS_JVM);
            apply.submit(ThreadTimesIT::work).get();
            ThreadTimes afterItsWork = new ThreadTimes(THIS_JVM);

            Map<ThreadTimes.Kind, Duration> used = afterItsWork.since(beforeItsStart);
            assertThat(used).containsKeys(ThreadTimes.Kind.COMPILER, ThreadTimes.Kind.OTHER);
            assertThat(used.get(ThreadTimes.Kind.APPLY)).isBetween(WORK.dividedBy(2), WORK.multipliedBy(5));
            assertThat(afterItsWork.since(afterItsWork).values()).containsOnly(Duration.ZERO);
        } finally {
            apply.shutdownNow();
        }
    }

    @Test
    void eachWaitOfAThreadCountsAsAWakeUp() throws InterruptedException {
        int waits = 50;
        ThreadTimes before = new ThreadTimes(THIS_JVM);
        for (int wait = 0; wait < waits; wait++) {
            assertThat(new CountDownLatch(1).await(2, TimeUnit.MILLISECONDS)).isFalse();
        }
        ThreadTimes after = new ThreadTimes(THIS_JVM);

        // A thread that is preempted until its timeout does not wait.
        assertThat(after.wakeUpsSince(before)).isGreaterThan(waits / 2);
        assertThat(after.wakeUpsSince(after)).isZero();
    }

    private static void work() {
        while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < WORK.toNanos()) {
            Thread.onSpinWait();
        }
    }
}
