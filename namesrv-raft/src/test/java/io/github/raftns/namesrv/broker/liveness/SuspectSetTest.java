package io.github.raftns.namesrv.broker.liveness;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import org.junit.jupiter.api.Test;

class SuspectSetTest {
    private static final BrokerKey A = broker("a").identity().key();

    private final SuspectSet suspects = new SuspectSet();

    @Test
    void theLongerSuspicionCounts() {
        suspects.add(A, new Epoch(1), 100);
        suspects.add(A, new Epoch(1), 50);

        assertThat(suspects.contains(A, new Epoch(1), 99)).isTrue();
        assertThat(suspects.contains(A, new Epoch(1), 100)).isFalse();
    }

    @Test
    void oneOfAnOldRegistrationDoesNotTakeThePlaceOfOneOfThePresent() {
        suspects.add(A, new Epoch(2), 50);
        suspects.add(A, new Epoch(1), 100);
        assertThat(suspects.contains(A, new Epoch(2), 10)).isTrue();

        suspects.add(A, new Epoch(3), 20);
        assertThat(suspects.contains(A, new Epoch(3), 10)).isTrue();
    }
}
