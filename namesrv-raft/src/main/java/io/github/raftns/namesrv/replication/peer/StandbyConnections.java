package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps connections to all other members, not only to the leader. JRaft's client never waits for a dial, so
 * a candidate can ask for votes only over connections that exist already. State belongs to the timer thread.
 */
public final class StandbyConnections {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyConnections.class);

    /** Shorter than the shortest election timeout that is of use. */
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Supplier<List<Endpoint>> peers;
    private final Consumer<Endpoint> connector;
    private final Executor worker;
    private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);

    /** @param worker one thread that may be held up */
    public StandbyConnections(Supplier<List<Endpoint>> peers, Consumer<Endpoint> connector, Executor worker) {
        this.peers = peers;
        this.connector = connector;
        this.worker = worker;
    }

    public Timers.Timer keep(Timers timers) {
        return timers.every(POLL_INTERVAL, this::poll);
    }

    private void poll() {
        if (round.isDone()) {
            round = CompletableFuture.runAsync(this::connect, worker).exceptionally(failure -> {
                LOG.debug("no connection in advance; whoever needs one dials", failure);
                return null;
            });
        }
    }

    private void connect() {
        peers.get().forEach(connector);
    }
}
