package io.github.raftns.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.ClusterListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterEventQueueTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Integer> heard = new ArrayList<>();
    private final ClusterEventQueue queue = new ClusterEventQueue(new ClusterListener() {}, tasks::add);

    @Test
    void eventsArriveInOrderAndOneAtATimeEvenIfTheListenerThrows() {
        add(1);
        queue.add(listener -> {
            add(3);
            throw new IllegalStateException("planted");
        });
        add(2);
        deliverAll();
        add(4);
        deliverAll();

        assertThat(heard).containsExactly(1, 2, 3, 4);
    }

    @Test
    void aListenerThatFallsTooFarBehindLosesTheOldestEvents() {
        IntStream.range(0, ClusterEventQueue.EVENTS_MAX + 5).forEach(this::add);
        deliverAll();

        assertThat(heard).hasSize(ClusterEventQueue.EVENTS_MAX).startsWith(5).isSorted();
    }

    private void add(int event) {
        queue.add(listener -> heard.add(event));
    }

    private void deliverAll() {
        while (!tasks.isEmpty()) {
            assertThat(tasks).hasSize(1);
            tasks.remove().run();
        }
    }
}
