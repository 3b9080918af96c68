package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what {@code bin/lib/launch.sh} prepares for a JVM. */
class LaunchScriptIT {
    @ParameterizedTest
    @CsvSource({
        "RAFTNS_HEAP=4g, -Xms32m -Xmx4g",
        "RAFTNS_JAVA_OPTS=-Xmx300m, -Xmx300m -Xms32m -Xmx300m",
        "RAFTNS_JAVA_OPTS=-XX:MaxRAMPercentage=50, -Xms32m",
        "RAFTNS_HEAP=2g RAFTNS_JAVA_OPTS=-Xms1g, -Xms1g -Xmx2g",
        "RAFTNS_HEAP=2g RAFTNS_JAVA_OPTS=-XX:InitialRAMPercentage=5, -Xmx2g",
        "RAFTNS_HEAP=2g RAFTNS_JAVA_OPTS=-XX:+AlwaysPreTouch, -Xmx2g -Xms2g",
        "RAFTNS_HEAP=2g JAVA_TOOL_OPTIONS=-Xms1g, -Xmx2g",
        "RAFTNS_HEAP=2g JAVA_OPT_EXT=-Xmn128m, -Xmn128m -Xmx2g"
    })
    void theHeapStartsSmallUnlessTheUserHasSizedIt(String variables, String flags) throws Exception {
        assertThat(nodeCommand(variables))
                .filteredOn(flag -> flag.startsWith("-Xm"))
                .containsExactly(flags.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"1g, '', true", "1g, 2048, true", "512m, 1024, false", "1g, 8192 1536, false", "\"\", 8192, false"})
    void classesAreRecordedBesideANodeOnlyIfTheMemoryLimitLeavesRoom(String heap, String limits, boolean room)
            throws Exception {
        assertThat(run("source bin/lib/launch.sh; has_memory_for_recording " + heap + " " + limits
                        + " && echo true || echo false"))
                .containsExactly(Boolean.toString(room));
    }

    @Test
    void anArchiveThatWasCutShortIsNotUsed(@TempDir Path directory) throws Exception {
        assertThat(run("source bin/lib/launch.sh; cd '" + directory + "'" + """
                ; echo classes > new.jsa; echo jars > new.path; install_archive new classes.jsa inputs
                was_recorded classes.jsa inputs && echo whole
                was_recorded classes.jsa others || echo stale
                echo cl > classes.jsa; was_recorded classes.jsa inputs || echo cut
                """))
                .containsExactly("whole", "stale", "cut");
    }

    @Test
    void aRecordingRemovesOnlyTheCachesOfInstallationsThatAreGone(@TempDir Path cache) throws Exception {
        assertThat(run("source bin/lib/launch.sh; cd '" + cache + "'" + """
                ; mkdir own gone kept other; ln -s /nonexistent gone/installation; ln -s / kept/installation
                remove_former_caches "$PWD/own"; echo *
                """)).containsExactly("kept other own");
    }

    @Test
    void anArgumentOutsideAsciiTurnsTheDefaultLocaleIntoUtf8() throws IOException, InterruptedException {
        String locale = "; source bin/lib/launch.sh; echo \"$LC_ALL\"";

        assertThat(run("set -- -c $'caf\\303\\251.properties'" + locale)).containsExactly("C.UTF-8");
    }

    @Test
    void stocksVariablesReachTheJvmWithoutTheFlagsThatItDoesNotKnow() throws Exception {
        List<String> lines =
                nodeCommand("JAVA_OPT='-server -Dtls.server.mode=enforcing -XX:+UseConcMarkSweepGC -Djava.ext.dirs=a'"
                        + " JAVA_OPT_EXT='-XX:PermSize=1m -XX:+DisableExplicitGC'");

        assertThat(lines)
                .containsSubsequence("-XX:+UseG1GC", "-server", "-Dtls.server.mode=enforcing", "-XX:+DisableExplicitGC")
                .doesNotContain("-XX:+UseConcMarkSweepGC", "-XX:PermSize=1m", "-Djava.ext.dirs=a");
        assertThat(lines).filteredOn(line -> line.contains("is skipped")).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({
        "MAX_POSSIBLE_HEAP=100000000, -Xmx100000000",
        "MAX_HEAP_SIZE=256M, -Xmx256M",
        "MAX_HEAP_SIZE=256M RAFTNS_HEAP=2g, -Xmx2g",
        "JAVA_OPT=-Xms2g, -Xmx2048m",
        "JAVA_OPT=-Xmx8g RAFTNS_HEAP=512m, -Xmx512m",
        "JAVA_OPT=-Xms4g JAVA_OPT_EXT=-Xmx512m, -Xms512m"
    })
    void theHeapFollowsStocksVariables(String variables, String flag) throws Exception {
        assertThat(nodeCommand(variables)).contains(flag);
    }

    @ParameterizedTest
    @CsvSource({
        "0::/, memory.max, 1073741824, 512m",
        "0::/pod/node, pod/memory.max, 536870912, 192m",
        "0::/, memory.max, max, 1g",
        "0::/, memory.max, 8589934592, 1g",
        "4:memory:/docker/a, memory/memory.limit_in_bytes, 1073741824, 512m",
        "4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, 1g"
    })
    void theDefaultHeapFitsTheMemoryLimit(String group, String file, String limit, String heap, @TempDir Path root)
            throws Exception {
        Files.writeString(root.resolve("list"), group + "\n");
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), limit + "\n");

        assertThat(run("source bin/lib/launch.sh; cd '" + root + "'; fitted_heap 1g $(memory_limits list .)"))
                .containsExactly(heap);
    }

    private static List<String> nodeCommand(String variables) throws IOException, InterruptedException {
        return run(
                "set -eu; " + variables + "; source bin/lib/launch.sh; node_command 1g; printf '%s\\n' \"${NODE[@]}\"");
    }

    private static List<String> run(String script) throws IOException, InterruptedException {
        ProcessBuilder builder = Processes.builder("bash", "-c", script)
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
