package io.github.raftns.client;

import static io.github.raftns.client.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.testing.Waits;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.LIMIT_SECONDS)
class GrowingThreadPoolTest {
    private static final int WORKERS_MAX = 4;
    private static final Duration NEVER_REACHED = Duration.ofHours(1);

    private final GrowingThreadPool pool = new GrowingThreadPool("test-pool", WORKERS_MAX);
    private final Semaphore release = new Semaphore(0);
    private final Queue<Thread> started = new ConcurrentLinkedQueue<>();
    private final AtomicInteger interrupted = new AtomicInteger();

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    void oneFreeThreadRunsAllTasksThatDoNotBlock() {
        AtomicInteger done = new AtomicInteger();
        for (int blocked = 1; blocked < WORKERS_MAX; blocked++) {
            pool.execute(this::block);
            IntStream.range(0, 1_000).forEach(i -> pool.execute(done::incrementAndGet));
        }

        await().until(() -> done.get() == (WORKERS_MAX - 1) * 1_000);
    }

    @Test
    void atTheLimitATaskWaitsForAThreadThatBecomesFree() {
        IntStream.rangeClosed(0, WORKERS_MAX).forEach(i -> pool.execute(this::block));
        await().until(() -> started.size() == WORKERS_MAX);

        release.release();

        await().until(() -> started.size() == WORKERS_MAX + 1);
        assertThat(started.stream().distinct()).hasSize(WORKERS_MAX).allMatch(Thread::isDaemon);
    }

    @Test
    void tasksThatThrowUseUpNoThread() {
        for (int i = 0; i <= WORKERS_MAX; i++) {
            pool.execute(() -> {
                throw new AssertionError("planted");
            });
        }

        assertThat(CompletableFuture.runAsync(() -> {}, pool)).succeedsWithin(Waits.LIMIT);
        pool.awaitIdle(NEVER_REACHED);
    }

    @Test
    void closingInterruptsBlockedTasksAndEndsTheThreadsButLaterTasksStillRun() {
        pool.execute(this::block);
        pool.execute(this::block);
        await().until(() -> started.size() == 2);

        pool.close();

        await().until(() -> started.stream().noneMatch(Thread::isAlive));
        assertThat(interrupted).hasValue(2);
        assertThat(CompletableFuture.runAsync(() -> {}, pool)).succeedsWithin(Waits.LIMIT);
    }

    @Test
    void aTaskThatClosesThePoolNeitherAwaitsNorInterruptsItself() {
        CompletableFuture<Boolean> wasInterrupted = CompletableFuture.supplyAsync(
                () -> {
                    pool.awaitIdle(NEVER_REACHED);
                    pool.close();
                    return Thread.interrupted();
                },
                pool);

        assertThat(wasInterrupted).succeedsWithin(Waits.LIMIT).isEqualTo(false);
    }

    private void block() {
        started.add(Thread.currentThread());
        try {
            release.acquire();
        } catch (InterruptedException closed) {
            interrupted.incrementAndGet();
        }
    }
}
