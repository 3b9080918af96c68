package io.github.raftns.lab.traffic;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.TopicChange;
import io.github.raftns.rpc.wire.WatchRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Runs many watchers of one node, each on its own connection, and records when each is notified of a change.
 *
 * <p>Owned by the test thread, which hands a round over with {@link #listen} and takes it back with {@link #awaitAll}.
 */
public final class ManyWatchers implements AutoCloseable {
    private final WatchConnections connections = new WatchConnections();
    private final List<Watcher> watchers = new ArrayList<>();
    private final String topic;
    private volatile CountDownLatch deaf;

    private ManyWatchers(int count, String topic) throws IOException {
        this.topic = topic;
        this.deaf = new CountDownLatch(count);
    }

    /**
     * Connects all, and waits until each was told the first time.
     *
     * @param topic that all of them watch
     * @param others what each watches beside it; empty = it watches all topics
     */
    public static ManyWatchers of(HostPort node, int count, String topic, IntFunction<List<String>> others)
            throws IOException, InterruptedException {
        ManyWatchers watchers = new ManyWatchers(count, topic);
        boolean begun = false;
        try {
            for (int i = 0; i < count; i++) {
                watchers.begin(node, others.apply(i));
            }
            watchers.awaitAll();
            begun = true;
            return watchers;
        } finally {
            if (!begun) {
                watchers.close();
            }
        }
    }

    private void begin(HostPort node, List<String> others) throws IOException, InterruptedException {
        WatchRequest.Builder request = WatchRequest.newBuilder().setWatch(1);
        if (!others.isEmpty()) {
            request.addTopics(topic).addAllTopics(others);
        }
        Watcher watcher = new Watcher();
        watchers.add(watcher);
        connections.open(
                node,
                RawClient.frame(RequestCode.WATCH, Map.of(), request.build().toByteArray()),
                watcher);
    }

    /** The next change of the topic is to come; all have heard of the last one. */
    public void listen() {
        deaf = new CountDownLatch(watchers.size());
    }

    /** Until every one has heard of it; an error when one does not. */
    public void awaitAll() throws InterruptedException {
        connections.awaitAll(deaf);
    }

    /** How many milliseconds after a moment of {@link System#nanoTime} each heard of the last change. */
    public List<Long> heardAfter(long nanos) {
        return watchers.stream()
                .map(watcher -> TimeUnit.NANOSECONDS.toMillis(watcher.heardNanos - nanos))
                .toList();
    }

    /** Watches that had to begin anew. */
    public long begunAnew() {
        return watchers.stream().filter(watcher -> watcher.pictures > 1).count();
    }

    @Override
    public void close() throws IOException {
        connections.close();
    }

    /** Read by the test thread only while all have heard, and none is about to. */
    private final class Watcher implements WatchConnections.Listener {
        private int tagHash; // a new text for each would have the collector work on the time of others
        private int pictures;
        private long heardNanos;

        @Override
        public void replied(WatchConnections.Connection connection, Frame reply) throws IOException {
            if (reply.header().code() != ResponseCode.SUCCESS) {
                throw new IOException("a watch was refused: " + reply.header());
            }
        }

        @Override
        public void notified(WatchConnections.Connection connection, RoutesChanged message) {
            if (message.getReset()) {
                pictures++;
                if (pictures == 1) {
                    deaf.countDown();
                }
            }
            for (TopicChange change : message.getChangesList()) {
                if (change.getTopic().equals(topic) && change.getTag().hashCode() != tagHash) {
                    tagHash = change.getTag().hashCode();
                    if (!message.getReset()) {
                        heardNanos = System.nanoTime();
                        deaf.countDown();
                    }
                }
            }
        }
    }
}
