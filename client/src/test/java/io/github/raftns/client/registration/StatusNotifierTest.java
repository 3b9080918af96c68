package io.github.raftns.client.registration;

import static io.github.raftns.client.testing.Waits.await;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class StatusNotifierTest {
    /** Nothing else may happen for weeks, and an alarm would stay on. */
    @Test
    void theLastOneIsToldThoughTheListenersThreadsTakeNothing() {
        AtomicInteger state = new AtomicInteger();
        AtomicReference<Integer> told = new AtomicReference<>();
        StatusNotifier<Integer> notifier = new StatusNotifier<>(state::get, told::set, task -> {
            throw new RejectedExecutionException("full");
        });
        for (int next = 1; next <= 3; next++) {
            state.set(next);
            notifier.signal();
            int now = next;
            await().until(() -> told.get() != null && told.get() == now);
        }
    }
}
