package io.github.raftns.e2e.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.SoftAssertions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the activities of the soak. A round that fails is logged and counted, and the next one runs, because calls may
 * time out on a busy machine. Owned by the test thread.
 */
final class Activities implements AutoCloseable {
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(20);
    static final Duration WAIT_LIMIT = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(Activities.class);

    /** Runs one round of an activity. The rounds are numbered from 0. */
    interface Round {
        void run(int number) throws Exception;
    }

    private record Tally(String name, AtomicInteger done, AtomicInteger failed) {}

    private final List<Tally> tallies = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final long endNanos;

    /** @param length after which no further round begins */
    Activities(Duration length) {
        endNanos = System.nanoTime() + length.toNanos();
    }

    /** Repeats an activity on a thread of its own. */
    void start(String name, Duration period, Round round) {
        Tally tally = newTally(name);
        Thread thread = new Thread(() -> repeat(tally, period, round), "soak-" + name);
        threads.add(thread);
        thread.start();
    }

    /** Repeats an activity on this thread, and then waits for the last rounds of the others. */
    void runToEnd(String name, Duration period, Round round) throws InterruptedException {
        repeat(newTally(name), period, round);
        for (Thread thread : threads) {
            thread.join(period.plus(WAIT_LIMIT).toMillis());
        }
    }

    private Tally newTally(String name) {
        Tally tally = new Tally(name, new AtomicInteger(), new AtomicInteger());
        tallies.add(tally);
        return tally;
    }

    @SuppressWarnings("IllegalCatch") // whatever fails a round is logged and counted
    private void repeat(Tally tally, Duration period, Round round) {
        long dueNanos = System.nanoTime() + period.toNanos() / 4;
        for (int number = 0; dueNanos - endNanos < 0; number++) {
            try {
                if (closed.await(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    return;
                }
                round.run(number);
                tally.done().incrementAndGet();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return;
            } catch (Exception | AssertionError failure) {
                tally.failed().incrementAndGet();
                LOG.warn("round {} of the {} has failed", number, tally.name(), failure);
            }
            dueNanos += Math.max(period.toNanos(), System.nanoTime() - dueNanos);
        }
    }

    /** Asserts that most rounds have worked, since the resources of an idle cluster level off too. */
    void check(SoftAssertions softly) {
        for (Tally tally : tallies) {
            LOG.info("{}: {} rounds done, {} failed", tally.name(), tally.done(), tally.failed());
            softly.assertThat(tally.done().get())
                    .as("the done rounds of the %s, against the failed ones", tally.name())
                    .isGreaterThan(tally.failed().get());
        }
        softly.assertThat(threads).as("the threads of the activities").noneMatch(Thread::isAlive);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
