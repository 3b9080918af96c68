package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.status.Status;
import io.github.raftns.namesrv.node.config.LogConfig;
import io.github.raftns.namesrv.state.cluster.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFilesTest {
    private static final int FILE_BYTES = 1_000;

    @TempDir
    Path home;

    private final Properties system = new Properties();

    @Test
    void theFilesAreBoundedInSizeAndNumber() throws Exception {
        Path directory = home.resolve("logs (new)");
        Path current = select(directory);
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        system.stringPropertyNames().forEach(key -> context.putProperty(key, system.getProperty(key)));
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(getClass().getResource("/logback.xml"));

        for (int line = 1; line <= 200; line++) {
            context.getLogger(LogFilesTest.class).info("line\n{}", line);
        }
        context.stop();

        assertThat(context.getStatusManager().getCopyOfStatusList())
                .allMatch(status -> status.getLevel() == Status.INFO);
        assertThat(Files.readString(current)).endsWith("line?200" + System.lineSeparator());
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files)
                    .allSatisfy(file -> assertThat(Files.size(file)).isLessThan(FILE_BYTES + 200))
                    .map(file -> file.getFileName().toString())
                    .containsExactlyInAnyOrder("raftns-a.log", "raftns-a.log.1", "raftns-a.log.2");
        }
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsRefused() throws Exception {
        Path file = Files.createFile(home.resolve("file"));

        assertThatThrownBy(() -> select(file))
                .hasMessageContainingAll("log directory " + file + " cannot be written", "is not a directory");
    }

    @Test
    void anotherLogbackFileIsRefusedBesideALogDirectory() {
        system.setProperty("logback.configurationFile", "/etc/own.xml");

        assertThatThrownBy(() -> select(home)).hasMessageContaining("remove one of them");
    }

    private Path select(Path directory) throws StartRefused {
        return LogFiles.select(new LogConfig(directory, FILE_BYTES, 3), new NodeId("a"), system);
    }
}
