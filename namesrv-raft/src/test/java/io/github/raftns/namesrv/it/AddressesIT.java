package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.raftns.namesrv.node.NodeMain;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.MemberSummary;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.SortedSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks nodes with IPv6 addresses, with names that do not resolve yet, and with an address that has changed. */
@Timeout(180)
class AddressesIT {
    private static final Duration MAX_STALENESS = Duration.ofSeconds(1);

    @TempDir
    Path directory;

    @Test
    void nodesOnIpv6RestartAndReceiveASnapshot() throws IOException {
        assumeThat(canListenOn("::1")).as("this host has ::1").isTrue();
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of())) {
            Items items = new Items(cluster, "ipv6");
            cluster.numbers().forEach(node -> cluster.files().move(node, "::1"));
            cluster.numbers().forEach(cluster::start);
            cluster.stabilise();
            int behind = cluster.followers().get(0);
            cluster.stop(behind);
            SortedSet<String> before = cluster.snapshots(behind);
            for (int round = 1; round <= 2; round++) { // the second snapshot lets the log before the first one go
                items.put(cluster.leader(), "item-" + round);
                cluster.others(behind).forEach(cluster::snapshot);
            }

            cluster.start(behind);
            cluster.awaitReady(behind);
            assertThat(cluster.snapshots(behind)).isNotEqualTo(before);
            assertThat(cluster.disk(behind).setAside()).isEmpty();
            items.put(behind, "forwarded");
            items.healAndVerify();
            new Operator(cluster).run("status");
        }
    }

    /** The node has its own process, because a JVM has one hosts file. */
    @Test
    @Tag(Group.SLOW)
    void aNodeWaitsUntilItsNameResolves() throws Exception {
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of())) {
            cluster.files().move(1, "late.test");
            Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
            Process node = CommandLine.java(
                            NodeMain.class,
                            hosts,
                            "-c",
                            cluster.files().write(1).toString())
                    .redirectOutput(directory.resolve("output").toFile())
                    .start();
            try {
                Cluster.await(Cluster.WAIT_LIMIT)
                        .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                        .until(() -> cluster.page(1, "/readyz"), page -> page.contains("late.test does not resolve"));
                assertThat(cluster.httpStatus(1, "/livez")).isEqualTo(200);

                Files.writeString(hosts, "127.0.0.1 late.test\n", StandardOpenOption.APPEND);
                Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.httpStatus(1, "/readyz") == 200);
            } finally {
                node.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void onlyTheOuterPortListensOnTheOuterBindAddress() throws IOException {
        int outer = FreePorts.one();
        try (Cluster cluster = Cluster.start(
                        directory,
                        1,
                        Map.of("raft.outerPort", Integer.toString(outer), "raft.outerBindAddress", "127.0.0.2"));
                RawConnection outside =
                        new RawConnection("127.0.0.1", new HostPort("127.0.0.2", outer), HeaderForm.JSON)) {
            assertThat(outside.add(OutgoingRequest.probe()).send()).isPresent();
            assertThatThrownBy(() -> new Socket("127.0.0.1", outer).close()).isInstanceOf(ConnectException.class);
            assertThatThrownBy(() ->
                            new Socket("127.0.0.2", cluster.member(1).remoting().port()).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void theRaftPortListensOnTheBindAddressWhateverTheNodeAnnounces() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of("raft.bindAddress", "127.0.0.1"))) {
            cluster.files().move(1, "outside.test");
            cluster.start(1);

            cluster.awaitReady(1);
            try (Socket raft = new Socket(
                    InetAddress.getLoopbackAddress(), cluster.member(1).raft().port())) {
                assertThat(raft.isConnected()).isTrue();
            }
            assertThat(CommandLine.nsInThisJvm(
                                    "member",
                                    "list",
                                    "--timeout",
                                    "10s",
                                    "--address",
                                    "127.0.0.1:" + cluster.member(1).remoting().port(),
                                    "--http",
                                    cluster.files().http(1).toString())
                            .output())
                    .contains(cluster.member(1).raft().toString());
        }
    }

    @Test
    @Tag(Group.SLOW)
    void aMemberUnderANewAddressIsReadyOnlyOnceItIsRecordedAndHasCaughtUp() throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of("raft.maxStaleness", MAX_STALENESS.toMillis() + "ms"))) {
            Operator operator = new Operator(cluster);
            Items items = new Items(cluster, "moved");
            int moved = cluster.followers().get(0);
            String incarnation = operator.member(moved).getIncarnation();
            // With a recent contact on disk, a node that heard of no leader would serve its stale state.
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> Files.exists(cluster.dataDirectory(moved).resolve("leader-contact")));
            cluster.kill(moved);
            items.put(cluster.leader(), "meanwhile");

            cluster.files().move(moved, "127.0.0.1");
            cluster.startUnreachable(moved);
            cluster.awaitWaiting(moved, "new address");
            Cluster.await(Cluster.WAIT_LIMIT)
                    .during(MAX_STALENESS.multipliedBy(2))
                    .until(() -> !cluster.readiness(moved).ready());

            cluster.heal();
            cluster.awaitReady(moved);
            items.assertAllOn(moved);
            MemberSummary member = operator.member(moved);
            assertThat(member.getRaftAddress())
                    .isEqualTo(cluster.member(moved).raft().toString());
            assertThat(member.getIncarnation()).isEqualTo(incarnation);

            // The other follower's file has the former address, and the two need each other for a quorum.
            cluster.kill(cluster.leader());
            items.put(moved, "afterwards");
        }
    }

    private static boolean canListenOn(String host) {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            return socket.isBound();
        } catch (IOException unavailable) {
            return false;
        }
    }
}
