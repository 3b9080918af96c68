package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenFilesTest {
    @ParameterizedTest
    @CsvSource({"1024, 2, 0", "1024, 8, 50", "4096, 64, 300"})
    void thePortsLeaveFilesForTheDiskThePeersAndTheBrokers(int limit, int cores, int brokers) {
        OpenFiles files = new OpenFiles(limit, cores);

        int connections =
                files.clientConnections(brokers, OptionalInt.of(brokers), 0).main()
                        + files.controllerConnections(brokers, brokers)
                        + files.httpConnections();

        assertThat(connections).isBetween(limit / 3, limit - 256 - brokers);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theLimitIsTheSoftLimitOfTheProcess() {
        assertThat(Path.of("/proc/self/limits"))
                .content()
                .containsPattern("Max open files +" + OpenFiles.ofProcess(2).limit() + " ");
    }

    @Test
    void filesAreReservedForMoreEventLoopsThanCores() {
        int cores = Runtime.getRuntime().availableProcessors();

        assertThat(OpenFiles.ofProcess(1).cores()).isEqualTo(cores);
        assertThat(OpenFiles.ofProcess(cores + 64).cores()).isEqualTo(cores + 16);
    }

    @Test
    void nearlyAllOfACommonLimitGoesToTheRemotingPort() {
        OpenFiles files = new OpenFiles(4_096, 2);

        assertThat(files.clientConnections(1, OptionalInt.of(0), 0).main()).isGreaterThan(3_700);
        assertThat(files.clientConnections(300, OptionalInt.of(0), 0).main()).isGreaterThan(3_100);
        assertThat(files.controllerConnections(300, 0)).isGreaterThan(300);
    }

    @Test
    void theLimitOfTheSystemdUnitAllowsAllConnections() {
        assertThat(new OpenFiles(65_536, 64)
                        .clientConnections(1_000, OptionalInt.of(1_000), 0)
                        .main())
                .isEqualTo(20_000);
    }

    @Test
    void neitherManyBrokersNorATinyLimitCloseTheRemotingPort() {
        assertThat(new OpenFiles(200, 64)
                        .clientConnections(10_000, OptionalInt.of(10_000), 0)
                        .main())
                .isGreaterThan(16);
    }

    @Test
    void theOuterPortTakesItsFilesFromTheMainPortAndAtMostAThird() {
        OpenFiles files = new OpenFiles(4_096, 2);
        int both = files.clientConnections(10, OptionalInt.empty(), 0).main();

        assertThat(files.clientConnections(10, OptionalInt.empty(), 100))
                .isEqualTo(new OpenFiles.ClientConnections(both - 100, 100));
        assertThat(files.clientConnections(10, OptionalInt.empty(), 10_000))
                .isEqualTo(new OpenFiles.ClientConnections(both - both / 3, both / 3));
    }
}
