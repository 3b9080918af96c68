package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks when empty nodes found a cluster, and that {@code raft.peers} decides nothing afterwards. */
@Timeout(180)
class FirstStartIT {
    @TempDir
    Path directory;

    @Test
    void freshVolumesWaitForEveryListedNodeAndAnswerFirstWithTheInitialSettings() throws Exception {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of("orderMessageEnable", "true"))) {
            for (int node : cluster.numbers()) {
                Files.createDirectories(cluster.dataDirectory(node).resolve("lost+found"));
            }
            cluster.start(1);
            cluster.start(2);
            for (int node : List.of(1, 2)) {
                cluster.awaitWaiting(node, "waiting for the nodes [" + cluster.member(3) + "]");
                assertThat(cluster.httpStatus(node, "/livez")).isEqualTo(200);
            }

            List<Future<Boolean>> firstAnswers = cluster.numbers().stream()
                    .map(node -> cluster.later(() -> {
                        Cluster.await(Cluster.WAIT_LIMIT).until(() -> !cluster.refuses(node));
                        return cluster.shows(node, "orderMessageEnable=true");
                    }))
                    .toList();
            cluster.start(3);
            for (Future<Boolean> hasSetting : firstAnswers) {
                assertThat(hasSetting.get()).isTrue();
            }
            cluster.healAndVerify();
            assertThat(cluster.dataDirectory(1).resolve("lost+found")).isDirectory();
            assertThat(new Operator(cluster).run("status")).doesNotContain("raft.peers");
        }
    }

    @Test
    void aMajorityFoundsTheClusterWhenItIsToldToAndTheThirdNodeJoinsLater() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 3, Map.of("raft.bootstrap", "majority"))) {
            Items items = new Items(cluster, "majority");
            cluster.files().move(1, "unknown.test");
            cluster.start(2);
            cluster.start(3);
            items.put(3, "early");

            cluster.files().move(1, "127.0.0.1");
            cluster.start(1);
            items.healAndVerify();
            new Operator(cluster).assertAllVote();
        }
    }

    @Test
    void aLongerPeerListAdmitsNobodyAndAShorterOneFoundsNoSecondCluster() throws IOException {
        try (Cluster cluster = Cluster.start(directory, 1, Map.of())) {
            Operator operator = new Operator(cluster);
            Items items = new Items(cluster, "peers");
            items.put(1, "old");
            String history = cluster.history(1);
            cluster.stop(1);
            List<Integer> newcomers = List.of(cluster.addNode(), cluster.addNode());
            cluster.numbers().forEach(node -> cluster.files().list(node, cluster.numbers()));

            cluster.numbers().forEach(cluster::start);
            newcomers.forEach(node -> cluster.awaitWaiting(node, "ns member add " + cluster.member(node)));
            items.put(1, "alone");
            CommandLine.Result status = CommandLine.nsInThisJvm(
                    "status",
                    "--timeout",
                    "10s",
                    "--address",
                    cluster.member(1).remoting().toString());
            assertThat(status.code()).as(status.output()).isZero();
            assertThat(status.output()).contains("raft.peers differs from the cluster's members");
            assertThat(operator.members().getMembersCount()).isEqualTo(1);

            newcomers.forEach(
                    node -> operator.run("member", "add", cluster.member(node).toString()));
            items.healAndVerify();
            operator.assertAllVote();
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(operator.run("status")).doesNotContain("raft.peers"));

            cluster.kill(1);
            cluster.wipe(1);
            cluster.files().list(1, List.of(1));
            cluster.start(1);
            cluster.awaitReady(1);
            assertThat(cluster.history(1)).isEqualTo(history);
            items.healAndVerify();
            operator.assertAllVote();
        }
    }
}
