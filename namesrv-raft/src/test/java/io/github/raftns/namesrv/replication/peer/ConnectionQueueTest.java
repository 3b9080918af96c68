package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.replication.ManualTimers;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class ConnectionQueueTest {
    private static final int WAITERS = 1_000;
    private static final Duration TIMEOUT = Duration.ofMillis(200);
    private static final int LOOKS = 10;

    private final Endpoint dead = new Endpoint("127.0.0.1", 1);
    private final Endpoint well = new Endpoint("127.0.0.1", 2);
    private final ManualTimers timers = new ManualTimers();
    private final Set<Endpoint> reachable = new HashSet<>(Set.of(well));
    private boolean busy;
    private int looks;
    private int connected;
    private int unreachable;
    private final ConnectionQueue queue = new ConnectionQueue(this::poll, this::run, timers, TIMEOUT);

    private boolean poll(Endpoint peer) {
        looks++;
        return reachable.contains(peer);
    }

    private void run(Runnable task) {
        if (busy) {
            throw new RejectedExecutionException("busy");
        }
        task.run();
    }

    private void await(Endpoint peer, int times) {
        for (int i = 0; i < times; i++) {
            queue.await(peer, new ConnectionQueue.Waiter() {
                @Override
                public void connected() {
                    connected++;
                }

                @Override
                public void unreachable() {
                    unreachable++;
                }
            });
        }
    }

    @Test
    void onePollServesAllWhoWaitForThePeerOfADeadLeader() {
        await(dead, WAITERS);
        timers.advance(TIMEOUT);

        assertThat(unreachable).isEqualTo(WAITERS);
        assertThat(looks).isEqualTo(1 + LOOKS);
        assertThat(timers.pending()).isZero();
    }

    @Test
    void nobodyWaitsForAnotherPeer() {
        await(dead, 1);
        await(well, WAITERS);

        assertThat(connected).isEqualTo(WAITERS);
    }

    @Test
    void allGoWithTheConnection() {
        await(dead, WAITERS);
        reachable.add(dead);
        timers.advance(TIMEOUT);
        await(dead, 1);

        assertThat(connected).isEqualTo(WAITERS + 1);
        assertThat(unreachable).isZero();
    }

    @Test
    void whoComesLaterWaitsAsLong() {
        await(dead, 1);
        timers.advance(TIMEOUT.dividedBy(2));
        await(dead, 1);
        timers.advance(TIMEOUT.dividedBy(2));
        assertThat(unreachable).isEqualTo(1);

        timers.advance(TIMEOUT.dividedBy(2));
        assertThat(unreachable).isEqualTo(2);
    }

    @Test
    void withoutAThreadToPollNobodyWaitsForEver() {
        await(dead, 1);
        busy = true;
        await(well, 1);
        assertThat(unreachable).isEqualTo(1);

        timers.advance(TIMEOUT);
        assertThat(unreachable).isEqualTo(2);
        assertThat(timers.pending()).isZero();
    }
}
