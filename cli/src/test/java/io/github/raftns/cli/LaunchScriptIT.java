package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.management.OperatingSystemMXBean;
import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code bin/lib/launch.sh} prepares for a JVM. */
class LaunchScriptIT {
    private static final String SOURCE = "set -euo pipefail; source bin/lib/launch.sh; ";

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
    @CsvSource({
        "JAVA_TOOL_OPTIONS=-Xmx3g, 3072",
        "JDK_JAVA_OPTIONS=-XX:MaxHeapSize=3g, 3072",
        "JAVA_TOOL_OPTIONS='-Xms2g -Xmx3g', 3072",
        "JAVA_TOOL_OPTIONS=-Xmx3g JDK_JAVA_OPTIONS=-Xmx2g, 2048",
        "JAVA_TOOL_OPTIONS=-Xmx64m, 128",
        "JAVA_TOOL_OPTIONS=-XX:MaxRAMPercentage=0.1, 128",
        "JAVA_TOOL_OPTIONS='-XX:MaxRAM=4g -XX:MaxRAMPercentage=75', 3072",
        "JAVA_TOOL_OPTIONS=-XX:MaxRAM=4g JDK_JAVA_OPTIONS=-XX:MaxRAMPercentage=12.5, 512",
        "JAVA_TOOL_OPTIONS=-XX:MaxRAM=16g, 128",
        "JAVA_TOOL_OPTIONS=-Xmx3g RAFTNS_HEAP=256m, 256",
        "JAVA_TOOL_OPTIONS=-Xmx3g MAX_HEAP_SIZE=256m, 256",
        "JAVA_TOOL_OPTIONS=-Xmx3g JAVA_OPT=-Xmx256m, 256",
        "_JAVA_OPTIONS=-Xms2g, 2048",
        "_JAVA_OPTIONS=-Xms2g RAFTNS_HEAP=256m, 256",
        "_JAVA_OPTIONS=-Xmx64m RAFTNS_HEAP=256m, 64"
    })
    void aHeapInTheJvmsOwnVariablesOnlyRaisesTheDefault(String variables, long mebibytes) throws Exception {
        assertThat(flagsOfNodesJvm(variables)).contains("-XX:MaxHeapSize=" + (mebibytes << 20));
    }

    @Test
    void aShareOfTheMemoryInTheJvmsOwnVariablesRaisesTheDefault() throws Exception {
        assertThat(nodeCommand("JAVA_TOOL_OPTIONS='-XX:MaxRAM=8g -XX:MaxRAMPercentage=25.0'"))
                .contains("-Xmx2048m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx3g", "-XX:MaxRAMPercentage=75"})
    void aMemoryLimitWinsOverAHeapInTheJvmsOwnVariables(String flag) throws Exception {
        assertThat(nodeCommand("JAVA_TOOL_OPTIONS=" + flag, jvmThatSees("512M", "3G")))
                .contains("-Xmx192m");
    }

