package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.node.NodeMain;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what an operator is told about skipped topics, a full route table and stock's embedded controller. */
@Timeout(180)
class ReportedProblemsIT {
    @TempDir
    Path temporary;

    @Test
    void nsShowsSkippedTopicsAndAFullRouteTableWhileTheyLast() throws Exception {
        try (Cluster cluster = Cluster.start(temporary, Map.of("raft.tableBytesMax", "1m"));
                Broker old = cluster.broker("old").of(Release.V4_9).withTopics("old", "Good", "");
                Broker large = cluster.broker("large")) {
            int follower = cluster.followers().get(0);
            assertThat(old.register(follower).code()).isZero();
            assertThat(cluster.knows(follower, "Good")).isTrue();
            assertThat(ns(cluster, "brokers").output()).containsPattern("old +0 +\"\" +topic is missing or blank");
            assertThat(old.withTopics("old", "Good").register(follower).code()).isZero();
            assertThat(ns(cluster, "brokers").output()).doesNotContain("SKIPPED");

            large.withTopics(
                    IntStream.range(0, 5_000).mapToObj(i -> "t".repeat(200) + i).toArray(String[]::new));
            assertThat(large.register(cluster.leader()).remark()).contains("the table is full");
            assertThat(cluster.status(cluster.leader()).getTopics()).isEqualTo(2);
            CommandLine.Result status = ns(cluster, "status");
            assertThat(status.code()).isEqualTo(1);
            assertThat(status.output()).contains("large.example:10911", "raft.tableBytesMax");
            assertThat(cluster.statuses()).allMatch(node -> node.getReady());

            assertThat(large.withTopics("large", "Few").register(follower).code())
                    .isZero();
            assertThat(large.unregister(cluster.leader()).code()).isZero();
            assertThat(ns(cluster, "status").code()).isZero();
        }
    }

    @Test
    void printingTheConfigurationNamesAMissingClusterKeyAndAWrongPolicy() throws Exception {
        Path policy = Files.writeString(temporary.resolve("access.properties"), "mode=sometimes\n");
        Path file = Files.writeString(
                temporary.resolve("node.properties"), """
                raft.clusterId=00000000-0000-4000-8000-000000000001
                raft.nodeId=1
                raft.peers=1=127.0.0.1:9876:19876,2=127.0.0.1:9877:19877
                raft.dataDir=%s
                raft.accessPolicy=%s
                """.formatted(temporary.resolve("data"), policy));
        Path output = temporary.resolve("output");

        assertThat(mqnamesrv(output, "-c", file.toString(), "-p").waitFor()).isZero();

        assertThat(Files.readAllLines(output))
                .filteredOn(line -> line.startsWith("mqnamesrv: error: "))
                .satisfiesExactly(
                        key -> assertThat(key).contains("no cluster key", "ns keygen"),
                        mode -> assertThat(mode).contains("raft.accessPolicy", "mode has a wrong value"));
    }

    @Test
    void aNodeThatIsToRunAControllerSaysSoEverywhereAndIsReady() throws Exception {
        List<Integer> ports = FreePorts.take(3);
        Path file = Files.writeString(temporary.resolve("node.properties"), """
                enableControllerInNamesrv=true
                bindAddress=127.0.0.1
                listenPort=%1$d
                raft.peers=1=127.0.0.1:%1$d:%2$d
                raft.httpPort=%3$d
                raft.profile=fast
                raft.dataDir=%4$s
                """.formatted(
                        ports.get(0), ports.get(1), ports.get(2), temporary.resolve("data")));
        Path output = temporary.resolve("output");
        assertThat(mqnamesrv(output, "-c", file.toString(), "-p").waitFor()).isZero();
        assertThat(Files.readString(output)).contains("mqnamesrv: error: enableControllerInNamesrv=true");

        Process node = mqnamesrv(output, "-c", file.toString());
        try {
            // A new JVM needs seconds of CPU time, and shares the cores with the clusters of other tests.
            Cluster.await(Cluster.WAIT_LIMIT.multipliedBy(4))
                    .untilAsserted(() -> assertThat(output).content().contains("boot success"));
            assertThat(Files.readAllLines(output))
                    .filteredOn(line -> line.contains("enableControllerInNamesrv"))
                    .singleElement()
                    .asString()
                    .contains("ERROR", "event=no-controller", "mqcontroller");
            CommandLine.Result status = CommandLine.nsInThisJvm("status", "--address", "127.0.0.1:" + ports.get(0));
            assertThat(status.code()).isEqualTo(1);
            assertThat(status.output()).contains("node 1: enableControllerInNamesrv=true");
            HttpRequest ready = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(2) + "/readyz"))
                    .build();
            HttpClient http =
                    HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> http.send(ready, HttpResponse.BodyHandlers.discarding())
                                    .statusCode()
                            == 200);
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private static Process mqnamesrv(Path output, String... arguments) throws IOException {
        Path hosts = Path.of(System.getProperty("raftns.basedir"), "etc", "test-hosts");
        return CommandLine.java(NodeMain.class, hosts, arguments)
                .redirectOutput(output.toFile())
                .start();
    }

    private static CommandLine.Result ns(Cluster cluster, String command) {
        return CommandLine.nsInThisJvm(command, "--address", cluster.addresses());
    }
}
