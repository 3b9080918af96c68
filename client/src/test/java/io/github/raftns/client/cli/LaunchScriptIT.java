package io.github.raftns.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what {@code bin/lib/launch.sh} prepares for a JVM. */
class LaunchScriptIT {
    @Test
    void aMaximumHeapAmongTheUsersFlagsIsTheInitialHeapToo() throws IOException, InterruptedException {
        List<String> command = run(
                "RAFTNS_JAVA_OPTS=-Xmx300m; source bin/lib/launch.sh; node_command 1g; printf '%s\\n' \"${NODE[@]}\"");

        assertThat(command).contains("-Xms300m", "-Xmx300m").doesNotContain("-Xms1g");
    }

    @Test
    void anArgumentOutsideAsciiTurnsTheDefaultLocaleIntoUtf8() throws IOException, InterruptedException {
        String locale = "; source bin/lib/launch.sh; echo \"$LC_ALL\"";

        assertThat(run("set -- -c $'caf\\303\\251.properties'" + locale)).containsExactly("C.UTF-8");
    }

    private static List<String> run(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script)
                .directory(ClusterScript.ofProject().getParent().getParent().toFile())
                .redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "LC_ALL",
                        "C",
                        "RAFTNS_NODE_CLASSPATH",
                        "unused",
                        "JAVA_HOME",
                        System.getProperty("java.home")));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
