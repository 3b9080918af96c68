package io.github.raftns.rpc.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ThreadPoolTest {
    private final AtomicInteger threadsLeft = new AtomicInteger(1);
    private final ThreadFactory limited = task -> {
        if (threadsLeft.getAndDecrement() <= 0) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        return DaemonThreads.named("limited").newThread(task);
    };

    @Test
    void aPoolThatCannotGrowUsesTheThreadThatItHas() throws Exception {
        ThreadPool pool = ThreadPool.started(4, new LinkedBlockingQueue<>(), limited);

        assertThat(pool.submit(() -> "done").get(1, TimeUnit.MINUTES)).isEqualTo("done");
        pool.shutdown();
    }

    @Test
    void aPoolWithoutAThreadRejectsTasksUntilItCanStartOne() throws Exception {
        ThreadPool pool = new ThreadPool(1, 1, new LinkedBlockingQueue<>(), limited);
        threadsLeft.set(0);
        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);

        threadsLeft.set(1);

        assertThat(pool.submit(() -> "done").get(1, TimeUnit.MINUTES)).isEqualTo("done");
        pool.shutdown();
    }
}
