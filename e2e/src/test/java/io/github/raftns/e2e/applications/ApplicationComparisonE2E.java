package io.github.raftns.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.applications.Part.Releases;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that applications fare no worse under raftns than under stock, by the rules of {@link Judgement} for an
 * event at a broker, and by those of {@link QuorumRun} for one at the servers. Each test is a part that can run alone,
 * and writes its table to {@code target/figures}. {@code -Draftns.applications.cells=REGEX} chooses cells by their
 * names in that table, such as {@code orderly 4.7.1}.
 */
@Tag(Group.APPLICATIONS)
@Timeout(900)
final class ApplicationComparisonE2E {
    /** The long form has a run for each of some twenty cells. */
    private static final int TRIALS_SECONDS = 20 * 900;

    @Test
    void aBrokerPausesOnRocketmq4() throws Exception {
        assertNoCellFails(Part.of(Event.PAUSE, Releases.V4));
    }

    @Test
    void aBrokerPausesOnRocketmq5() throws Exception {
        assertNoCellFails(Part.of(Event.PAUSE, Releases.V5));
    }

    @Test
    void aPauseOutlastsTheLeaseOnRocketmq4() throws Exception {
        assertNoCellFails(Part.of(Event.PAUSE_PAST_LEASE, Releases.V4));
    }

    @Test
    void aPauseOutlastsTheLeaseOnRocketmq5() throws Exception {
        assertNoCellFails(Part.of(Event.PAUSE_PAST_LEASE, Releases.V5));
    }

    @Test
    void aBrokerIsKilledAndRestartedOnRocketmq4() throws Exception {
        assertNoCellFails(Part.of(Event.KILL, Releases.V4));
    }

    @Test
    void aBrokerIsKilledAndRestartedOnRocketmq5() throws Exception {
        assertNoCellFails(Part.of(Event.KILL, Releases.V5));
    }

    @Test
    void aShortRestartMovesNoMoreKeysOnRocketmq4() throws Exception {
        assertNoCellFails(Part.of(Event.RESTART, Releases.V4).withDefaults());
    }

    @Test
    void aShortRestartMovesNoMoreKeysOnRocketmq5() throws Exception {
        assertNoCellFails(Part.of(Event.RESTART, Releases.V5).withDefaults());
    }

    @Test
    void topicsGainABrokerOnRocketmq4() throws Exception {
        assertNoCellFails(Part.of(Event.GAIN, Releases.V4));
    }

    @Test
    void topicsGainABrokerOnRocketmq5() throws Exception {
        assertNoCellFails(Part.of(Event.GAIN, Releases.V5));
    }

    @Test
    void aBrokerIsDrainedOnRocketmq4() throws Exception {
        assertNoCellFails(Part.of(Event.DRAIN, Releases.V4));
    }

    @Test
    void aBrokerIsDrainedOnRocketmq5() throws Exception {
        assertNoCellFails(Part.of(Event.DRAIN, Releases.V5));
    }

    @Test
    void aBrokerPausesUnderDefaultClientsOfRocketmq4() throws Exception {
        assertNoCellFails(Part.of(Event.PAUSE, Releases.V4).withDefaults());
    }

    @Test
    void aBrokerPausesUnderDefaultClientsOfRocketmq5() throws Exception {
        assertNoCellFails(Part.of(Event.PAUSE, Releases.V5).withDefaults());
    }

    @Test
    void aBrokerIsKilledUnderDefaultClientsOfRocketmq5() throws Exception {
        assertNoCellFails(Part.of(Event.KILL, Releases.V5).withDefaults());
    }

    @Test
    @Timeout(TRIALS_SECONDS)
    void racesAfterAPauseAreNoMoreFrequentOnRocketmq4() throws Exception {
        assertNoRunFails(Trials.runsOf(Part.of(Event.PAUSE, Releases.V4).withDefaults()));
    }

    @Test
    @Timeout(TRIALS_SECONDS)
    void racesAfterAPauseAreNoMoreFrequentOnRocketmq5() throws Exception {
        assertNoRunFails(Trials.runsOf(Part.of(Event.PAUSE, Releases.V5).withDefaults()));
    }

    @Test
    @Timeout(TRIALS_SECONDS)
    void racesAfterAKillAreNoMoreFrequentOnRocketmq4() throws Exception {
        assertNoRunFails(Trials.runsOf(Part.of(Event.KILL, Releases.V4)));
    }

    @Test
    @Timeout(TRIALS_SECONDS)
    void racesAfterAKillAreNoMoreFrequentOnRocketmq5() throws Exception {
        assertNoRunFails(Trials.runsOf(Part.of(Event.KILL, Releases.V5).withDefaults()));
    }

    @Test
    void aBrokerPausesUnderTheFormerAgent() throws Exception {
        assertNoCellFails(Part.of(Event.PAUSE, Releases.V4).withAgent(Side.Agent.FORMER));
    }

    @Test
    void aMasterWithASlavePauses() throws Exception {
        assertNoCellFails(Part.of(Event.PAUSE, Releases.V5).withSlave());
    }

    @Test
    void theMajorityOfTheServersIsLost() throws Exception {
        assertNoApplicationFails(QuorumRun.Fault.LOST_MAJORITY, "applications-lost-majority");
    }

    @Test
    void oneServerIsCutOffFromTheOthers() throws Exception {
        assertNoApplicationFails(QuorumRun.Fault.CUT_OFF_NODE, "applications-cut-off-node");
    }

    private static void assertNoApplicationFails(QuorumRun.Fault fault, String label)
            throws IOException, InterruptedException {
        try (Lab lab = Lab.open(label, Duration.ofMinutes(15));
                Lab secondLab = Lab.open(label + "-following", Duration.ofMinutes(15));
                LabNetwork network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab))) {
            assertThat(new QuorumRun(lab, secondLab, network, fault).play(tableOf(label)))
                    .as("the failures in %s", tableOf(label))
                    .isEmpty();
        }
    }

    private static Path tableOf(String label) {
        return TestJvm.buildDirectory().resolve("figures").resolve(label + ".md");
    }

    private static void assertNoCellFails(Part part) throws IOException, InterruptedException {
        assertNoRunFails(List.of(part));
    }

    private static void assertNoRunFails(List<Part> runs) throws IOException, InterruptedException {
        assertThat(runs)
                .as("the runs of the chosen cells")
                .flatExtracting(Part::cells)
                .isNotEmpty();
        List<String> failures = new ArrayList<>();
        for (Part run : runs) {
            try (Lab lab = Lab.open(run.label(), Duration.ofMinutes(15))) {
                failures.addAll(new PartRun(lab, run).play(tableOf(run.label())));
            }
        }
        assertThat(failures)
                .as(
                        "the failures in %s",
                        runs.stream().map(run -> tableOf(run.label())).toList())
                .isEmpty();
    }
}
