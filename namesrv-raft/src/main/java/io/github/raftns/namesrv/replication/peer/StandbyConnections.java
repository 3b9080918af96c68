package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to all other members when an election may be near. JRaft's client never waits for a dial, so a candidate can
 * ask for votes only over connections that exist already. While a leader is heard, the lifecycle's rounds keep those
 * open. State belongs to the timer thread.
 */
public final class StandbyConnections {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyConnections.class);

    /** Fewer than the heartbeats per election timeout, so that a silent poll interval means a missed heartbeat. */
    private static final int POLLS_PER_TIMEOUT = 4;

    private final Supplier<List<Endpoint>> peers;
    private final Consumer<Endpoint> connector;
    private final Executor worker;
    private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);

    /** @param worker one thread that may block */
    public StandbyConnections(Supplier<List<Endpoint>> peers, Consumer<Endpoint> connector, Executor worker) {
        this.peers = peers;
        this.connector = connector;
        this.worker = worker;
    }

    /**
     * Dials from the first heartbeat that is missing, which leaves half of the election timeout for the connections.
     *
     * @param leaderSilentMillis for how long no leader has been heard; must not block
     */
    public Timers.Timer keep(Timers timers, Duration electionTimeout, LongSupplier leaderSilentMillis) {
        Duration interval = electionTimeout.dividedBy(POLLS_PER_TIMEOUT);
        return timers.every(interval, () -> {
            if (leaderSilentMillis.getAsLong() > interval.toMillis()) {
                startRound();
            }
        });
    }

    private void startRound() {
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
