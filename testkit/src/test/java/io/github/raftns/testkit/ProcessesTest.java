package io.github.raftns.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ProcessesTest {
    @Test
    void aProcessInheritsTheVariablesOfTheShellExceptTheSettingsOfRaftnsAndRocketmq() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                PrintVariables.class.getName());
        Stream.of("RAFTNS_RAFT_DATA_DIR", "NS_CREDENTIALS", "ROCKETMQ_HOME", "NAMESRV_ADDR", "JAVA_OPT_EXT", "DNS_NAME")
                .forEach(name -> builder.environment().put(name, "inherited"));

        Process process = builder.redirectErrorStream(true).start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).lines())
                .filteredOn(line -> line.endsWith("=inherited"))
                .containsExactly("DNS_NAME=inherited");
        assertThat(process.waitFor()).isZero();
    }

    /** Runs in its own JVM, because a JVM cannot change its own variables. */
    static final class PrintVariables {
        private PrintVariables() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            Processes.builder("env").inheritIO().start().waitFor();
        }
    }
}
