package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.cluster.LeaderLoss;
import io.github.raftns.bench.cluster.ProfiledCluster;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.scenario.Calm;
import io.github.raftns.bench.scenario.Failover;
import io.github.raftns.e2e.Group;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the benchmarks of an undisturbed leader and of lost leaders briefly, to check that they still work. It ignores
 * their figures.
 */
@Tag(Group.SCALE)
@Timeout(300)
final class LeadershipE2E {
    private static final Duration LIFETIME_MAX = Duration.ofMinutes(10);

    @Test
    void leadersOfRealNodesAreLeftAloneAndLost() throws Exception {
        try (Lab lab = Lab.open("leadership", LIFETIME_MAX)) {
            ProfiledCluster cluster = ProfiledCluster.start(lab, "steady", Versus.flags("512m"));

            assertThat(Calm.of(cluster, Duration.ofSeconds(3), System.out).lookups())
                    .isPositive();
            long term = cluster.term();
            for (LeaderLoss loss : List.of(cluster.kills(), cluster.pauses(), cluster.shutdowns())) {
                Failover found = Failover.of(loss, 1, System.out);
                assertThat(found.writeMicros().getTotalCount()).as(loss.name()).isEqualTo(1);
                assertThat(cluster.term()).as(loss.name()).isGreaterThan(term);
                term = cluster.term();
            }
        }
    }
}
