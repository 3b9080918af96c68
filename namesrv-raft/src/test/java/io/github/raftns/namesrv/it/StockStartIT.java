package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.node.NodeMain;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts node processes in the place of stock servers: from stock files, in one user's home directory. */
@Timeout(240)
@Tag(Group.SLOW)
class StockStartIT {
    @TempDir
    private Path home;

    private final int port = FreePorts.clusterBase(7);
    private final List<Process> started = new ArrayList<>();
    private String jvmFlag = "-Xshare:auto";

    @AfterEach
    void stopAll() throws InterruptedException {
        for (Process node : started) {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void aSecondNodeLeavesTheDirectoryOfAFormerReleaseToItsNodeWhicheverStartsFirst() throws Exception {
        Path former = home.resolve("namesrv/raftns-1");
        serve(port, "-Draft.dataDir=" + former); // like 0.2.0, this records no owner
        assertThat(ns(port, "kv", "put", "n", "k", "kept").code()).isZero();
        stopAll();

        serve(port + 1, "-Draft.logDir=" + home.resolve("log"));
        assertThat(Files.readString(home.resolve("log/raftns-1.log")))
                .contains(former + " belongs to a node with another listenPort");
        serve(port);

        assertThat(ns(port, "kv", "get", "n", "k").output()).contains("kept");
        assertThat(ns(port + 1, "kv", "get", "n", "k").output()).doesNotContain("kept");
        assertThat(Files.getPosixFilePermissions(former)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aMistypedKeyStopsAFirstStartAndLaterFailsTheStatus() throws Exception {
        assertThat(start(port, "-Draft.acessPolicy=policy").waitFor()).isEqualTo(255);
        assertThat(output(port)).contains("raft.acessPolicy", "raft.accessPolicy");
        assertThat(home.resolve("namesrv")).doesNotExist();

        serve(port);
        stopAll();

        assertThat(serve(port, "-Draft.acessPolicy=policy")).containsPattern("ERROR.*raft.accessPolicy");
        CommandLine.Result status = ns(port, "status");
        assertThat(status.code()).isOne();
        assertThat(status.output()).contains("raft.accessPolicy");
    }

    @Test
    void severalStockControllersWithoutPeersFailTheStatusOfANodeWithData() throws Exception {
        serve(port);
        stopAll();

        String output = serve(
                port,
                "-DenableControllerInNamesrv=true",
                "-Draft.controllerPort=" + (port + 1),
                "-DcontrollerDLegerSelfId=n0",
                "-DcontrollerDLegerPeers=n0-127.0.0.1:9878;n1-127.0.0.2:9878;n2-127.0.0.3:9878");

        assertThat(output).containsPattern("ERROR.*lists 3 controllers");
        CommandLine.Result status = ns(port, "status");
        assertThat(status.code()).isOne();
        assertThat(status.output()).contains("lists 3 controllers", "raft.peers=n0=");
    }

    /** The NameServers' ports are in another order than the controllers', so each node guesses some wrongly. */
    @Test
    void threeStockControllersAreRefusedWithTheLinesThatMakeThemOneCluster() throws Exception {
        List<Integer> raftPorts = FreePorts.take(3);
        int first = FreePorts.clusterBase(3);
        List<Integer> controllerPorts = List.of(first, first + 1, first + 2);
        List<Integer> listenPorts = List.of(port + 4, port + 2, port + 3);
        assertThat(CommandLine.nsInThisJvm("keygen", home.resolve("cluster.pem").toString())
                        .code())
                .isZero();
        for (int node = 0; node < 3; node++) {
            int listenPort = listenPorts.get(node);
            List<String> options = new ArrayList<>(List.of(
                    "-DenableControllerInNamesrv=true",
                    "-DcontrollerType=jRaft",
                    "-DjRaftServerId=127.0.0.1:" + raftPorts.get(node),
                    "-DjRaftInitConf=" + onLoopback(raftPorts),
                    "-DjRaftControllerRPCAddr=" + onLoopback(controllerPorts)));
            Process refused = start(listenPort, options.toArray(String[]::new));
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> !refused.isAlive());
            assertThat(refused.exitValue()).isEqualTo(255);
            assertThat(output(listenPort)).contains("ns keygen");

            output(listenPort)
                    .lines()
                    .filter(line -> line.startsWith("raft."))
                    .forEach(line -> options.add("-D" + line));
            start(listenPort, options.toArray(String[]::new));
        }

        Cluster.await(Cluster.WAIT_LIMIT.multipliedBy(3)).untilAsserted(() -> {
            CommandLine.Result status = ns(listenPorts.get(0), "status");
            assertThat(status.code()).as(status.output()).isZero();
            assertThat(status.output().lines())
                    .filteredOn(line -> line.contains(" FOLLOWER "))
                    .hasSize(2);
            listenPorts.forEach(listenPort -> assertThat(status.output()).contains("127.0.0.1:" + listenPort));
        });
    }

    private static String onLoopback(List<Integer> ports) {
        return ports.stream().map(each -> "127.0.0.1:" + each).collect(Collectors.joining(","));
    }

    @Test
    void aKvConfigIsNamedUntilItIsImportedAndAStrayWordIsOnlyAWarning() throws Exception {
        Path file = Files.writeString(
                Files.createDirectory(home.resolve("namesrv")).resolve("kvConfig.json"),
                "{\"configTable\":{\"ORDER_TOPIC_CONFIG\":{\"T\":\"a:4\"}}}");

        assertThat(serve(port, "autoCreateTopicEnable=true"))
                .contains("ns import-kv -n 127.0.0.1:" + port + " " + file, "autoCreateTopicEnable is ignored");
        assertThat(ns(port, "import-kv", file.toString()).code()).isZero();
        stopAll();

        assertThat(serve(port)).doesNotContain("import-kv");
    }

    @Test
    void nativeLibrariesLoadWithoutAUsableTemporaryDirectory() throws Exception {
        jvmFlag = "-Djava.io.tmpdir=/proc";

        serve(port);

        assertThat(Files.readString(Path.of("/proc/" + started.get(0).pid() + "/maps")))
                .contains("librocksdbjni", "libnetty_transport_native_epoll");
    }

    private String serve(int listenPort, String... arguments) throws IOException {
        Process node = start(listenPort, arguments);
        Cluster.await(Cluster.WAIT_LIMIT.multipliedBy(2))
                .until(() -> !node.isAlive() || output(listenPort).contains("boot success"));
        assertThat(output(listenPort)).contains("boot success");
        return output(listenPort);
    }

    private Process start(int listenPort, String... arguments) throws IOException {
        Path file = Files.writeString(
                home.resolve(listenPort + ".properties"), "bindAddress=127.0.0.1\nlistenPort=" + listenPort);
        ProcessBuilder java = CommandLine.java(
                NodeMain.class,
                Path.of(System.getProperty("raftns.basedir"), "etc", "test-hosts"),
                "-c",
                file.toString());
        java.command().addAll(1, List.of("-Duser.home=" + home, "-Dlogback.configurationFile=logback.xml", jvmFlag));
        java.command().addAll(List.of(arguments));
        Process node =
                java.redirectOutput(home.resolve(listenPort + ".out").toFile()).start();
        started.add(node);
        return node;
    }

    private String output(int listenPort) throws IOException {
        return Files.readString(home.resolve(listenPort + ".out"));
    }

    private static CommandLine.Result ns(int listenPort, String... words) {
        return CommandLine.nsInThisJvm(Stream.concat(Stream.of(words), Stream.of("-n", "127.0.0.1:" + listenPort))
                .toArray(String[]::new));
    }
}
