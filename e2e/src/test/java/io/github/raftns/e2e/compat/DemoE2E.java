package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@code bin/demo} to its end, interrupts it and makes it fail, and checks that it never leaves a process. */
@Tag(Group.COMPAT)
@Timeout(500)
final class DemoE2E {
    private static final Logger LOG = LoggerFactory.getLogger(DemoE2E.class);
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(5);

    /** The demo promises three minutes on an idle machine, which the long form has. */
    private static final Duration RUN_TIMEOUT = Duration.ofMinutes(TestJvm.isFullForm() ? 3 : 7);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    private Path scratch;

    @Test
    void restartedNodesHaveTheirRoutesAndFewerSendsAreSlowOrFailWithTheAgent() throws Exception {
        Path callersData = scratch.resolve("data");
        ProcessBuilder command = demo();
        command.environment().put("RAFTNS_RAFT_DATA_DIR", callersData.toString());
        try (ScriptRun run = new ScriptRun(command, scratch)) {
            run.awaitOutput("Starting three raftns nodes", DOWNLOAD_TIMEOUT);
            run.assertEndsWith(0, RUN_TIMEOUT);

            String output = run.output();
            LOG.info("The demo printed:\n{}", output);
            assertThat(output)
                    .containsSubsequence(
                            "All three nodes were killed",
                            "All three stock servers were killed",
                            "client 5.5.1",
                            "broker-b hangs",
                            "found that broker-b hangs",
                            "left broker-b in the route",
                            "performance.md");
            assertThat(output).containsPattern("No route info of this topic +\\d+ +0\n");
            assertThat(output).containsPattern("failed in all +[1-9]\\d* +[1-9]\\d*\n");
            assertThat(slowOrFailed(output, 2)).as(output).isLessThan(slowOrFailed(output, 1));
            assertThat(callersData).doesNotExist();
        }
    }

    @Test
    void ctrlCEndsEveryProcessWhileTheBrokerHangs() throws Exception {
        try (ScriptRun run = new ScriptRun(demo(), scratch)) {
            run.awaitOutput("broker-b hangs", DOWNLOAD_TIMEOUT);
            assertThat(run.processes()).hasSizeGreaterThanOrEqualTo(7);

            Command.run("bash", "-c", "kill -INT -- -" + run.pid()); // a terminal signals the whole process group

            run.assertEndsWith(130, STOP_TIMEOUT);
            assertThat(run.output()).contains("demo: interrupted").doesNotContain("demo: failed", "Exception");
        }
    }

    @Test
    void sigtermEndsEveryProcessDuringTheStart() throws Exception {
        try (ScriptRun run = new ScriptRun(demo(), scratch)) {
            run.awaitOutput("Starting broker-a", DOWNLOAD_TIMEOUT);
            assertThat(run.processes()).hasSizeGreaterThanOrEqualTo(3);

            Command.run("bash", "-c", "kill -TERM " + run.pid());

            run.assertEndsWith(143, STOP_TIMEOUT);
            assertThat(run.output()).contains("demo: interrupted").doesNotContain("demo: failed", "Exception");
        }
    }

    @Test
    void aProducerThatDiesFailsTheDemoWithoutAResult() throws Exception {
        try (ScriptRun run = new ScriptRun(demo(), scratch)) {
            run.awaitOutput("broker-b hangs", DOWNLOAD_TIMEOUT);

            run.processes().stream()
                    .filter(process -> process.info().commandLine().orElse("").contains("-javaagent:"))
                    .forEach(ProcessHandle::destroyForcibly);

            run.assertEndsWith(1, STOP_TIMEOUT);
            assertThat(run.output())
                    .contains("demo: failed: a process has ended too early: application")
                    .doesNotContain("failed sends");
        }
    }

    @Test
    void helpAndWrongUsageStartNothing() throws IOException, InterruptedException {
        try (ScriptRun help = new ScriptRun(demo("--help"), scratch);
                ScriptRun wrong = new ScriptRun(demo("start"), scratch)) {
            help.assertEndsWith(0, STOP_TIMEOUT);
            assertThat(help.output()).startsWith("Usage: demo");
            wrong.assertEndsWith(2, STOP_TIMEOUT);
            assertThat(wrong.output()).isEqualTo("demo: unknown argument 'start'; see 'demo --help'\n");
        }
    }

    /** As in a terminal, it has its own process group, and does not ignore SIGINT even if this build does. */
    private static ProcessBuilder demo(String... arguments) {
        ProcessBuilder builder = Processes.builder(
                "setsid",
                "env",
                "--default-signal=INT",
                TestJvm.projectDirectory().resolve("bin/demo").toString());
        builder.command().addAll(List.of(arguments));
        return builder;
    }

    private static int slowOrFailed(String output, int column) {
        List<MatchResult> lines = Pattern.compile("(?:failed|slow) sends +(\\d+) +(\\d+)")
                .matcher(output)
                .results()
                .toList();
        assertThat(lines).hasSize(2);
        return lines.stream()
                .mapToInt(line -> Integer.parseInt(line.group(column)))
                .sum();
    }
}
