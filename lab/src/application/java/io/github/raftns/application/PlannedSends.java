package io.github.raftns.application;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * Times and reports the sends of one producer of a {@link Plan}. A message's body is {@code KEY:NUMBER}. Messages that
 * have no order each get a key of their own.
 */
final class PlannedSends {
    /** Sends one message, and returns the name of the broker that has acknowledged it. */
    interface Transport {
        String send(int key, byte[] body) throws Exception;
    }

    static final int KEYS = 4;

    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    private static final int WARM_UP_SENDS = 20;
    private static final long KEY_PERIOD_MILLIS = 4_000;
    private static final long PERIOD_MILLIS = 2_000;
    private static final long FAST_PERIOD_MILLIS = 100;

    private final Plan.Client client;
    private final Transport transport;

    PlannedSends(Plan.Client client, Transport transport) {
        this.client = client;
        this.transport = transport;
    }

    void begin() {
        if (client.role.equals("KEYED_PRODUCER") || client.role.equals("LITE_TOPIC_PRODUCER")) {
            IntStream.range(0, KEYS).forEach(key -> THREADS.execute(() -> sendInOrder(key)));
        } else if (client.role.equals("WARM_UP_PRODUCER")) {
            THREADS.execute(this::warmUp);
        } else {
            THREADS.execute(this::sendWithoutKeys);
        }
    }

    private void sendInOrder(int key) {
        int number = 0;
        long due = client.startMillis + key * KEY_PERIOD_MILLIS / KEYS;
        while (due < client.stopMillis) {
            Plan.waitUntil(due);
            if (!isInInterval(due) && send(key, number)) {
                number++;
            }
            due = System.currentTimeMillis() + KEY_PERIOD_MILLIS;
        }
    }

    /** Only fast free sends overlap. The others come from one thread, for which the client takes the queues in turn. */
    private void sendWithoutKeys() {
        Executor fastSends = client.role.equals("FREE_PRODUCER") ? THREADS : Runnable::run;
        int sends = 0;
        long due = client.startMillis;
        while (due < client.stopMillis) {
            Plan.waitUntil(due);
            int key = sends++;
            if (isInInterval(due)) {
                fastSends.execute(() -> send(key, 0));
                due += FAST_PERIOD_MILLIS;
            } else {
                send(key, 0);
                long next = Math.max(due + PERIOD_MILLIS, System.currentTimeMillis());
                due = due < client.intervalFromMillis ? Math.min(next, client.intervalFromMillis) : next;
            }
        }
    }

    private boolean isInInterval(long millis) {
        return millis >= client.intervalFromMillis && millis < client.intervalUntilMillis;
    }

    private void warmUp() {
        int acknowledged = 0;
        while (acknowledged < WARM_UP_SENDS) {
            if (send(acknowledged, 0)) {
                acknowledged++;
            }
            Plan.waitUntil(System.currentTimeMillis() + FAST_PERIOD_MILLIS);
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // every failure of a send is reported
    private boolean send(int key, int number) {
        String id = key + ":" + number;
        long startMillis = System.currentTimeMillis();
        try {
            Report.sent(id, client.group, startMillis, transport.send(key, id.getBytes(StandardCharsets.UTF_8)));
            return true;
        } catch (Exception failure) {
            Report.failed(id, client.group, startMillis, failure);
            return false;
        }
    }
}
