package io.github.raftns.e2e.faults;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.traffic.OpenLoopRequests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs clients that read, set and delete a few key-value items. Each client has several sequences of operations in
 * flight, so that operations overlap on the same item. One thread starts them all.
 */
@SuppressWarnings("FutureReturnValueIgnored") // each outcome is written down
final class KvTraffic implements AutoCloseable {
    private static final int READS_OF_A_HUNDRED = 60;
    private static final int DELETIONS_OF_A_HUNDRED = 8;
    /** Of all lanes. With as many as the nodes can take, a restarted node would find no core to start on. */
    private static final int PER_SECOND = 3_000;

    /** Of a lane that is ahead of that pace, or was refused. */
    private static final long PAUSE_MILLIS = 20;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final Duration END_TIMEOUT = Duration.ofSeconds(60);

    private final ExecutorService thread = Executors.newSingleThreadExecutor(work -> new Thread(work, "kv-traffic"));
    private final int items;
    private final AtomicInteger lanesLeft = new AtomicInteger();
    private final AtomicLong done = new AtomicLong();
    private final Map<String, Long> failures = new ConcurrentHashMap<>();
    private final long begunNanos = System.nanoTime();
    private long begun; // operations; of the one thread
    private volatile boolean ending;

    private KvTraffic(int items) {
        this.items = items;
    }

    /**
     * Begins it.
     *
     * @param lanes of each client
     * @param items on which they meet
     */
    static KvTraffic begin(List<KvRegisters> clients, int lanes, int items, long seed) {
        KvTraffic traffic = new KvTraffic(items);
        traffic.lanesLeft.set(clients.size() * lanes);
        SplittableRandom random = new SplittableRandom(seed);
        for (KvRegisters client : clients) {
            for (int lane = 0; lane < lanes; lane++) {
                SplittableRandom own = random.split();
                traffic.thread.execute(() -> traffic.next(client, own));
            }
        }
        return traffic;
    }

    /** On the one thread. */
    private void next(KvRegisters client, SplittableRandom random) {
        if (ending) {
            lanesLeft.decrementAndGet();
            return;
        }
        if (begun > (System.nanoTime() - begunNanos) * PER_SECOND / NANOS_PER_SECOND) {
            later(client, random);
            return;
        }
        begun++;
        String item = "item-" + random.nextInt(items);
        int draw = random.nextInt(100);
        CompletableFuture<Void> operation = draw < READS_OF_A_HUNDRED
                ? client.look(item)
                : draw < 100 - DELETIONS_OF_A_HUNDRED ? client.set(item) : client.delete(item);
        operation.whenCompleteAsync(
                (nothing, fault) -> {
                    if (fault == null) {
                        done.incrementAndGet();
                        next(client, random);
                    } else {
                        failures.merge(OpenLoopRequests.reason(fault), 1L, Long::sum);
                        later(client, random);
                    }
                },
                thread);
    }

    private void later(KvRegisters client, SplittableRandom random) {
        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, thread)
                .execute(() -> next(client, random));
    }

    /** Operations that were answered so far. */
    long done() {
        return done.get();
    }

    /** Begins nothing more and waits for the end of what is under way. */
    @Override
    public void close() {
        ending = true;
        try {
            await("the last operations").atMost(END_TIMEOUT).until(() -> lanesLeft.get() == 0);
        } finally {
            thread.shutdownNow();
        }
    }

    @Override
    public String toString() {
        return done + " done, "
                + failures.values().stream().mapToLong(Long::longValue).sum() + " failed " + new TreeMap<>(failures);
    }
}
