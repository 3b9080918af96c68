package io.github.raftns.namesrv.it;

import static io.github.raftns.namesrv.it.RaftPortClient.answers;
import static io.github.raftns.namesrv.it.RaftPortClient.answersPlain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.node.TestNodes;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.testing.ClusterKeys;
import io.github.raftns.rpc.tls.ClusterKey;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TlsOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that only the holders of the cluster key join the cluster, and that one admin token works at all nodes. */
@Timeout(300)
class ClusterKeyIT {
    private static final String ANOTHER_KEY = "it has another cluster key";

    /** A node that supports only this level founds a cluster as 0.7.0 does. */
    private static final int UNFINALIZED = Membership.TLS_FEATURE_LEVEL - 1;

    @TempDir
    Path directory;

    @Test
    void aNodeWithAnotherKeyDoesNotGetAStoppedMembersPlaceAndBothSidesSayWhy() throws Exception {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
            int node = cluster.followers().getFirst();
            int other = cluster.leader();
            Path copy = Files.copy(cluster.tokenFile(node), directory.resolve("copy-of-token"));
            assertThat(answersPlain(cluster, other)).isFalse();
            assertThat(answers(cluster, other, SecurityFiles.sockets(TlsOptions.unverified())))
                    .as("without a certificate")
                    .isFalse();

            cluster.stop(node);
            Path own = newKey("own.pem");
            cluster.configure(node, "raft.clusterKey", own.toString());
            cluster.start(node);
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(new Operator(cluster).fail("status"))
                            .contains("ns: node " + node + ": the node at "));

            cluster.stop(node);
            cluster.wipe(node);
            cluster.start(node);

