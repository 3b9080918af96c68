package io.github.raftns.bench.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Side;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how many applications a side has. */
final class PhasesTest {
    @ParameterizedTest
    @CsvSource({
        "STOCK_AT_ITS_BEST,  4.7.1, HOST_HANGS,   10",
        "RAFTNS_AT_ITS_BEST, 4.7.1, BROKER_HANGS, 10",
        "RAFTNS_AT_ITS_BEST, 5.5.1, BROKER_HANGS, 3",
        "RAFTNS,             4.7.1, BROKER_HANGS, 3",
        "RAFTNS_AT_ITS_BEST, 4.7.1, DRAIN,        3"
    })
    void onlyTheOldClientAtItsBestHasTenProducersInAFault(Side side, String client, Event event, int applications) {
        assertThat(Phases.of(new ApplicationKind(side, client), event, 3).applications())
                .isEqualTo(applications);
    }
}
