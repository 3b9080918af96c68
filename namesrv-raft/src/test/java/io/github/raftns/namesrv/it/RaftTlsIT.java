package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.node.TestNodes;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.rpc.tls.ClusterKey;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TlsOptions;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class RaftTlsIT {

    @TempDir
    Path directory;

    private SecurityFiles files;

    @BeforeEach
    void issueCertificates() throws GeneralSecurityException, IOException {
        files = new SecurityFiles(directory.resolve("first"));
    }

    @Test
    void onlyAMembersCertificateGetsAnAnswerFromTheRaftPort() throws Exception {
        SecurityFiles foreign = new SecurityFiles(directory.resolve("foreign"));
        try (Cluster cluster = Cluster.start(
                directory,
                1,
                SecurityFiles.all(List.of(files.raftTls(), Map.of("raft.tls.sharedName", "nodes.example"))))) {
            assertThat(answers(cluster, SecurityFiles.sockets(files.issue("nodes.example", Duration.ofDays(1)))))
                    .isTrue();

            assertThat(answers(cluster, SocketFactory.getDefault()))
                    .as("without TLS")
                    .isFalse();
            assertThat(answers(cluster, SecurityFiles.sockets(files.trusting())))
                    .as("without a certificate")
                    .isFalse();
            assertThat(answers(
                            cluster,
                            SecurityFiles.sockets(files.trusting()
                                    .withCertificate(foreign.file("127.0.0.1.pem"), foreign.file("127.0.0.1.key")))))
                    .as("of another authority")
                    .isFalse();
            assertThat(answers(cluster, SecurityFiles.sockets(files.issue("nodes.example", Duration.ofDays(-1)))))
                    .as("expired")
                    .isFalse();
            assertThat(answers(cluster, SecurityFiles.sockets(files.issue("broker.example", Duration.ofDays(1)))))
                    .as("of a non-member")
                    .isFalse();

            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(
                            () -> assertThat(cluster.counter(1, "raftns_access_refusals_total{result=\"refused\"}"))
                                    .isEqualTo(5));
            assertThat(TestNodes.refusals(cluster.node(1)).recent())
                    .anyMatch(line -> line.contains("this server requires TLS"));
        }
    }

    @Test
    void aNodeTalksToNoPeerWhoseCertificateNamesNoMember() throws Exception {
        files.issue("stranger.example", Duration.ofDays(30));
        try (Cluster cluster = Cluster.prepare(directory, 2, files.raftTls())) {
            cluster.configure(2, "raft.tls.sharedName", "stranger.example");
            cluster.configure(
                    2, "raft.tls.certPath", files.file("stranger.example.pem").toString());
            cluster.configure(
                    2, "raft.tls.keyPath", files.file("stranger.example.key").toString());
            cluster.numbers().forEach(cluster::start);

            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(
                            () -> assertThat(TestNodes.refusals(cluster.node(1)).recent())
                                    .anyMatch(line -> line.contains("the TLS handshake of the Raft port"))
                                    .anyMatch(line -> line.contains("a Raft connection")));
            assertThat(TestNodes.refusals(cluster.node(1)).recent())
                    .anyMatch(line -> line.contains("[stranger.example] names no member"));
            assertThat(cluster.readiness(1).ready()).isFalse();
        }
    }

    @Test
    void aNodeWhoseOwnCertificateWouldBeRefusedDoesNotStart() throws Exception {
        SecurityFiles foreign = new SecurityFiles(directory.resolve("foreign"));
        try (Cluster cluster = Cluster.prepare(directory, 1, files.raftTls())) {
            cluster.configure(
                    1, "raft.tls.trustCertPath", foreign.file("ca.pem").toString());
            assertThatThrownBy(() -> cluster.start(1))
                    .hasMessageContainingAll("raft.tls.certPath", "other nodes would refuse it");
        }
    }

    @Test
    void aNodeWhoseOwnCertificateHasExpiredServesAndReportsThat() throws Exception {
        files.issue("127.0.0.1", Duration.ofDays(-1));
        try (Cluster cluster = Cluster.prepare(directory, 1, files.raftTls())) {
            cluster.start(1);
            cluster.awaitReady(1);

            assertThat(cluster.broker("broker-a")
                            .withTopics("Orders")
                            .register(1)
                            .code())
                    .isZero();
            assertThat(cluster.lookup(1, "Orders").body().toByteArray())
                    .asString(StandardCharsets.UTF_8)
                    .contains("broker-a");
            assertThat(new Operator(cluster).fail("status"))
                    .contains("the certificate of the Raft port, which expired");
        }
    }

    @Test
    @Tag(Group.SLOW)
    void oneRollingRestartReplacesTheClusterKeyByAnAuthorityWhichThenChangesWithoutOne() throws Exception {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
            Path keyFile = directory.resolve(ClusterKey.FILE_NAME);
            String keyText = Files.readString(keyFile);
            PrivateFiles.replace(keyFile, keyText + Files.readString(files.file("127.0.0.1.pem")));
            PrivateFiles.replace(files.file("ca.pem"), Files.readString(files.file("ca.pem")) + keyText);
            cluster.numbers().forEach(node -> TestNodes.reloadFiles(cluster.node(node)));
            cluster.numbers().forEach(node -> restart(cluster, node));

            SSLSocketFactory former = SecurityFiles.sockets(
                    TlsOptions.unverified().withCertificate(files.file("127.0.0.1.pem"), files.file("127.0.0.1.key")));
            try (Socket open = RaftPortClient.connect(cluster, 1, former)) {
                assertThat(RaftPortClient.answers(open)).isTrue();
                long refused = TestNodes.refusals(cluster.node(1)).count(RefusalLog.Result.REFUSED);
                rotateAuthority(cluster);
                assertThat(RaftPortClient.answers(open))
                        .as("a connection with a certificate of the former authority")
                        .isFalse();
                assertThat(TestNodes.refusals(cluster.node(1)).count(RefusalLog.Result.REFUSED))
                        .as("refusals during the rotation")
                        .isEqualTo(refused);
            }
            assertThat(answers(cluster, former))
                    .as("a resumed session of the former authority")
                    .isFalse();
            assertThat(ns(cluster, "status")).contains("the certificate of the Raft port expires at");

            int joined = cluster.addNode();
            ns(cluster, "member", "add", cluster.member(joined).toString());
            files.raftTls().forEach((key, value) -> cluster.configure(joined, key, value));
            cluster.start(joined);
            cluster.healAndVerify();
        }
    }

    /** Trusts both authorities, then changes the certificate, and then trusts only the new authority. */
    private void rotateAuthority(Cluster cluster) throws GeneralSecurityException, IOException {
        SecurityFiles next = new SecurityFiles(directory.resolve("next"));
        next.issue("127.0.0.1", Duration.ofDays(3));
        String nextAuthority = Files.readString(next.file("ca.pem"));
        List<Map<String, String>> steps = List.of(
                Map.of("ca.pem", Files.readString(files.file("ca.pem")) + nextAuthority),
                Map.of(
                        "127.0.0.1.pem",
                        Files.readString(next.file("127.0.0.1.pem")),
                        "127.0.0.1.key",
                        Files.readString(next.file("127.0.0.1.key"))),
                Map.of("ca.pem", nextAuthority));
        for (Map<String, String> step : steps) {
            for (Map.Entry<String, String> file : step.entrySet()) {
                PrivateFiles.replace(files.file(file.getKey()), file.getValue());
            }
            cluster.numbers().forEach(node -> TestNodes.reloadFiles(cluster.node(node)));
            write(cluster);
        }
    }

    private void restart(Cluster cluster, int node) {

        files.raftTls().forEach((key, value) -> cluster.configure(node, key, value));
        cluster.stop(node);
        cluster.start(node);
        write(cluster);
    }

    private static void write(Cluster cluster) {
        cluster.stabilise();
        ns(
                cluster,
                "--timeout",
                "10s",
                "kv",
                "put",
                "test",
                "key",
                UUID.randomUUID().toString());
    }

    private static String ns(Cluster cluster, String... command) {
        return new Operator(cluster).run(command);
    }

    private static boolean answers(Cluster cluster, SocketFactory sockets) throws IOException {
        return RaftPortClient.answers(cluster, 1, sockets);
    }
}
