package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.HashedWheelTimer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BoltThreadsTest {
    private final HashedWheelTimer timer = new HashedWheelTimer(10, TimeUnit.MILLISECONDS);

    @AfterEach
    void stop() {
        timer.stop();
    }

    @Test
    void aNewTimerGetsTheLongerTickAndStillExpiresItsTimeouts() {
        BoltThreads.lengthenTick(timer);
        CompletableFuture<Object> expired = new CompletableFuture<>();
        timer.newTimeout(expired::complete, 1, TimeUnit.MILLISECONDS);

        assertThat(timer).hasFieldOrPropertyWithValue("tickDuration", BoltThreads.TIMER_TICK.toNanos());
        assertThat(expired).succeedsWithin(1, TimeUnit.MINUTES);
    }

    @Test
    void aTimerThatRunsKeepsItsTick() {
        timer.start();
        BoltThreads.lengthenTick(timer);

        assertThat(timer).hasFieldOrPropertyWithValue("tickDuration", TimeUnit.MILLISECONDS.toNanos(10));
    }
}
