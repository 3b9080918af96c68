package io.github.raftns.namesrv.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whom the kernel runs first, of the threads of a node that was started as the scripts do it (decision 56). */
@Timeout(180)
final class NodePrioritiesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Path COLLECTOR = Path.of(System.getProperty("raftns.basedir"), "bin", "lib", "collector.jvm");

    /** Of those behind the name, see proc_pid_stat(5). */
    private static final int NICE_FIELD = 16;

    @Test
    void whoWorksWhileAllWaitComesBeforeEventLoopsAndWhoMarksBesideThemDoesNot() throws Exception {
        assumeTrue(Command.run("nice", "-n", "-15", "nice").strip().equals("-15"), "no right to raise priorities");
        List<String> flags = List.of(
                "-XX:-UseSerialGC",
                "-XX:+UseG1GC",
                "-XX:ParallelGCThreads=3",
                "-XX:ThreadPriorityPolicy=1",
                "@" + COLLECTOR);
        try (Lab lab = Lab.open("priorities")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderSight(), Map.of(), flags);
            cluster.awaitReady(PATIENCE);
            long pid = cluster.nodes().get(0).process().current().pid();

            await().atMost(PATIENCE)
                    .ignoreExceptionsInstanceOf(IOException.class) // of a thread that has just ended
                    .untilAsserted(() -> assertThat(niceByThread(pid))
                            .containsEntry("VM Thread", -15)
                            .containsEntry("GC Thread#0", -15)
                            .containsEntry("GC Thread#2", -15)
                            .containsEntry("G1 Conc#0", -4)
                            .containsEntry("raftns-io-2-1", -5));
        }
    }

    private static Map<String, Integer> niceByThread(long pid) throws IOException {
        Map<String, Integer> nice = new TreeMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                String stat = Files.readString(thread.resolve("stat"));
                int nameEnd = stat.lastIndexOf(") ");
                nice.put(
                        stat.substring(stat.indexOf('(') + 1, nameEnd),
                        Integer.valueOf(stat.substring(nameEnd + 2).split(" ", -1)[NICE_FIELD]));
            }
        }
        return nice;
    }
}
