package io.github.raftns.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.failover.ComparisonResult.Status;
import io.github.raftns.e2e.failover.ScheduleOutcome.Cause;
import io.github.raftns.e2e.failover.ScheduleOutcome.Wait;
import io.github.raftns.lab.comparison.Counts;
import io.github.raftns.lab.comparison.Counts.Kind;
import io.github.raftns.lab.rocketmq.OtherRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComparisonResultTest {
    private static final Schedule SCHEDULE = Schedule.of(OtherRelease.V5_5_1, 1);
    private static final List<Wait> IN_TIME = List.of(new Wait(1, Optional.of(Duration.ofSeconds(5))));
    private static final ScheduleOutcome HEALTHY =
            new ScheduleOutcome(500, 500, Map.of(), IN_TIME, List.of(), List.of(), List.of());
    private static final ScheduleOutcome NO_MASTER = new ScheduleOutcome(
            500, 500, Map.of(), List.of(new Wait(1, Optional.empty())), List.of(), List.of(), List.of());

    @Test
    void aLossThatOnlyRaftnsHasFailsAndIsPrintedWithTheSchedule() {
        ComparisonResult result = result(HEALTHY, losing(2, true), HEALTHY);

        assertThat(result.status()).isEqualTo(Status.FAILED);
        assertThat(result.toString())
                .startsWith("5.5.1 seed 1 FAILED")
                .contains("lost 0", "lost 7 {sent before step 2=7}", SCHEDULE.toString());
    }

    @Test
    void aLossPassesIfStockHasItInTheSameRunOrInAReplay() {
        assertThat(result(losing(2, false), losing(2, false)).status()).isEqualTo(Status.PASSED);
        assertThat(result(HEALTHY, losing(2, false), HEALTHY, losing(2, false)).status())
                .isEqualTo(Status.PASSED);
    }

    @Test
    void oneLostMessageUnderStockDoesNotExcuseTwoHundred() {
        assertThat(result(losing(2, false, 1), losing(2, false, 51)).status()).isEqualTo(Status.PASSED);
        assertThat(result(losing(2, false, 1), losing(2, false, 52)).status()).isEqualTo(Status.FAILED);
        assertThat(result(losing(2, false, 1), losing(2, false, 200)).toString())
                .contains("FAILED", "sent in step 2: 200, against 1 under stock");
        assertThat(result(HEALTHY, losing(2, false, 1)).status()).isEqualTo(Status.FAILED);
    }

    @Test
    void timingExcusesNoLossOfMessagesThatWereSentBeforeTheFault() {
        assertThat(result(losing(2, true, 1), losing(2, true, 2)).status()).isEqualTo(Status.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, 100", "SLOW, 5", "REPEATED, 0", "REORDERED, 0"})
    void eachOtherCountMayExceedStocksOnlyByItsAllowance(Kind kind, int known) {
        assertThat(status(Step.Fault.MASTER_KILLED, counting(kind, 3), counting(kind, 3 + known)))
                .isEqualTo(Status.PASSED);
        assertThat(status(Step.Fault.MASTER_KILLED, counting(kind, 3), counting(kind, 4 + known)))
                .isEqualTo(Status.FAILED);
    }

    @Test
    void aRestartOfTheServersMayCostMoreSendsButNotAnyNumber() {
        Step restart = new Step.Restart(List.of(Step.Part.SERVERS, Step.Part.MASTER), false);

        assertThat(status(restart, HEALTHY, counting(Kind.FAILED, 250))).isEqualTo(Status.PASSED);
        assertThat(status(restart, HEALTHY, counting(Kind.FAILED, 251))).isEqualTo(Status.FAILED);
    }

    @Test
    void aWipedReplicaMayCostMoreSendsOnlyIfStockHasLostMessagesByIt() {
        Step wiped = Step.Fault.SLAVE_WIPED;

        assertThat(status(wiped, losing(1, true), counting(Kind.FAILED, 200))).isEqualTo(Status.PASSED);
        assertThat(status(wiped, losing(1, true), counting(Kind.FAILED, 201))).isEqualTo(Status.FAILED);
        assertThat(status(wiped, HEALTHY, counting(Kind.FAILED, 101))).isEqualTo(Status.FAILED);
        assertThat(status(Step.Fault.MASTER_KILLED, losing(1, true), counting(Kind.FAILED, 101)))
                .isEqualTo(Status.FAILED);
    }

    @Test
    void aRouteThatOutlastsARestartOfTheServersMayLoseTheSendsOfOneSecond() {
        Step late = Step.Fault.MASTER_FINDS_RESTARTED_SERVERS_LATE;

        assertThat(status(late, HEALTHY, losing(1, false, 10))).isEqualTo(Status.PASSED);
        assertThat(status(late, HEALTHY, losing(1, false, 11))).isEqualTo(Status.FAILED);
        assertThat(status(late, HEALTHY, losing(1, true, 1))).isEqualTo(Status.FAILED);
    }

    @Test
    void aRouteThatOutlastsARestartMayLoseNothingIfTheMasterWaitsForItsSlave() {
        Schedule late =
                new Schedule(OtherRelease.V5_3_3, 1, Set.of(), List.of(Step.Fault.MASTER_FINDS_RESTARTED_SERVERS_LATE));

        assertThat(new ComparisonResult(late, HEALTHY, losing(1, false, 1), List.of()).status())
                .isEqualTo(Status.FAILED);
    }

    @Test
    void thePhaseOfABrokerExcusesFailedSendsOnlyOnceInARun() {
        Step restart = new Step.Restart(List.of(Step.Part.SERVERS, Step.Part.MASTER), false);
        List<Step> steps = List.of(Step.Fault.MASTER_KILLED, Step.Fault.MASTER_KILLED, restart);
        Schedule schedule = new Schedule(OtherRelease.V5_5_1, 1, Set.of(), steps);
        ScheduleOutcome stock = counting(Kind.FAILED, 3, 3, 3);

        assertThat(new ComparisonResult(schedule, stock, counting(Kind.FAILED, 53, 53, 253), List.of()).excesses())
                .isEmpty();
        assertThat(new ComparisonResult(schedule, stock, counting(Kind.FAILED, 53, 54, 253), List.of()).excesses())
                .containsExactly(new ComparisonResult.Excess(3, "failed in all steps", 360, 9));
    }

    @Test
    void aLossOfStockByAnotherCauseExcusesNothing() {
        assertThat(result(losing(1, true), losing(2, true), losing(2, false)).status())
                .isEqualTo(Status.FAILED);
    }

    @Test
    void stockExcusesNeitherALossByAWipedReplicaNorTheReplacementOfAMasterThatIsHeard() {
        ScheduleOutcome replaced = new ScheduleOutcome(500, 500, Map.of(), IN_TIME, List.of(1), List.of(), List.of());

        assertThat(statusIfBothHave(losing(1, true), Step.Fault.SLAVE_WIPED)).isEqualTo(Status.FAILED);
        assertThat(statusIfBothHave(replaced, Step.Fault.PROXY_OF_MASTER_RELOADED))
                .isEqualTo(Status.FAILED);
        assertThat(statusIfBothHave(replaced, Step.Fault.MASTER_KILLED)).isEqualTo(Status.PASSED);
    }

    @Test
    void aMissingMasterFailsOnlyIfStockHasOne() {
        assertThat(result(HEALTHY, NO_MASTER).status()).isEqualTo(Status.FAILED);
        assertThat(result(NO_MASTER, HEALTHY).status()).isEqualTo(Status.PASSED);
        assertThat(result(NO_MASTER, NO_MASTER).status()).isEqualTo(Status.ERROR);
    }

    @Test
    void aRunWithHardlyAnyAcknowledgedMessageIsAnError() {
        ScheduleOutcome few = new ScheduleOutcome(
                ComparisonResult.ACKNOWLEDGED_MIN - 1, 500, Map.of(), IN_TIME, List.of(), List.of(), List.of());

        assertThat(result(HEALTHY, few).status()).isEqualTo(Status.ERROR);
        assertThat(result(few, HEALTHY).status()).isEqualTo(Status.ERROR);
    }

    @Test
    void aRunThatCannotReadItsMessagesBeforeAnyFaultIsAnError() {
        assertThat(result(losing(0, false), losing(0, false)).status()).isEqualTo(Status.ERROR);
    }

    @Test
    void aResumedBatchSkipsAFailedSeedButRepeatsAnError(@TempDir Path directory) throws IOException {
        ResultsFile results = new ResultsFile(directory.resolve("results.txt"));
        results.add(result(NO_MASTER, NO_MASTER).toString());
        assertThat(results.finished(SCHEDULE)).isEmpty();

        results.add(result(HEALTHY, NO_MASTER).toString());
        assertThat(results.finished(SCHEDULE))
                .contains(result(HEALTHY, NO_MASTER).toString());
        assertThat(results.finished(Schedule.of(OtherRelease.V5_3_3, 1))).isEmpty();
    }

    private static ScheduleOutcome counting(Kind kind, int... byStep) {
        List<Counts> steps = new ArrayList<>(List.of(new Counts(50, Map.of())));
        IntStream.of(byStep).forEach(count -> steps.add(new Counts(450, Map.of(kind, count))));
        return new ScheduleOutcome(500, 500, Map.of(), IN_TIME, List.of(), List.of(), steps);
    }

    private static ScheduleOutcome losing(int step, boolean sentBefore) {
        return losing(step, sentBefore, 7);
    }

    private static ScheduleOutcome losing(int step, boolean sentBefore, int count) {
        return new ScheduleOutcome(
                500, 500, Map.of(new Cause(step, sentBefore), count), IN_TIME, List.of(), List.of(), List.of());
    }

    private static ComparisonResult result(ScheduleOutcome stock, ScheduleOutcome raftns, ScheduleOutcome... replays) {
        return new ComparisonResult(SCHEDULE, stock, raftns, List.of(replays));
    }

    private static Status statusIfBothHave(ScheduleOutcome outcome, Step step) {
        return status(step, outcome, outcome);
    }

    private static Status status(Step step, ScheduleOutcome stock, ScheduleOutcome raftns) {
        Schedule schedule = new Schedule(OtherRelease.V5_5_1, 1, Set.of(), List.of(step));
        return new ComparisonResult(schedule, stock, raftns, List.of()).status();
    }
}
