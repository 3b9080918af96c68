package io.github.raftns.client.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StatusNotifierTest {
    private final AtomicInteger status = new AtomicInteger();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Integer> heard = new ArrayList<>();
    private final StatusNotifier<Integer> notifier = new StatusNotifier<>(status::get, this::hear, tasks::add);

    @Test
    void changesDuringADeliveryAreMergedIntoOneMore() {
        change();

        tasks.remove().run();
        assertThat(heard).containsExactly(1);
        tasks.remove().run();
        assertThat(heard).containsExactly(1, 3);
        assertThat(tasks).isEmpty();

        change();
        tasks.remove().run();
        assertThat(heard).containsExactly(1, 3, 4);
    }

    private void hear(int now) {
        heard.add(now);
        if (now == 1) {
            change();
            change();
        }
    }

    private void change() {
        status.incrementAndGet();
        notifier.signal();
    }
}
