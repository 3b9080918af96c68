package io.github.raftns.e2e.it;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Times a broker by storing messages on it without a NameServer or a client, on a thread of its own. */
final class DirectSends implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 50;

    private final Queue<Send> sends = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sending;

    DirectSends(StockBroker broker, String topic) {
        sending = thread.scheduleWithFixedDelay(
                () -> {
                    long startMillis = System.currentTimeMillis();
                    broker.store(topic, 0, "direct");
                    sends.add(new Send(
                            "",
                            topic,
                            startMillis,
                            System.currentTimeMillis(),
                            broker.spec().name(),
                            ""));
                },
                0,
                INTERVAL_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Waits until the clock has readings for a send's whole timeout, since it stands still before its first one. */
    void awaitReadingsForOneTimeout() {
        await("direct sends")
                .atMost(AgentScenario.TIMEOUT)
                .until(() -> sends.size() * INTERVAL_MILLIS > SendClock.SEND_TIMEOUT_MILLIS);
    }

    /** Returns a clock that stands still while the broker or the machine is slow. */
    SendClock clock() throws ExecutionException, InterruptedException {
        if (sending.isDone()) {
            sending.get(); // throws what has ended the sends
        }
        return new SendClock(List.copyOf(sends));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
