package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.testing.ManualTime;
import io.github.raftns.namesrv.testing.ManualWorkers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StandbyConnectionsTest {
    private static final Endpoint A = new Endpoint("a", 1);
    private static final Endpoint B = new Endpoint("b", 1);

    private final ManualTime time = new ManualTime();
    private final ManualWorkers worker = new ManualWorkers();
    private final List<Endpoint> dialled = new ArrayList<>();

    @Test
    void noRoundsPileUpBehindOneThatHangs() {
        new StandbyConnections(() -> List.of(A, B), dialled::add, worker).keep(time);
        worker.hold();

        time.advance(StandbyConnections.POLL_INTERVAL.multipliedBy(10));
        worker.release();

        assertThat(dialled).containsExactly(A, B);
    }

    @Test
    void aRoundThatFailsIsNotTheLast() {
        Consumer<Endpoint> broken = peer -> {
            dialled.add(peer);
            throw new IllegalStateException("broken");
        };
        new StandbyConnections(() -> List.of(A), broken, worker).keep(time);

        time.advance(StandbyConnections.POLL_INTERVAL.multipliedBy(2));

        assertThat(dialled).containsExactly(A, A);
    }
}