            cluster.awaitWaiting(node, cluster.member(other).raft() + " fails the TLS handshake: " + ANOTHER_KEY);
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(cluster.status(other).getWarningsList())
                            .anyMatch(line -> line.contains(cluster.member(node).raft() + " fails")
                                    && line.contains(ANOTHER_KEY)));
            assertThat(listMembers(cluster, other, cluster.tokenFile(node))).contains("does not accept the token");
            assertThat(listMembers(cluster, other, copy)).contains("voter");

            PrivateFiles.replace(own, Files.readString(key()));
            cluster.healAndVerify();
            assertThat(listMembers(cluster, node, copy))
                    .as("after the loss of its disk")
                    .contains("voter");
        }
    }

    @Test
    void aNodeWithPeersDoesNotStartWithoutAPrivateKeyFileAndMakesNone() throws Exception {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of())) {
            Files.delete(key());
            assertThatThrownBy(() -> cluster.start(1))
                    .hasMessageContainingAll("ns keygen cluster.pem", "-m 400 cluster.pem " + key());
            assertThat(key()).doesNotExist();
            assertThat(cluster.dataDirectory(1)).isEmptyDirectory();

            ClusterKeys.writeInto(directory);
            Files.setPosixFilePermissions(key(), PosixFilePermissions.fromString("rw-r--r--"));
            assertThatThrownBy(() -> cluster.start(1)).hasMessageContainingAll("every user", "chmod o= " + key());
        }
    }

    @Test
    void aSingleNodeNeedsNoKeyUntilItGrowsAndThenNoRestart() throws Exception {
        try (Cluster cluster = Cluster.prepare(directory, 1, Map.of())) {
            Files.delete(key());
            cluster.startAll();
            Operator operator = new Operator(cluster);
            Path copy = Files.copy(cluster.tokenFile(1), directory.resolve("copy-of-token"));
            assertThat(operator.run("status")).doesNotContain("warning");
            assertThat(answersPlain(cluster, 1)).isFalse();
            assertThat(operator.fail("member", "add", "9=127.0.0.1:1:2")).contains("no cluster key", "ns keygen");

            operator.run("keygen", key().toString());
            String written = Files.readString(key());
            assertThat(operator.fail("keygen", key().toString())).contains("exists; name another file");
            assertThat(key()).hasContent(written);
            TestNodes.reloadFiles(cluster.node(1));
            operator.add();
            cluster.healAndVerify();

            assertThat(cluster.token(1)).isEqualTo(cluster.token(2));
            assertThat(listMembers(cluster, 1, copy))
                    .as("with the node's former token")
                    .contains("voter");

            cluster.stop(1);
            Files.delete(key());
            cluster.start(1);
            assertThat(cluster.awaitRefusal(1)).contains("the cluster has other members", "ns keygen");
        }
    }

    @Test
    void theKeyIsRotatedOneNodeAtATimeAndTheTokenLastsAsLongAsItsPrivateKey() throws Exception {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of())) {
            String old = Files.readString(key());
            String next = ClusterKey.generate();
            for (int node : cluster.numbers()) {
                PrivateFiles.create(keyOf(node), old);
                cluster.configure(node, "raft.clusterKey", keyOf(node).toString());
            }
            cluster.startAll();
            Path copy = Files.copy(cluster.tokenFile(1), directory.resolve("copy-of-token"));
            Operator operator = new Operator(cluster);
            assertThat(answers(cluster, 1, showing(key()))).isTrue();

            String oldPrivateKey = old.substring(old.indexOf("-----BEGIN PRIVATE KEY"));
            for (String step : List.of(old + next, next + old, next + oldPrivateKey)) {
                for (int node : cluster.numbers()) {
                    PrivateFiles.replace(keyOf(node), step);
                    TestNodes.reloadFiles(cluster.node(node));
                    operator.run("kv", "put", "rotation", "node", Integer.toString(node));
                    assertThat(listMembers(cluster, node % 3 + 1, cluster.tokenFile(node)))
                            .contains("voter");
                    assertThat(listMembers(cluster, node, copy)).contains("voter");
                }
            }
            cluster.healAndVerify();
            assertThat(cluster.numbers())
                    .allMatch(node -> TestNodes.refusals(cluster.node(node)).count(RefusalLog.Result.REFUSED) == 0);
            assertThat(answers(cluster, 1, showing(key()))).as("the old key").isFalse();

            PrivateFiles.replace(keyOf(1), next);
            TestNodes.reloadFiles(cluster.node(1));
            assertThat(listMembers(cluster, 1, copy)).contains("does not accept the token");
        }
    }

    @Test
    void aConnectionThatWasNeverUsedEndsWithItsCertificateAndIsNoRefusal() throws Exception {
        try (Cluster cluster = Cluster.start(directory, 2, Map.of());
                SSLSocket unused = (SSLSocket) RaftPortClient.connect(cluster, 1, showing(key()))) {
            unused.startHandshake();
            String old = Files.readString(key());
            String next = ClusterKey.generate();

            for (String step : List.of(old + next, next + old, next)) {
                PrivateFiles.replace(key(), step);
                cluster.numbers().forEach(node -> TestNodes.reloadFiles(cluster.node(node)));
                cluster.healAndVerify();
            }

            assertThat(answers(unused)).isFalse();
            assertThat(TestNodes.refusals(cluster.node(1)).count(RefusalLog.Result.REFUSED))
                    .isZero();
        }
    }

    @Test
    void withAnOwnAuthorityTheKeyGivesTheTokenButNoPlaceInRaft() throws Exception {
        SecurityFiles files = new SecurityFiles(directory.resolve("authority"));
        try (Cluster cluster = Cluster.start(directory, 2, files.raftTls())) {
            assertThat(listMembers(cluster, 2, cluster.tokenFile(1))).contains("voter");
            assertThat(answers(cluster, 1, showing(key()))).isFalse();
        }
    }

    @Test
    void finalizingClosesTheRaftPortsButNotWhileAKeyDiffers() throws Exception {
        try (Cluster cluster = startUnfinalized(2)) {
            Operator operator = new Operator(cluster);
            Path own = newKey("own.pem");
            cluster.configure(2, "raft.clusterKey", own.toString());
            upgrade(cluster);

            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() ->
                            assertThat(operator.fail("status", "--nodes-only")).contains(ANOTHER_KEY));
            assertThat(operator.fail("upgrade", "finalize")).contains("would separate the nodes", ANOTHER_KEY);

            PrivateFiles.replace(own, Files.readString(key()));
            operator.run("status", "--nodes-only", "--wait", "30s");
            assertThat(operator.fail("status")).contains("any host can join", "ns upgrade finalize");
            assertThat(cluster.counter(1, "raftns_raft_port_open")).isOne();
            Set<String> snapshots = cluster.snapshots(cluster.leader());
            try (Socket stranger = RaftPortClient.connect(cluster, 1, SocketFactory.getDefault())) {
                assertThat(answers(stranger)).isTrue();

                operator.run("upgrade", "finalize");

                assertThat(operator.run("status", "--wait", "30s")).doesNotContain("any host");
                assertThat(stranger.getInputStream().readAllBytes())
                        .as("the rest of its one answer, and then the end")
                        .hasSizeLessThan(20);
            }
            assertThat(answersPlain(cluster, 1)).isFalse();
            assertThat(answersPlain(cluster, 2)).isFalse();
            assertThat(cluster.counter(1, "raftns_raft_port_open")).isZero();
            Cluster.await(Cluster.WAIT_LIMIT)
                    .alias("a snapshot at the new level, from which a node would heal")
                    .until(() -> !cluster.snapshots(cluster.leader()).equals(snapshots));
        }
    }

    @Test
    void aNodeThatRestartsWithASnapshotFromBeforeFinalizingReplacesIt() throws Exception {
        try (Cluster cluster = startUnfinalized(1)) {
            upgrade(cluster);
            Set<String> before = cluster.snapshots(1);
            Path snapshots = cluster.dataDirectory(1).resolve("raft/snapshot");
            Path copy = directory.resolve("snapshots");
            assertThat(new ProcessBuilder("cp", "-a", snapshots.toString(), copy.toString())
                            .start()
                            .waitFor())
                    .isZero();
            new Operator(cluster).run("upgrade", "finalize");
            cluster.stop(1);
            Files.move(snapshots, directory.resolve("newer"));
            Files.move(copy, snapshots);

            cluster.start(1);

            Cluster.await(Cluster.WAIT_LIMIT).until(() -> !cluster.snapshots(1).equals(before));
        }
    }

    @Test
    void aTokenThatCannotBeWrittenIsAWarning() throws Exception {
        try (Cluster cluster = Cluster.start(directory, 1, Map.of())) {
            Files.delete(cluster.tokenFile(1));
            Files.createDirectories(cluster.tokenFile(1).resolve("obstacle"));

            PrivateFiles.replace(key(), ClusterKey.generate());
            TestNodes.reloadFiles(cluster.node(1));

            assertThat(cluster.status(1).getWarningsList())
                    .anyMatch(line -> line.startsWith(cluster.tokenFile(1) + " cannot be written"));
        }
    }

    @Test
    void aRecoveryAndARestoreOfAnUnfinalizedClusterAreClosed() throws Exception {
        Path backup = directory.resolve("backup");
        try (Cluster cluster = startUnfinalized(2)) {
            Operator operator = new Operator(cluster);
            Path copy = Files.copy(cluster.tokenFile(1), directory.resolve("copy-of-token"));
            operator.run("backup", backup.toString());
            String history = cluster.history(1);
            cluster.stop(2);
            cluster.stop(1);
            cluster.start(1);
            Cluster.await(Cluster.WAIT_LIMIT).ignoreExceptions().until(() -> answersPlain(cluster, 1));

            operator.run("recover", "--confirm", history, "--lost", "2");

            assertThat(operator.members().getFeatureLevel()).isEqualTo(Membership.TLS_FEATURE_LEVEL);
            assertThat(answersPlain(cluster, 1)).isFalse();

            cluster.stop(1);
            cluster.numbers().forEach(cluster::wipe);
            cluster.configure(1, "raft.restoreFrom", backup.toString());
            cluster.startAll();

            assertThat(operator.members().getFeatureLevel()).isEqualTo(Membership.TLS_FEATURE_LEVEL);
            assertThat(listMembers(cluster, 2, copy)).contains("voter");
        }
    }

    @Test
    void aSingleUnfinalizedNodeIsClosedAndGrowsOnlyAfterFinalizing() throws Exception {
        try (Cluster cluster = startUnfinalized(1)) {
            upgrade(cluster);
            Operator operator = new Operator(cluster);

            operator.run("status");
            assertThat(answersPlain(cluster, 1)).isFalse();
            assertThat(operator.fail("member", "add", "9=127.0.0.1:1:2")).contains("ns upgrade finalize");
        }
    }

    @Test
    void emptyNodesRefuseAPlainPeerAndFoundNothingBesideItAndSayHowTheyHeal() throws Exception {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of("raft.bootstrap", "majority"));
                ServerSocket plain =
                        new ServerSocket(cluster.member(2).raft().port(), 8, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> closeEachConnection(plain));
            cluster.start(1);
            cluster.start(3);

            cluster.awaitWaiting(
                    1, cluster.member(2).raft() + " speaks no TLS", "heal under 0.7.0", "no cluster is founded");
            assertThat(answersPlain(cluster, 1)).isFalse();
        }
    }

    /** Does what a node of 0.7.0 does with a TLS handshake. */
    private static void closeEachConnection(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket accepted = server.accept()) {
                var _ = accepted.getInputStream().read();
            } catch (IOException closed) {
                // the test has ended, or the node has closed first
            }
        }
    }

    private Cluster startUnfinalized(int nodes) {
        Cluster cluster = Cluster.prepare(directory, nodes, Map.of());
        cluster.startAll(UNFINALIZED);
        return cluster;
    }

    private static void upgrade(Cluster cluster) {
        cluster.numbers().forEach(cluster::stop);
        cluster.startAll();
    }

    private Path key() {
        return directory.resolve(ClusterKey.FILE_NAME);
    }

    private Path keyOf(int node) {
        return directory.resolve("key-of-" + node);
    }

    private Path newKey(String name) throws Exception {
        PrivateFiles.create(directory.resolve(name), ClusterKey.generate());
        return directory.resolve(name);
    }

    private static SocketFactory showing(Path key) throws IOException {
        return SecurityFiles.sockets(TlsOptions.unverified().withCertificate(key, key));
    }

    private static String listMembers(Cluster cluster, int node, Path tokenFile) {
        return CommandLine.nsInThisJvm(
                        "member",
                        "list",
                        "--address=" + cluster.member(node).remoting(),
                        "--timeout=10s",
                        "--token-file=" + tokenFile)
                .output();
    }
}
