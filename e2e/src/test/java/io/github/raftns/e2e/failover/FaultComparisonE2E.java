package io.github.raftns.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Rounds;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.testkit.Group;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares raftns with stock's controller under the faults of a few seeds. {@code tools/compare-failover} runs more. */
@Tag(Group.FAULTS)
@Timeout(1800)
final class FaultComparisonE2E {
    private static final Logger LOG = LoggerFactory.getLogger(FaultComparisonE2E.class);

    /** Release 0.4.0 loses messages with the first two. */
    static Stream<Arguments> seeds() {
        return Rounds.first(
                2,
                Arguments.of(OtherRelease.V5_5_1, 11),
                Arguments.of(OtherRelease.V5_5_1, 12),
                Arguments.of(OtherRelease.V5_5_1, 1),
                Arguments.of(OtherRelease.V5_3_3, 2),
                Arguments.of(OtherRelease.V5_3_3, 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void raftnsLosesNoMessageThatStockKeepsAndHasAMasterSoonAfterIt(OtherRelease release, int seed) throws Exception {
        ComparisonResult result = FaultComparison.run(Schedule.of(release, seed));
        LOG.info("{}", result);

        assertThat(result.status())
                .as("%s; the logs are in %s", result, TestJvm.buildDirectory().resolve("lab"))
                .isEqualTo(ComparisonResult.Status.PASSED);
    }
}
