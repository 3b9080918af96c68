package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag(Group.SLOW)
class ExpiredCertificatesIT {
    @TempDir
    Path directory;

    @Test
    void lookupsAreAnsweredAndWritesFailUntilTheRaftCertificatesAreReplaced() throws Exception {
        SecurityFiles files = new SecurityFiles(directory.resolve("tls"));
        Map<String, String> settings = SecurityFiles.all(List.of(files.raftTls(), Map.of("raft.maxStaleness", "3s")));
        try (Cluster cluster = Cluster.start(directory, settings)) {
            assertThat(cluster.broker("broker-a")
                            .withTopics("Orders")
                            .register(1)
                            .code())
                    .isZero();
            cluster.stabilise();
            // Without this file, a node that starts and finds no leader does not serve.
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(cluster.numbers())
                            .allSatisfy(node -> assertThat(
                                            cluster.dataDirectory(node).resolve("leader-contact"))
                                    .isNotEmptyFile()));

            // Open connections keep the certificate of their handshake, so the nodes must start with the short one.
            cluster.numbers().forEach(cluster::kill);
            files.issue("127.0.0.1", Duration.ofSeconds(6));
            cluster.numbers().forEach(cluster::start);
            assertOnlyLookupsWork(cluster);

            cluster.numbers().forEach(cluster::kill);
            cluster.numbers().forEach(cluster::start);
            assertOnlyLookupsWork(cluster);

            files.issue("127.0.0.1", Duration.ofDays(300));
            Items items = new Items(cluster, "test");
            cluster.numbers().forEach(node -> items.put(node, "through-" + node));
            items.healAndVerify();
        }
    }

    private static void assertOnlyLookupsWork(Cluster cluster) {
        cluster.numbers().forEach(cluster::awaitServing);
        Operator operator = new Operator(cluster);
        Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
            assertThat(operator.fail("status")).contains("the certificate of the Raft port, which expired");
            assertThat(cluster.numbers()).noneMatch(cluster::leads);
        });
        // A node that has lost its leader closes its clients' connections once.
        int code = Cluster.await(Cluster.WAIT_LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> wipeWritePermission(cluster).code(), any -> true);
        assertThat(code).isEqualTo(ResponseCode.SYSTEM_BUSY);
        Cluster.await(Cluster.WAIT_LIMIT)
                .ignoreExceptionsInstanceOf(CompletionException.class)
                .until(() -> cluster.numbers().stream().allMatch(node -> cluster.knows(node, "Orders")));
    }

    private static IncomingResponse wipeWritePermission(Cluster cluster) throws IOException {
        try (StockConnection admin = new StockConnection(cluster.member(1).remoting())) {
            return admin.ask(
                    RequestCode.WIPE_WRITE_PERMISSION,
                    Release.V5_3.version(),
                    new TreeMap<>(Map.of("brokerName", "broker-a")),
                    new byte[0]);
        }
    }
}
