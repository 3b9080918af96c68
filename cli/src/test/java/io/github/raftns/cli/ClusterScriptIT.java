package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.testing.Waits;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class ClusterScriptIT {
    private static final int NODES = 3;

    @TempDir
    Path scratch;

    private Path directory;
    private ClusterScript cluster;
    private int port;

    @BeforeEach
    void aFreeRangeOfPorts() throws IOException {
        directory = scratch.toRealPath().resolve("a cluster");
        cluster = new ClusterScript(ClusterScript.ofProject(), directory, scratch);
        port = FreePorts.clusterBase(NODES);
    }

    @AfterEach
    void nothingIsLeftRunning() throws IOException, InterruptedException {
        if (Files.exists(directory.resolve("cluster.properties"))) {
            try {
                assertThat(cluster.run("stop").code()).isZero();
            } finally {
                cluster.killNodes();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "frobnicate | unknown command 'frobnicate'",
                "strat | unknown command 'strat'; see 'cluster --help'; did you mean 'start'?",
                "stat | did you mean 'start' or 'status'",
                "logs 1 | did you mean 'log'?",
                "start --modes=3 | did you mean '--nodes'?",
                "kill | 'kill' needs one node index",
                "kill 1 2 | 'kill' needs one node index",
                "start 1 | 'start' takes no node index",
                "stop 1 2 | 'stop' takes one node index",
                "start --nodes many | --nodes needs a number",
                "start --nodes 0 | --nodes must be 1 to 15",
                "start --nodes=1=2 | --nodes needs a number, not '1=2'",
                "start --wait=2m --port=80 | --port must be 1024 to 45520",
                "start --port 80 | --port must be 1024 to 45520",
                "stop --dir= | --dir needs a value",
                "start --wait=-1 | --wait needs a time such as 90s or 2m, not '-1'",
                "start --secure=yes | --secure takes no value, not 'yes'",
                "start --port | --port needs a value",
                "--nodes 3 | a command is missing",
                "start --frob | unknown option --frob",
                "status --outer | --outer applies only to 'start'",
                "stop --follow | --follow applies only to 'log'"
            })
    void wrongUsageExitsWithTwoAndOneLine(String line, String mistake) throws IOException, InterruptedException {
        ClusterScript.Result result = cluster.run(line.split(" "));

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains(mistake);
        assertThat(result.err().lines()).hasSize(1);
        assertThat(directory).doesNotExist();
    }

    @Test
    void helpAndVersionAreAlsoCommands() throws IOException, InterruptedException {
        assertThat(cluster.run("help").out())
                .startsWith("Usage: cluster")
                .isEqualTo(cluster.run("--help").out());
        assertThat(cluster.run("version").out())
                .startsWith("cluster ")
                .isEqualTo(cluster.run("--version").out());
    }

    @Test
    void aMissingClusterIsSaid() throws IOException, InterruptedException {
        ClusterScript.Result result = cluster.run("status");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .isEqualToIgnoringNewLines("cluster: there is no cluster in " + directory + "; `cluster start --dir "
                        + ShellText.quoted(directory.toString()) + "` creates one");
    }

    @Test
    void aPortInUseRefusesTheStartAndChangesNothing() throws IOException, InterruptedException {
        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port + 1));

            ClusterScript.Result result = start();

            assertThat(result.code()).isEqualTo(1);
            assertThat(result.err())
                    .isEqualToIgnoringNewLines(
                            "cluster: port " + (port + 1) + " (remoting port of node 2) is in use by another process");
            assertThat(directory).doesNotExist();
        }
    }

    @Test
    void aClusterWithOuterPortsPrintsTheirAddressesAndKeepsThem() throws IOException, InterruptedException {
        int outerPort = port + 3_000;
        ClusterScript.Result started =
                cluster.run("start", "--outer", "--nodes", "1", "--port", Integer.toString(port));
        assertThat(started.code()).as(started.err()).isZero();
        assertThat(started.out()).contains("mqadmin -n:\n  namesrvAddr=127.0.0.1:" + port + "\n");
        assertThat(started.out()).endsWith("  namesrvAddr=127.0.0.1:" + outerPort + "\n");
        assertThat(directory.resolve("node-1").resolve("node.properties"))
                .content()
                .contains("raft.outerPort=" + outerPort);
        assertThat(cluster.run("stop").code()).isZero();

        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), outerPort));
            assertThat(cluster.run("start").err()).contains("port " + outerPort + " (outer port of node 1) is in use");
        }
    }

    @Test
    void outerPortsAreRefusedForAClusterThatWasCreatedWithout() throws IOException, InterruptedException {
        madeButNotStarted();

        ClusterScript.Result result = cluster.run("start", "--outer");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains("was created without --outer").hasLineCount(1);
    }

    @Test
    void aDirectoryThatCannotBeMadeRefusesTheStart() throws IOException, InterruptedException {
        Files.writeString(directory, "a file");

        ClusterScript.Result result = start();

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains("is not a directory");
        assertThat(directory).hasContent("a file");
    }

    /** One story, since every chapter needs running nodes. */
    @Test
    void aClusterLivesFromStartToStop() throws IOException, InterruptedException {
        ClusterScript.Result started = start();
        assertThat(started.err()).isEmpty();
        assertThat(started.code()).isZero();
        assertThat(started.out().lines().skip(2 + NODES))
                .containsExactly(
                        "",
                        "console: http://127.0.0.1:" + (port + 20_000) + "/",
                        "files:   " + directory,
                        "",
                        "For brokers, clients and mqadmin -n:",
                        "  namesrvAddr=127.0.0.1:%d;127.0.0.1:%d;127.0.0.1:%d".formatted(port, port + 1, port + 2));
        assertThat(started.out()).contains("127.0.0.1:" + port, Long.toString(cluster.pid(1)), "LEADER");
        assertThat(directory.resolve("node-2").resolve("node.properties"))
                .content()
                .contains(
                        "listenPort=" + (port + 1),
                        "raft.nodeId=2",
                        "raft.peers=1=127.0.0.1:" + port + ":" + (port + 10_000) + ",2=",
                        "raft.httpPort=" + (port + 1 + 20_000));

        ClusterScript.Result again = start();
        assertThat(again.code()).isEqualTo(1);
        assertThat(again.err()).contains("node 1 of " + directory + " already runs (process " + cluster.pid(1) + ")");

        ClusterScript.Result otherSize = cluster.run("status", "--nodes", "5");
        assertThat(otherSize.code()).isEqualTo(1);
        assertThat(otherSize.err()).contains("has 3 nodes, not 5");

        assertThat(cluster.run("kill", "4").code()).isEqualTo(2);

        assertThat(cluster.run("pause", "3").code()).isZero();
        ClusterScript.Result paused = cluster.run("status");
        assertThat(paused.code()).isEqualTo(1);
        assertThat(paused.out())
                .contains("no answer within 3000 ms")
                .contains("node 3  paused  process " + cluster.pid(3))
                .contains("node 2  running  process " + cluster.pid(2));
        assertThat(cluster.run("resume", "3").code()).isZero();

        long before = cluster.pid(2);
        assertThat(cluster.run("kill", "2").out()).contains("node 2 (process " + before + ") killed");
        assertThat(runs(before)).isFalse();
        assertThat(cluster.run("kill", "2").err()).contains("is not running");
        assertThat(cluster.run("restart", "2").code()).isZero();
        assertThat(cluster.pid(2)).isNotEqualTo(before);
        await("a status that every node answers in time")
                .atMost(Duration.ofMinutes(2))
                .until(() -> cluster.run("status").code() == 0);

        assertThat(cluster.run("log", "2")
                        .out()
                        .lines()
                        .filter(line -> line.contains("node 2 listens on " + (port + 1))))
                .hasSize(2);

        List<Long> pids = new ArrayList<>();
        for (int i = 1; i <= NODES; i++) {
            pids.add(cluster.pid(i));
        }
        assertThat(cluster.run("stop", "3").out()).isEqualTo("node 3 stopped\n");
        assertThat(pids).filteredOn(ClusterScriptIT::runs).hasSize(NODES - 1);
        assertThat(cluster.run("pause", "1").code()).isZero(); // a frozen node stops all the same
        ClusterScript.Result stopped = cluster.run("stop");
        assertThat(stopped.code()).isZero();
        assertThat(stopped.err()).isEmpty();
        assertThat(pids).noneMatch(ClusterScriptIT::runs);
        assertThat(cluster.run("stop").out()).contains("no node of " + directory + " runs");
    }

    @Test
    void aProcessThatOnlyHasTheRecordedNumberIsNeverSignalled() throws IOException, InterruptedException {
        madeButNotStarted();
        Process bystander = new ProcessBuilder("sleep", "120").start();
        try {
            Files.writeString(cluster.pidFile(1), bystander.pid() + " 1\n");

            assertThat(cluster.run("kill", "1").err()).contains("node 1 of " + directory + " is not running");
            assertThat(cluster.run("stop").out()).contains("no node of " + directory + " runs");

            assertThat(bystander.isAlive()).isTrue();
        } finally {
            bystander.destroyForcibly().waitFor();
        }
    }

    @Test
    void aNodeThatRefusesToStartEndsTheStartWithItsOwnWordsAndStopsTheOthers()
            throws IOException, InterruptedException {
        madeButNotStarted();
        fake(2, "refuse");

        ClusterScript.Result result = cluster.run("start");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .isEqualToIgnoringNewLines(
                        "cluster: node 2 ended with exit code 3: the data directory belongs to another node");
        assertThat(cluster.run("stop").out()).contains("no node of " + directory + " runs");
    }

    @Test
    @Tag(Group.SLOW)
    void aNodeThatIsNotReadyInTimeSaysWhyAndNothingStaysRunning() throws IOException, InterruptedException {
        madeButNotStarted();
        fake(3, "unready");

        ClusterScript.Result result = cluster.run("start", "--wait", "15");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .startsWith("cluster: node 3 is not ready after 15 s: has not caught up; its log says: ")
                .contains("--wait")
                .hasLineCount(1);
        assertThat(cluster.run("stop").out()).contains("no node of " + directory + " runs");
    }

    @Test
    @Tag(Group.SLOW)
    void anAddedMemberThatIsDownDoesNotUndoTheStart() throws IOException, InterruptedException {
        madeButNotStarted();
        fake(1, "added=127.0.0.1:" + FreePorts.one());

        ClusterScript.Result result = cluster.run("start");

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.out())
                .containsPattern("node 4 .* is a member, but not one of the nodes that were waited for");
        assertThat(runs(cluster.pid(1))).isTrue();
    }

    @Test
    @Tag(Group.SLOW)
    void nodesThatReportAProblemKeepRunningSoThatItCanBeMended() throws IOException, InterruptedException {
        madeButNotStarted();
        fake(1, "trouble=the table is full");

        ClusterScript.Result result = cluster.run("start");

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.out()).contains("node 1: the table is full");
        assertThat(runs(cluster.pid(1))).isTrue();
    }

    @Test
    @Tag(Group.SLOW)
    void aGroupWithoutAMasterIsShownButFailsNeitherTheStartNorTheStatus() throws IOException, InterruptedException {
        madeButNotStarted();
        fake(1, "group=broker-a has no live master");

        ClusterScript.Result started = cluster.run("start");
        ClusterScript.Result status = cluster.run("status");

        assertThat(started.code()).as(started.err()).isZero();
        assertThat(status.code()).as(status.err()).isZero();
        assertThat(status.err()).contains("broker-a has no live master");
    }

    @Test
    @Tag(Group.SLOW)
    void aConfigurationErrorFailsTheStartButLeavesTheNodesRunning() throws IOException, InterruptedException {
        madeButNotStarted();
        fake(2, "trouble=configuration error: a key is mistyped");

        ClusterScript.Result result = cluster.run("start");

        assertThat(result.code()).isOne();
        assertThat(result.err()).contains("a configuration error may leave them open");
        assertThat(runs(cluster.pid(2))).isTrue();
    }

    @Test
    void aScriptThatIsNoLongerAwaitedLeavesNoNodeRunning() throws IOException, InterruptedException {
        madeButNotStarted();
        fake(3, "unready");
        FutureTask<ClusterScript.Result> starting = new FutureTask<>(() -> cluster.run("start"));
        Thread thread = new Thread(starting, "cluster-start");
        thread.start();
        await().atMost(Waits.LIMIT_SECONDS, TimeUnit.SECONDS).ignoreExceptions().until(() -> runs(cluster.pid(3)));
        List<Long> pids = List.of(cluster.pid(1), cluster.pid(2), cluster.pid(3));

        thread.interrupt();
        thread.join();

        await().atMost(Waits.LIMIT_SECONDS, TimeUnit.SECONDS)
                .until(() -> pids.stream().noneMatch(ClusterScriptIT::runs));
    }

    @Test
    void aSecondCommandIsRefusedDuringAStartAndASignalUndoesTheStart() throws Exception {
        madeButNotStarted();
        fake(3, "unready");
        FutureTask<ClusterScript.Result> starting = new FutureTask<>(() -> cluster.run("start"));
        new Thread(starting, "cluster-start").start();
        await().atMost(Waits.LIMIT_SECONDS, TimeUnit.SECONDS).ignoreExceptions().until(() -> runs(cluster.pid(3)));
        List<Long> pids = List.of(cluster.pid(1), cluster.pid(2), cluster.pid(3));

        ClusterScript.Result second = cluster.run("stop");
        ProcessHandle.of(pids.get(0))
                .flatMap(ProcessHandle::parent)
                .orElseThrow()
                .destroy();

        assertThat(second.err()).contains("another 'cluster' command is running in " + directory);
        assertThat(starting.get().err()).isEqualTo("cluster: interrupted; stopping the nodes it started\n");
        assertThat(starting.get().code()).isOne();
        assertThat(pids).noneMatch(ClusterScriptIT::runs);
    }

    @Test
    void aNodeHasASessionOfItsOwnAndOnlyTheVariablesThatAreMeantForIt() throws IOException, InterruptedException {
        Map<String, String> variables = Map.of(
                "JAVA_TOOL_OPTIONS", "-Xms48m -Da='b $c'", "RAFTNS_LISTEN_PORT", "1", "NS_TLS_CA", "missing.pem");

        ClusterScript.Result started = cluster.run(variables, "start", "--nodes", "1", "--port", "" + port);

        assertThat(started.err()).isEmpty();
        Path process = Path.of("/proc", Long.toString(cluster.pid(1)));
        assertThat(process.resolve("status")).content().contains("NSsid:\t" + cluster.pid(1) + "\n");
        assertThat(Files.readString(process.resolve("environ"), StandardCharsets.ISO_8859_1))
                .contains("JAVA_TOOL_OPTIONS=-Xms48m -Da='b $c'\0")
                .doesNotContain("RAFTNS_LISTEN_PORT", "CLUSTER_NODE_SCRIPT");
    }

    @Test
    void settingsThatWereSavedOnWindowsAreRead() throws IOException, InterruptedException {
        madeButNotStarted();
        Path file = directory.resolve("cluster.properties");
        Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
        Files.writeString(file, "# \u96c6\u7fa4\r\n", Charset.forName("GBK"), StandardOpenOption.APPEND);

        assertThat(cluster.run("stop").out()).contains("no node of " + directory + " runs");
    }

    @Test
    void aMovedDirectoryIsRefusedBecauseItsFilesPointToTheOldOne() throws IOException, InterruptedException {
        madeButNotStarted();
        Path file = directory.resolve("node-1").resolve("node.properties");
        Files.writeString(file, Files.readString(file).replace(directory.toString(), "/elsewhere"));
        // A node accepts this comment, and Java's properties would take it for a broken escape.
        Files.writeString(file, "raft.httpPort=1 # was C:\\users\n", StandardOpenOption.APPEND);

        ClusterScript.Result result = cluster.run("start");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains("names raft.dataDir=/elsewhere/node-1/data; was the directory moved?");
    }

    @Test
    void aDirectoryIsEscapedWhereANodeWouldReadACommentOrAnEscape() throws IOException, InterruptedException {
        directory = directory.resolveSibling("a\\b #2");
        cluster = new ClusterScript(ClusterScript.ofProject(), directory, scratch);

        ClusterScript.Result started = cluster.run("start", "--nodes", "1", "--port", Integer.toString(port));

        assertThat(started.code()).as(started.err()).isZero();
        assertThat(Files.readAllLines(directory.resolve("node-1/node.properties")))
                .contains("raft.dataDir=" + directory.getParent() + "/a\\\\b \\#2/node-1/data");
    }

    @Test
    void aDirectoryInWhichANodeWouldReplaceAVariableRefusesTheStart() throws IOException, InterruptedException {
        directory = directory.resolveSibling("${HOME}");
        cluster = new ClusterScript(ClusterScript.ofProject(), directory, scratch);

        ClusterScript.Result result = start();

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err())
                .isEqualToIgnoringNewLines("cluster: " + directory
                        + " contains ${, which a node would read as the start of a variable; use another --dir");
        assertThat(directory).doesNotExist();
    }

    @Test
    void theScriptsWorkThroughSymbolicLinks() throws IOException, InterruptedException {
        Path link = Files.createSymbolicLink(scratch.resolve("cl"), ClusterScript.ofProject());

        ClusterScript.Result result = new ClusterScript(link, directory, scratch).run("status");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).startsWith("cl: there is no cluster in " + directory);
    }

    private ClusterScript.Result start() throws IOException, InterruptedException {
        return cluster.run("start", "--nodes", Integer.toString(NODES), "--port", Integer.toString(port));
    }

    /** The files of a cluster whose first start found no node that runs. */
    private void madeButNotStarted() throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("cluster.properties"),
                "clusterId=4c5e6f00-0000-4000-8000-000000000001\nnodes=" + NODES + "\nbasePort=" + port + "\n");
        for (int i = 1; i <= NODES; i++) {
            Path home = Files.createDirectories(directory.resolve("node-" + i));
            int listen = port + i - 1;
            Files.writeString(
                    home.resolve("node.properties"),
                    "listenPort=" + listen + "\nraft.clusterId=c\nraft.nodeId=" + i + "\nraft.peers=1=127.0.0.1:" + port
                            + ":" + (port + 10_000) + "\nraft.dataDir=" + home + "/data\nraft.httpPort="
                            + (listen + 20_000) + "\n");
        }
    }

    private void fake(int index, String behaviour) throws IOException {
        Path file = directory.resolve("node-" + index).resolve("node.properties");
        Files.writeString(file, Files.readString(file) + "fake=" + behaviour + "\n");
    }

    /** What has ended but was not reaped by its parent yet does not run. */
    private static boolean runs(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2) != 'Z';
        } catch (IOException gone) {
            return false;
        }
    }
}
