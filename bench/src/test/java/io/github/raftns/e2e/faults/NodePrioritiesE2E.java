package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.lab.node.RaftnsCluster;
import io.github.raftns.bench.lab.node.ReadyzLeaderLookup;
import io.github.raftns.bench.lab.process.Command;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.e2e.Group;
import io.github.raftns.namesrv.testing.NiceValues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the nice values of the threads of a node that has the JVM flags of the start scripts. Needs root. */
@Tag(Group.FAULTS)
@Timeout(180)
final class NodePrioritiesE2E {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Path COLLECTOR = Path.of(System.getProperty("raftns.basedir"), "bin", "lib", "collector.jvm");

    @Test
    void stopTheWorldThreadsOutrankEventLoopsAndConcurrentMarkingDoesNot() throws Exception {
        assertThat(Command.run("nice", "-n", "-20", "nice").strip())
                .as("This test needs the right to raise thread priorities. Run it as root or with CAP_SYS_NICE,"
                        + " or leave the group out with -Dgroups=compat,scale.")
                .isEqualTo("-20");
        List<String> flags = List.of(
                "-XX:-UseSerialGC",
                "-XX:+UseG1GC",
                "-XX:ParallelGCThreads=3",
                "-XX:ThreadPriorityPolicy=1",
                "@" + COLLECTOR);
        try (Lab lab = Lab.open("priorities")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), Map.of(), flags);
            cluster.awaitReady(PATIENCE);
            long pid = cluster.nodes().get(0).process().current().pid();

            await().atMost(PATIENCE)
                    .ignoreExceptionsInstanceOf(IOException.class) // of a thread that has just ended
                    .untilAsserted(() -> assertThat(NiceValues.byThread(pid))
                            .containsEntry("VM Thread", -20)
                            .containsEntry("GC Thread#0", -20)
                            .containsEntry("GC Thread#2", -20)
                            .containsEntry("G1 Conc#0", -4)
                            .anySatisfy((thread, nice) -> {
                                assertThat(thread).startsWith("raftns-io-");
                                assertThat(nice).isEqualTo(-5);
                            }));
        }
    }
}
