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
    void theDefaultSeedsRunWithAndWithoutEverySetting(OtherRelease release) {
        for (Setting setting : Setting.OF_SEEDS) {
            assertThat(defaultSeeds(release))
                    .as("%s", setting)
                    .anyMatch(schedule -> schedule.settings().contains(setting))
                    .anyMatch(schedule -> !schedule.settings().contains(setting));
        }
    }

    @ParameterizedTest
    @FieldSource(RELEASES)
    void theDefaultSeedsHaveEveryKindOfStep(OtherRelease release) {
        List<Step> steps = defaultSeeds(release).stream()
                .flatMap(schedule -> schedule.steps().stream())
                .toList();
        List<Restart> restarts = steps.stream()
                .filter(Restart.class::isInstance)
                .map(Restart.class::cast)
                .toList();

        assertThat(steps)
                .contains(Fault.values())
                .hasAtLeastOneElementOfType(Step.LaggingReplicaStarts.class)
                .hasAtLeastOneElementOfType(Step.WithSlowSyncs.class);
        assertThat(restarts).extracting(restart -> restart.order().get(0)).contains(Part.values());
        assertThat(restarts)
                .extracting(restart ->
                        List.of(restart.addressesMove(), restart.order().contains(Part.SERVERS)))
                .contains(List.of(true, true), List.of(true, false), List.of(false, true));
    }

    @ParameterizedTest
    @FieldSource(RELEASES)
    void aSeedAlwaysGivesTheSameSchedule(OtherRelease release) {
        assertThat(defaultSeeds(release)).isEqualTo(defaultSeeds(release));
    }

    private static List<Schedule> defaultSeeds(OtherRelease release) {
        return IntStream.rangeClosed(1, 23)
                .mapToObj(seed -> Schedule.of(release, seed))
                .toList();
    }
}
