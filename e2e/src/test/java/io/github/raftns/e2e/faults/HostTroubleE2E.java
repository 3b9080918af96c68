package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.network.HostNames;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Troubles the output, the limits, the clocks and the resolvers of all three nodes at once, and of no other process. */
@Tag(Group.FAULTS)
@Timeout(600)
final class HostTroubleE2E {
    private static final Map<String, String> FREQUENT_SNAPSHOTS = Map.of("raft.snapshotInterval", "3s");
    private static final int PIPE_BYTES = 64 << 10;
    private static final int FILES = 1_024;

    /** Root is exempt from the limit on threads. This user keeps root's access to the files of the build. */
    private static final String[] AS_ANOTHER_USER = {
        "setpriv",
        "--reuid=64123",
        "--securebits=+no_setuid_fixup",
        "--inh-caps=+dac_override",
        "--ambient-caps=+dac_override"
    };

    private final Lab lab = Lab.open("host-trouble");
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        closeSockets();
        lab.close();
    }

    @Test
    void nodesWhoseOutputNobodyReadsStartServeAndStop() throws Exception {
        Path pipe = lab.directory("output").resolve("pipe");
        Command.run("mkfifo", pipe.toString());
        NodePlace place = NodePlace.LOOPBACK.within("sh", "-c", "exec \"$@\" > \"$0\" 2>&1", pipe.toString());
        try (RandomAccessFile unread = new RandomAccessFile(pipe.toFile(), "rw")) {
            unread.writeBytes("\n".repeat(PIPE_BYTES));
            try (ObservedCluster nodes = new ObservedCluster(lab, id -> place, Map.of())) {
                for (RaftnsNode node : nodes.cluster.nodes()) { // an event loop logs this
                    connect(node).getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                }
                nodes.assertRoutesFollowBroker("Second");
                nodes.assertEveryNodeHasAnswered();
                nodes.assertRecovered();
                assertThat(nodes.cluster.nodes().get(0).process().terminate(WAIT_LIMIT))
                        .isEqualTo(143);

                RaftnsNode stopping = nodes.cluster.nodes().get(1);
                stopping.process().askToEnd();
                await().atMost(WAIT_LIMIT).until(() -> stopping.readiness().equals("does not answer"));
                lab.startCommand("reader", List.of("cat", pipe.toString()))
                        .awaitLine(
                                "a line that was queued at the exit",
                                line -> line.contains("event=serving node=2"),
                                WAIT_LIMIT);
            }
        }
    }

    @Test
    void aNodeServesRoutesAndMetricsOnAKernelThatListsNoMemoryController() throws Exception {
        Path controllers = Files.writeString(
                lab.directory("kernel").resolve("cgroups"),
                "#subsys_name\thierarchy\tnum_cgroups\tenabled\ncpu\t0\t1\t1\ncpuacct\t0\t1\t1\npids\t0\t1\t1\n");
        String script = """
                for old in $(awk '$3 == "cgroup" {print $2}' /proc/mounts); do umount -l "$old"; done
                mount --bind "$0" /proc/cgroups
                exec "$@"
                """;
        NodePlace place = RootAccess.require(
                "a mount namespace",
                () -> NodePlace.LOOPBACK.within("unshare", "-m", "sh", "-ec", script, controllers.toString()));
        try (ObservedCluster nodes = new ObservedCluster(lab, id -> place, Map.of())) {
            nodes.assertRoutesFollowBroker("Second");

            for (RaftnsNode node : nodes.cluster.nodes()) {
                assertThat(node.metricsText()).contains("raftns_", "process_files_max");
            }
        }
    }

    @Test
    void moreClientsThanFilesDisturbNeitherRaftNorEarlierClientsNorBrokers() throws Exception {
        NodePlace place = NodePlace.LOOPBACK.within("prlimit", "--nofile=" + FILES);
        try (ObservedCluster nodes = new ObservedCluster(lab, id -> place, FREQUENT_SNAPSHOTS)) {
            List<Socket> earlier = new ArrayList<>();
            for (RaftnsNode node : nodes.cluster.nodes()) {
                earlier.add(connect(node));
                for (int client = 0; client < FILES + 100; client++) {
                    connect(node);
                }
            }

            nodes.assertRoutesFollowBroker("Second");
            nodes.cluster.awaitSnapshots(WAIT_LIMIT);

            for (Socket client : earlier) {
                client.getOutputStream()
                        .write(RawClient.frame(RequestCode.LOOKUP_ROUTE, Map.of("topic", ObservedCluster.TOPIC)));
                assertThat(RawClient.read(client).code()).isZero();
            }
            assertThat(nodes.cluster.nodes()).noneMatch(node -> nodes.hasLogged(node, "unwritable"));
            nodes.assertEveryNodeHasAnswered();
            closeSockets();
            nodes.assertRecovered();
        }
    }

    @Test
    void clocksThatJumpADayEitherWayChangeNothing() throws Exception {
        Path offset = Files.writeString(lab.directory("clock").resolve("offset"), "+0d");
        NodePlace place = NodePlace.LOOPBACK.within(
                "env",
                "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1",
                "FAKETIME_TIMESTAMP_FILE=" + offset,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
        try (ObservedCluster nodes = new ObservedCluster(lab, id -> place, FREQUENT_SNAPSHOTS)) {
            for (int days : List.of(1, -1, 0)) {
                Files.writeString(offset, "%+dd".formatted(days), StandardOpenOption.WRITE);
                nodes.awaitAll("a log line with the new date, which needs libfaketime,", node -> {
                    List<String> lines = node.process().current().output().lines();
                    return lines.get(lines.size() - 1)
                            .startsWith(LocalDate.now(ZoneId.systemDefault())
                                    .plusDays(days)
                                    .toString());
                });

                nodes.assertRoutesFollowBroker("Day" + days);
                nodes.cluster.awaitSnapshots(WAIT_LIMIT);
                nodes.assertEveryNodeHasAnswered();
                nodes.killLeader();
                nodes.assertRecovered();
            }
        }
    }

    @Test
    void whileDnsHangsWritesAndElectionsGoOn() throws Exception {
        HostNames dns =
                HostNames.loopback(lab.directory("names"), List.of("ns-1.lab", "ns-2.lab", "ns-3.lab", "broker-1"));
        try (ObservedCluster nodes =
                new ObservedCluster(lab, id -> NodePlace.named("ns-" + id + ".lab"), Map.of(), dns.flags())) {
            nodes.startBroker("Named", "broker-", "1");
            nodes.observeBroker("Named");
            dns.hang();

            nodes.assertRoutesFollowBroker("Second");
            nodes.killLeader().process().restart();
            nodes.writes.awaitMore(100);

            nodes.assertEveryNodeHasAnswered();
            assertThat(nodes.cluster.awaitLeader(WAIT_LIMIT).meters().removals())
                    .isZero();
            dns.recover();
            nodes.assertRecovered();
        }
    }

    @Test
    void nodesThatMayStartNoThreadGoOn() throws Exception {
        NodePlace place = RootAccess.require("another user", () -> NodePlace.LOOPBACK.within(AS_ANOTHER_USER));
        try (ObservedCluster nodes = new ObservedCluster(lab, id -> place, FREQUENT_SNAPSHOTS)) {
            String usual = Command.run("prlimit", "--nproc", "--output=SOFT", "--noheadings")
                    .strip();
            limitThreads(nodes, "1");

            nodes.assertRoutesFollowBroker("Second");
            nodes.cluster.awaitSnapshots(WAIT_LIMIT);
            RaftnsNode former = nodes.killLeader();
            await("a thread that could not start")
                    .atMost(WAIT_LIMIT)
                    .until(() -> nodes.cluster.without(former).nodes().stream()
                            .flatMap(node -> node.process().current().output().lines().stream())
                            .anyMatch(line -> line.contains("Failed to start")));
            former.process().restart();
            await("the former leader to call the others")
                    .atMost(WAIT_LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> former.admin().members().getMembersCount() == 3);

            nodes.assertEveryNodeHasAnswered();
            limitThreads(nodes, usual);
            nodes.assertRecovered();
        }
    }

    private static void limitThreads(ObservedCluster nodes, String softLimit) throws InterruptedException {
        for (RaftnsNode node : nodes.cluster.nodes()) {
            List<String> command = new ArrayList<>(List.of(AS_ANOTHER_USER));
            command.addAll(List.of("prlimit", "--pid=" + node.pid(), "--nproc=" + softLimit + ":"));
            Command.run(command);
        }
    }

    private Socket connect(RaftnsNode node) throws IOException {
        Socket socket = new Socket(node.address().host(), node.address().port());
        sockets.add(socket);
        socket.setSoTimeout((int) ObservedCluster.LOOKUP_TIMEOUT.toMillis());
        return socket;
    }

    private void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
