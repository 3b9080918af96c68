package io.github.raftns.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.failover.Step.Fault;
import io.github.raftns.e2e.failover.Step.Part;
import io.github.raftns.e2e.failover.Step.Restart;
import io.github.raftns.lab.rocketmq.OtherRelease;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

final class ScheduleTest {
    private static final String RELEASES = "io.github.raftns.e2e.failover.Schedule#RELEASES";

    @ParameterizedTest
    @FieldSource(RELEASES)
    void theFirstFifteenSeedsRunWithAndWithoutEverySetting(OtherRelease release) {
        for (Setting setting : Setting.values()) {
            assertThat(firstFifteen(release))
                    .as("%s", setting)
                    .anyMatch(schedule -> schedule.settings().contains(setting))
                    .anyMatch(schedule -> !schedule.settings().contains(setting));
        }
    }

    @ParameterizedTest
    @FieldSource(RELEASES)
    void theFirstFifteenSeedsHaveEveryKindOfStep(OtherRelease release) {
        List<Step> steps = firstFifteen(release).stream()
                .flatMap(schedule -> schedule.steps().stream())
                .toList();
        List<Restart> restarts = steps.stream()
                .filter(Restart.class::isInstance)
                .map(Restart.class::cast)
                .toList();

        assertThat(steps).contains(Fault.values());
        assertThat(restarts).extracting(restart -> restart.order().get(0)).contains(Part.values());
        assertThat(restarts)
                .extracting(restart ->
                        List.of(restart.addressesMove(), restart.order().contains(Part.SERVERS)))
                .contains(List.of(true, true), List.of(true, false), List.of(false, true));
    }

    @ParameterizedTest
    @FieldSource(RELEASES)
    void aSeedAlwaysGivesTheSameSchedule(OtherRelease release) {
        assertThat(firstFifteen(release)).isEqualTo(firstFifteen(release));
    }

    private static List<Schedule> firstFifteen(OtherRelease release) {
        return IntStream.rangeClosed(1, 15)
                .mapToObj(seed -> Schedule.of(release, seed))
                .toList();
    }
}
