package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all commands of {@code docs/quickstart.md} in one shell. Only their directory {@code /tmp/rocketmq} is replaced,
 * so the page's ports must be free.
 */
@Tag(Group.COMPAT)
@Timeout(500)
final class QuickStartE2E {
    private static final Logger LOG = LoggerFactory.getLogger(QuickStartE2E.class);
    private static final Path PROJECT = TestJvm.projectDirectory();
    private static final Pattern BLOCK = Pattern.compile("```\n(.*?)```", Pattern.DOTALL);

    /** Ends the shell at the first failure that the page does not intend. */
    private static final String ON_FAILURE = """
            trap 'case $BASH_COMMAND in
              "wait "* | "bin/ns explain "* | "NS_CREDENTIALS= "*) echo "failed as intended: $BASH_COMMAND" ;;
              *) echo "failed: $BASH_COMMAND"; exit 1 ;;
            esac' ERR
            """;

    /** The logs of the brokers and the consumer stay here after a failure. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path top;

    @Test
    void aMessageIsSentAndReadBeforeAndAfterAFailoverAndTheSecuredClusterNeedsAKey() throws Exception {
        layOutLikeARelease();
        String commands = BLOCK.matcher(withOwnDirectory(PROJECT.resolve("docs/quickstart.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());

        try (ScriptRun run = new ScriptRun(Processes.builder("bash", "-c", ON_FAILURE + commands), top)) {
            run.assertEndsWith(0, Duration.ofMinutes(8));

            LOG.info("The quick start printed:\n{}", run.output());
            assertThat(run.output())
                    .containsPattern("raftns-agent \\S+ is active for RocketMQ client")
                    .containsPattern("storeHost=/127.0.0.1:10921.*KEYS=first")
                    .containsPattern("storeHost=/127.0.0.1:10931.*KEYS=second")
                    .contains(
                            "Topic TopicTset has no route", "equal on 3 nodes", "failed as intended: NS_CREDENTIALS=");
        }
    }

    private void layOutLikeARelease() throws IOException {
        Files.createSymbolicLink(top.resolve("bin"), PROJECT.resolve("bin"));
        Path agent = ApplicationBuild.agentJar();
        Files.copy(agent, Files.createDirectory(top.resolve("agent")).resolve(agent.getFileName()));
        Path etc = Files.createDirectories(top.resolve("etc/rocketmq"));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(PROJECT.resolve("etc/rocketmq"), "*.*")) {
            for (Path file : files) {
                Files.writeString(etc.resolve(file.getFileName()), withOwnDirectory(file));
            }
        }
        // These keep RocketMQ on loopback, and its logs out of the user's home.
        List<String> flags = StockHome.flags(RocketmqVersion.V5_5_0, top, "512m");
        Files.write(
                etc.resolve("jvm.options"),
                flags.stream().filter(flag -> flag.startsWith("-D")).toList(),
                StandardOpenOption.APPEND);
    }

    private String withOwnDirectory(Path file) throws IOException {
        return Files.readString(file)
                .replace("/tmp/rocketmq", top.resolve("rocketmq").toString());
    }
}