    @Test
    void aQuotedValueInTheJvmsOwnVariablesStaysWhole() throws Exception {
        String flags = "-Dchild=\"-Xms64m -Xmx8g -XX:+UseZGC -server\" -Db=c";
        String variable = "JAVA_TOOL_OPTIONS='-XX:+UseSerialGC " + flags + "'";

        assertThat(nodeCommand(variable)).contains("-XX:+UseSerialGC").doesNotContain("-Xmx8192m");
        assertThat(run(prepare(variable) + "drop_server_flags; printenv JAVA_TOOL_OPTIONS"))
                .containsExactly(flags);
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS=-XX:+UseSerialGC, Serial",
        "JDK_JAVA_OPTIONS='-Da=b \"-XX:+UseParallelGC\"', Parallel",
        "_JAVA_OPTIONS=-XX:+UseParallelGC, Parallel",
        "JAVA_TOOL_OPTIONS=-XX:+UseSerialGC JDK_JAVA_OPTIONS=-XX:+UseParallelGC, Parallel",
        "_JAVA_OPTIONS=-XX:+UseParallelGC RAFTNS_JAVA_OPTS=-XX:+UseSerialGC, Serial"
    })
    void aNodeStartsWithTheCollectorInTheJvmsOwnVariables(String variables, String collector) throws Exception {
        assertThat(flagsOfNodesJvm(variables)).contains("-XX:+Use" + collector + "GC");
    }

    @ParameterizedTest
    @CsvSource({"8, 8, ''", "64, 64, 8", "64, 16, 8", "64, 1, 1", "64, 3, 3"})
    void aNodeGetsAtMostEightProcessorsAndNoMoreThanItsCpuLimit(int cores, int available, String processors)
            throws Exception {
        assertThat(nodeCommand("A=b", jvmWithProcessors(cores, available)))
                .filteredOn(flag -> flag.startsWith("-XX:ActiveProcessorCount="))
                .isEqualTo(processors.isEmpty() ? List.of() : List.of("-XX:ActiveProcessorCount=" + processors));
    }

    /** The other tests give the script a made-up report, and this one checks that it understands a real one. */
    @Test
    void theScriptReadsTheProcessorsAndTheMemoryThatTheJvmReports() throws Exception {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();

        List<String> lines = run(SOURCE + """
                find_java; ask_jvm -XX:ActiveProcessorCount=3
                printf '%s\\n' "$host_processors" "$jvm_processors" "$jvm_memory_mib"
                """);

        assertThat(Integer.parseInt(lines.get(0))).isPositive();
        assertThat(lines.get(1)).isEqualTo("3");
        assertThat(Long.parseLong(lines.get(2))).isCloseTo(memory >> 20, withinPercentage(1));
    }

    @ParameterizedTest
    @CsvSource({
        "OTHER, 8",
        "JAVA_TOOL_OPTIONS, 32",
        "JDK_JAVA_OPTIONS, 32",
        "_JAVA_OPTIONS, 32",
        "JAVA_OPT, 32",
        "JAVA_OPT_EXT, 32",
        "RAFTNS_JAVA_OPTS, 32"
    })
    void theUsersNumberOfProcessorsWins(String variable, int processors) throws Exception {
        assertThat(flagsOfNodesJvm(variable + "=-XX:ActiveProcessorCount=32", jvmWithProcessors(64, 64)))
                .contains("-XX:ActiveProcessorCount=" + processors);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo cl > node.aot",
                "echo clashes > node.aot",
                "echo jams > node.aot.path",
                "echo library > node.aot.native/a.so",
                "echo more > node.aot.native/b.so",
                "rm -r node.aot.native",
                "head -c 64 /dev/zero > node.aot.of",
                "touch -d 2001-01-01 \"$RAFTNS_HOME/lib/a.jar\""
            })
    void anArchiveThatIsDamagedOrOutOfDateIsNotUsed(String change, @TempDir Path directory) throws Exception {
        assertThat(run(withArchiveIn(0, directory) + "try_archive; " + change + "; try_archive"))
                .containsExactly("used", "ignored");
    }

    @ParameterizedTest
    @CsvSource({
        "1, ., ignored",
        "1, node.aot, ignored",
        "1, node.aot.path, ignored",
        "1, node.aot.native/a.so, ignored",
        "0, . node.aot*, used"
    })
    @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root changes an owner")
    void theCacheOfAnotherUserIsNotUsed(int place, String files, String outcome, @TempDir Path directory)
            throws Exception {
        assertThat(run(withArchiveIn(place, directory) + "try_archive; chown 65534 " + files + "; try_archive"))
                .containsExactly("used", outcome);
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "node.aot"})
    void aCacheThatAnyoneMayWriteIsNotUsed(String file, @TempDir Path directory) throws Exception {
        assertThat(run(withArchiveIn(1, directory) + "try_archive; chmod o+w " + file + "; try_archive"))
                .containsExactly("used", "ignored");
    }

    @ParameterizedTest
    @CsvSource({
        "RAFTNS_JAVA_OPTS=-Xshare:auto, 0",
        "RAFTNS_JAVA_OPTS=-XX:SharedArchiveFile=own.jsa, 0",
        "JAVA_OPT=-XX:AOTCache=own.aot, 0",
        "RAFTNS_JAVA_OPTS=@flags, 0",
        "JDK_JAVA_OPTIONS=@flags, 0",
        "JAVA_TOOL_OPTIONS=-Xshare:off, 0",
        "JAVA_TOOL_OPTIONS=-XX:AOTCache=shop.aot, 1",
        "_JAVA_OPTIONS='-Xshare:auto -XX:DumpLoadedClassList=shop.list', 1",
        "RAFTNS_JAVA_OPTS=-Dmail=a@b, 1"
    })
    void aNodeNeverGetsItsArchiveTogetherWithAnother(String variable, int archives, @TempDir Path directory)
            throws Exception {
        List<String> lines = run("export " + variable + "; " + withArchiveIn(0, directory) + """
                unset RAFTNS_NODE_CLASSPATH; node_jars() { classpath=$jars; }
                node_command 1g; printf '%s\\n' "${NODE[@]}" "${JAVA_TOOL_OPTIONS:-}" "${_JAVA_OPTIONS:-}"
                """);

        assertThat(lines).filteredOn(line -> line.endsWith("/node.aot")).hasSize(archives);
        assertThat(lines).anyMatch(line -> line.startsWith("-Djava.library.path=") && line.contains("node.aot.native"));
        assertThat(lines).noneMatch(line -> line.contains("shop.") || line.contains("lacksClassArchive"));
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
    @CsvSource({"1024M, 512m", "960M, 480m", "512M, 192m", "300M, 64m", "8192M, 1g"})
    void theDefaultHeapFitsTheMemoryLimit(String limit, String heap) throws Exception {
        assertThat(nodeCommand("A=b", jvmThatSees(limit, "126M"))).contains("-Xmx" + heap);
    }

    @Test
    void aHeapThatTheJvmRefusesDoesNotHideTheMemoryLimit() throws Exception {
        assertThat(nodeCommand("JAVA_TOOL_OPTIONS=-Xmx512", jvmThatSees("512M", "126M")))
                .contains("-Xmx192m");
    }

    @Test
    void askingTheJvmStartsNoAgentOfTheUser(@TempDir Path directory) throws Exception {
        String flags = "-Xmx2g -Xlog:gc:file=" + directory + "/gc.log -javaagent:" + directory + "/missing.jar";

        assertThat(nodeCommand("JAVA_TOOL_OPTIONS='" + flags + "'")).contains("-Xmx2048m");
        assertThat(directory).isEmptyDirectory();
    }

    private static String jvmWithProcessors(int ofHost, int available) {
        return "jvm_report() { echo 'CPUs: " + ofHost + " total, " + available + " available'; echo 'Memory: 64G'; }";
    }

    /** Returns a function that reports as a JVM does under this memory limit, and refuses a heap of 512 bytes. */
    private static String jvmThatSees(String limit, String heap) {
        return """
                jvm_report() {
                  [[ " $* " != *' -Xmx512 '* ]] || return 1
                  echo 'Memory: %s'
                  echo 'Heap Max Capacity: %s'
                }""".formatted(limit, heap);
    }

    /**
     * Returns commands that install an archive and enter its directory, and define {@code try_archive}.
     *
     * @param place 0 for the directory of the jars, and 1 for the cache
     */
    private static String withArchiveIn(int place, Path directory) {
        return SOURCE + "RAFTNS_HOME='" + directory + "' place=" + place + """
                ; XDG_CACHE_HOME=$RAFTNS_HOME/cache jars="$RAFTNS_HOME/lib/a.jar:$RAFTNS_HOME/lib/*"
                find_java; archive_places "$jars"; mkdir -p "${places[@]}"; touch "$RAFTNS_HOME/lib/a.jar"
                cd "${places[place]}"; mkdir node.aot.native
                echo classes > new.aot; echo jars > new.path; echo LIBRARY > node.aot.native/a.so
                install_archive new "$PWD/node.aot" "$(archive_inputs "$jars")"
                try_archive() { classpath=$jars; use_class_archive node.aot && echo used || echo ignored; }
                """;
    }

    /** @param functions replace those of the scripts, or programs */
    private static List<String> nodeCommand(String variables, String... functions)
            throws IOException, InterruptedException {
        return run(prepare(variables, functions) + "node_command 1g; printf '%s\\n' \"${NODE[@]}\"");
    }

    /** Starts a JVM with the flags of a node whose default heap is 128 MiB, and returns the flags that it reports. */
    private static List<String> flagsOfNodesJvm(String variables, String... functions)
            throws IOException, InterruptedException {
        String start = "node_command 128m; \"${NODE[@]::${#NODE[@]}-1}\" -XX:+PrintCommandLineFlags -version";
        return run(prepare(variables, functions) + start).stream()
                .filter(line -> line.startsWith("-XX:"))
                .flatMap(line -> Stream.of(line.split(" ", -1)))
                .toList();
    }

    private static String prepare(String variables, String... functions) {
        return "export " + variables + "; " + SOURCE + String.join("\n", functions) + "\n";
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
