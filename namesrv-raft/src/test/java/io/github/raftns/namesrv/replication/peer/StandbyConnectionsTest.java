package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.testing.ManualWorkers;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StandbyConnectionsTest {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);
    private static final Endpoint A = new Endpoint("a", 1);
    private static final Endpoint B = new Endpoint("b", 1);

    private final ManualTime time = new ManualTime();
    private final ManualWorkers worker = new ManualWorkers();
    private final List<Endpoint> dialled = new ArrayList<>();

    @Test
    void nothingIsDialledWhileHeartbeatsArrive() {
        long betweenHeartbeats = ELECTION_TIMEOUT.toMillis()
                / ReplicationTiming.electing(ELECTION_TIMEOUT).heartbeatsPerElectionTimeout();
        new StandbyConnections(() -> List.of(A, B), dialled::add, worker)
                .keep(time, ELECTION_TIMEOUT, () -> betweenHeartbeats);

        time.advance(Duration.ofMinutes(1));

        assertThat(dialled).isEmpty();
    }

    @Test
    void allPeersAreDialledWithinHalfAnElectionTimeoutOfTheLastHeartbeat() {
        long lastHeartbeat = time.millis();
        new StandbyConnections(() -> List.of(A, B), dialled::add, worker)
                .keep(time, ELECTION_TIMEOUT, () -> time.millis() - lastHeartbeat);

        time.advance(ELECTION_TIMEOUT.dividedBy(2));

        assertThat(dialled).containsExactly(A, B);
    }

    @Test
    void noRoundsPileUpBehindOneThatHangs() {
        new StandbyConnections(() -> List.of(A, B), dialled::add, worker)
                .keep(time, ELECTION_TIMEOUT, () -> Long.MAX_VALUE);
        worker.pause();

        time.advance(ELECTION_TIMEOUT.multipliedBy(3));
        worker.resume();

        assertThat(dialled).containsExactly(A, B);
    }

    @Test
    void aRoundThatFailsIsNotTheLast() {
        Consumer<Endpoint> broken = peer -> {
            dialled.add(peer);
            throw new IllegalStateException("broken");
        };
        new StandbyConnections(() -> List.of(A), broken, worker).keep(time, ELECTION_TIMEOUT, () -> Long.MAX_VALUE);

        time.advance(ELECTION_TIMEOUT.dividedBy(2));

        assertThat(dialled).containsExactly(A, A);
    }
}
