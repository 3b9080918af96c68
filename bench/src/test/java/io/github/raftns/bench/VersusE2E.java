package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.cluster.Installation;
import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.report.Report;
import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.testkit.Group;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs each kind of benchmark briefly on real servers, to check that it fills its rows. It ignores the figures. */
@Tag(Group.SCALE)
@Timeout(300)
final class VersusE2E {
    private final Catalog catalog = new Catalog(Pace.MOMENT);

    @ParameterizedTest
    @CsvSource({
        "all,  flood-300x10000-shared,    1",
        "all,  flood-300x1000-shared,     3",
        "all,  lookup-300-unshared,       1",
        "all,  registration-changed,      1",
        "all,  lookup-outer-port,         1",
        "polls, poll-2s,                  1",
        "interfaces, small,               3",
        "all,  in-turn,                   1",
        "cost, ^restart,                  3",
        "all,  everything-restarts,       1",
        "all,  idle,                      1",
        "all,  write-visibility,          3",
        "all,  failover-paused-steady,    3",
        "all,  failover-terminated-steady, 3",
        "all,  failover-killed-fast,      3",
        "security, security-lookup-tls, 1",
        "security, security-registration-signed, 1",
        "security, security-failover-killed-fast, 3",
        "calm, calm-steady,               3"
    })
    void aBenchmarkMeasuresEveryFigureOfItsRows(String subcommand, String name, int servers) throws Exception {
        Launcher launcher = new Launcher(Installation.ofThisJvm(), RocketmqVersion.V5_5_0, servers);

        Run run = Run.of(
                BenchMain.matching(catalog.selection(subcommand), name),
                new Setup(launcher, Pace.MOMENT, true, System.out));

        assertThat(run.failures()).isEmpty();
        if (name.startsWith("flood")) { // the others may end within one tick of the kernel's CPU clock
            assertThat(run.results().get(name).ours().get(0).values())
                    .containsKeys(
                            Figure.COMPILER_SHARE, Figure.EVENT_LOOP_SHARE, Figure.WORKER_SHARE, Figure.APPLY_SHARE);
        }
        assertThat(new Report(
                                catalog.rows(run.results()),
                                List.of(),
                                catalog.cpuShares(run.results()),
                                List.of(),
                                new TreeMap<>())
                        .text())
                .doesNotContain("not measured");
        assertThat(catalog.rows(run.results()))
                .isNotEmpty()
                .allMatch(row -> row.ours().isPresent());
    }

    @Test
    void aRestartOfAllServersFailsSendsOfStartingApplicationsOnEverySide() throws Exception {
        Launcher launcher = new Launcher(Installation.ofThisJvm(), RocketmqVersion.V5_5_0, 3);
        Run run = Run.of(
                BenchMain.matching(catalog.selection("outage"), "tables-all-restart"),
                new Setup(launcher, Pace.MOMENT, true, System.out));

        assertThat(run.failures()).isEmpty();
        assertThat(catalog.outageRows(run.results()).get(0).figures().values())
                .hasSize(4)
                .doesNotContain("0");
    }

    @Test
    void aFaultAndAChangeFillTheirRows() throws Exception {
        Launcher launcher = new Launcher(Installation.ofThisJvm(), RocketmqVersion.V5_5_0, 3);

        Run run = Run.of(
                BenchMain.matching(catalog.selection("outage"), "host-hangs-5s|outage-new-topic"),
                new Setup(launcher, Pace.MOMENT, true, System.out));

        assertThat(run.failures()).isEmpty();
        assertThat(catalog.outageRows(run.results()))
                .hasSize(5)
                .allMatch(row -> row.figures().containsKey(Side.RAFTNS));
        assertThat(run.results().get("outage-host-hangs-5s").applications())
                .hasEntrySatisfying(
                        new ApplicationKind(Side.RAFTNS, "4.7.1"),
                        figures -> assertThat(figures.values()
                                        .get(Figure.FAILED_SENDS)
                                        .amount())
                                .isPositive());
        assertThat(catalog.charts(run.results())).containsOnlyKeys("outage-host-hangs-5s");
    }
}
