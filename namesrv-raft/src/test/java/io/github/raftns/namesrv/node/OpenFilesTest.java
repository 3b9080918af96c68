package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenFilesTest {
    @ParameterizedTest
    @CsvSource({"1024, 2, 0", "1024, 8, 50", "4096, 64, 300"})
    void thePortsLeaveFilesForTheDiskThePeersAndTheBrokers(int limit, int cores, int brokers) {
        OpenFiles files = new OpenFiles(limit, cores);

        int connections = files.remotingConnections(brokers, true)
                + files.controllerConnections(brokers)
                + files.httpConnections();

        assertThat(connections).isBetween(limit / 3, limit - 256 - 3 * brokers);
    }

    @Test
    void theLimitOfTheSystemdUnitAllowsAllConnections() {
        assertThat(new OpenFiles(65_536, 64).remotingConnections(1_000, true)).isEqualTo(20_000);
    }

    @Test
    void neitherManyBrokersNorATinyLimitCloseTheRemotingPort() {
        assertThat(new OpenFiles(200, 64).remotingConnections(10_000, true)).isGreaterThan(16);
    }
}
