package io.github.raftns.e2e.faults;

import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Writes new key-value items through a native client, one after another, and remembers those that were acknowledged. */
final class AcknowledgedWrites implements AutoCloseable {
    private static final long PAUSE_MILLIS = 50;

    private final NameServerClient client;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final Future<?> writing;

    /** Starts to write. */
    AcknowledgedWrites(String nameServers) {
        client = NameServerClient.connect(nameServers);
        writing = thread.scheduleWithFixedDelay(this::write, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void write() {
        String key = Long.toString(begun.incrementAndGet());
        try {
            client.putKv(Lifecycle.NAMESPACE, key, key);
            acknowledged.add(key);
        } catch (NameServerException failure) {
            failed.incrementAndGet();
        }
    }

    /** Waits until this many more writes are acknowledged. */
    void awaitMore(int count) {
        int wanted = acknowledged.size() + count;
        await(count + " more acknowledged writes").atMost(Lifecycle.WAIT_LIMIT).until(() -> {
            if (writing.isDone()) {
                writing.get(); // throws what ended it
            }
            return acknowledged.size() >= wanted;
        });
    }

    /** Returns the keys that were acknowledged before this call and that a new client does not find in the cluster. */
    Set<String> lost(RaftnsCluster cluster) {
        Set<String> lost = new TreeSet<>(acknowledged);
        lost.removeAll(Lifecycle.keys(cluster));
        return lost;
    }

    int acknowledged() {
        return acknowledged.size();
    }

    long failed() {
        return failed.get();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        client.close();
    }
}
