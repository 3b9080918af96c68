package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.SimulatedBrokers;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks liveness with a thousand simulated brokers that each send three heartbeats a second. They have a cluster of
 * their own, because the twelve idle stock brokers of {@link LivenessE2E} can take half of a machine with two cores.
 */
@Tag(Group.FAULTS)
@Timeout(1_200)
final class ThousandBrokersE2E {
    private static final int BROKERS = 1_000;
    private static final int NODES = 3;
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

    private final Figures figures = new Figures("thousand-brokers");

    /** Holds the totals of the simulated brokers, which report once a second. */
    private record Report(long seconds, long answered, long refused, long connectionsLost) {
        static Report latest(ChildProcess brokers) {
            List<String> reports = brokers.output().lines().stream()
                    .filter(line -> line.startsWith("BEATS "))
                    .toList();
            String[] words = reports.get(reports.size() - 1).split(" ", -1);
            return new Report(
                    reports.size(), Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4]));
        }

        /** Waits for the report that follows this one by so many seconds. */
        Report later(ChildProcess brokers, long more) {
            return await("a later report")
                    .atMost(WAIT_LIMIT.plusSeconds(more))
                    .until(() -> latest(brokers), next -> next.seconds >= seconds + more);
        }
    }

    @Test
    void theirHeartbeatsWriteNothingAndAllAreRemovedWhenTheyAreKilledAtOnce() throws Exception {
        try (Lab lab = Lab.open("thousand-brokers", Duration.ofMinutes(20))) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(WAIT_LIMIT);
            long started = System.nanoTime();
            ChildProcess brokers = SimulatedBrokers.start(lab, cluster.nameServers(), BROKERS, "Simulated");
            brokers.awaitLine("registered brokers", "READY"::equals, Duration.ofMinutes(2));
            await("heartbeats without a refusal").atMost(WAIT_LIMIT).until(() -> {
                Report first = Report.latest(brokers);
                return first.later(brokers, 5).refused() == first.refused();
            });

            assertSteady(cluster, brokers);
            assertThat(cluster.events(started))
                    .extracting(LogEvents.Event::name)
                    .doesNotContain("fence", "expiry", "left");

            long killed = System.nanoTime();
            brokers.kill();

            await("the removal of all").atMost(WAIT_LIMIT).until(() -> removals(cluster, killed) >= BROKERS);
            figures.time("killed at once", "all gone", Duration.ofNanos(System.nanoTime() - killed));
            figures.round("killed at once", 1, BROKERS + " brokers removed");
            await("the end of self-preservation")
                    .atMost(WAIT_LIMIT)
                    .until(() -> LogEvents.isSelfPreservationOff(cluster.events(killed)));
        }
    }

    private static void assertSteady(RaftnsCluster cluster, ChildProcess brokers) throws InterruptedException {
        List<Long> applied = cluster.appliedIndexes();
        Report before = Report.latest(brokers);

        Report after = before.later(brokers, TestJvm.isFullForm() ? 600 : 10);

        assertThat(cluster.appliedIndexes()).isEqualTo(applied);
        assertThat(after.answered() - before.answered())
                .isGreaterThan((after.seconds() - before.seconds()) * BROKERS * NODES * 8 / 10);
        assertThat(after.refused()).isEqualTo(before.refused());
        assertThat(after.connectionsLost()).isEqualTo(before.connectionsLost());
    }

    private static long removals(RaftnsCluster cluster, long sinceNanos) {
        return cluster.events(sinceNanos).stream()
                .filter(event -> event.name().equals("expiry"))
                .count();
    }
}
