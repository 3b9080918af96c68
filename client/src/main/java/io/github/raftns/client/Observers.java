package io.github.raftns.client;

import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.api.Member;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts the cluster's events, and queues them for the application's listeners. Any thread. */
final class Observers implements ClusterListener {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerClient.class);

    private final List<ClusterEventQueue> listeners;
    private final Runnable startAnew;
    private final NodeLog nodes;
    private final LongAdder nodesLeft = new LongAdder();
    private final LongAdder leaderChanges = new LongAdder();

    /** @param startAnew forgets what is known of a cluster that was replaced; returns at once */
    Observers(List<ClusterListener> listeners, Executor executor, MonotonicClock clock, Runnable startAnew) {
        this.listeners = listeners.stream()
                .map(listener -> new ClusterEventQueue(listener, executor))
                .toList();
        this.nodes = new NodeLog(clock);
        this.startAnew = startAnew;
    }

    long nodesLeft() {
        return nodesLeft.sum();
    }

    long leaderChanges() {
        return leaderChanges.sum();
    }

    @Override
    public void leaderChanged(Member leader, Term term) {
        leaderChanges.increment();
        safely(() -> LOG.info("event=leader-changed leader={} term={}", leader, term));
        notifyListeners(other -> other.leaderChanged(leader, term));
    }

    @Override
    public void healthChanged(HostPort node, NodeHealth before, NodeHealth now, String reason) {
        if (now == NodeHealth.LEFT) {
            nodesLeft.increment();
        }
        safely(() -> nodes.healthChanged(node, before, now, reason));
        notifyListeners(other -> other.healthChanged(node, before, now, reason));
    }

    @Override
    public void clusterReplaced(String formerId, String id) {
        startAnew.run();
        safely(() -> LOG.warn(
                "event=cluster-replaced former={} now={}: what was known of the former one is forgotten",
                formerId,
                id));
        notifyListeners(other -> other.clusterReplaced(formerId, id));
    }

    private void notifyListeners(Consumer<ClusterListener> event) {
        listeners.forEach(listener -> listener.add(event));
    }

    /** Ignores a failure to log, because events are reported in the middle of a call, which must continue. */
    @SuppressWarnings("IllegalCatch") // the logging backend belongs to the application, and may throw anything
    private static void safely(Runnable line) {
        try {
            line.run();
        } catch (Throwable unlogged) {
            // there is nowhere left to report it
        }
    }
}
