package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a cluster without a majority waits, and continues as a new history after {@code ns recover}. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForcedRecoveryIT {
    @AutoClose
    private Cluster cluster;

    private Operator operator;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of());
        operator = new Operator(cluster);
    }

    @Test
    void aClusterWithALeaderIsNotRecovered() {
        String history = cluster.history(1);

        assertThat(operator.fail("recover", "--confirm", history)).contains("nothing to recover");
        assertThat(cluster.history(1)).isEqualTo(history);
    }

    @Test
    void twoWipedNodesOfThreeWaitUntilTheOperatorConfirmsThePlan() throws IOException {
        Items items = new Items(cluster, "two-wiped");
        int survivor = cluster.leader();
        String history = cluster.history(survivor);
        items.put(survivor, "before");
        List<DataOnDisk> earlier = cluster.disk(survivor).setAside();
        List<Integer> wiped = cluster.others(survivor);
        wiped.forEach(cluster::kill);
        wiped.forEach(cluster::wipe);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> !cluster.leads(survivor));
        wiped.forEach(cluster::start);
        wiped.forEach(node -> cluster.awaitWaiting(node, "the data directory is empty", "ns recover"));

        assertThat(operator.run("recover"))
                .contains("continues from node " + survivor, "What may be lost", "ns recover --confirm " + history);
        assertThat(operator.fail("recover", "--confirm", UUID.randomUUID().toString()))
                .contains("--confirm must name");
        assertThat(cluster.history(survivor)).isEqualTo(history);
        assertThat(cluster.disk(survivor).setAside()).isEqualTo(earlier);
        wiped.forEach(node -> cluster.awaitWaiting(node, "ns recover"));
        items.assertAllOn(survivor);

        operator.run("recover", "--confirm", history);
        items.put(survivor, "after");
        items.healAndVerify();
        operator.assertAllVote();
        assertThat(cluster.status(wiped.get(0)).getAncestorIdsList()).startsWith(history);
        assertThat(cluster.disk(survivor).setAsideSince(earlier).checksums()).isNotEmpty();
    }

    @Test
    void membersThatWereDeclaredLostReturnTogetherAndJoinTheRecoveredCluster() throws IOException {
        Items items = new Items(cluster, "returning");
        int survivor = cluster.leader();
        String history = cluster.history(survivor);
        items.put(survivor, "before");
        List<Integer> lost = cluster.others(survivor);
        lost.forEach(cluster::kill);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> !cluster.leads(survivor));

        assertThat(operator.fail("recover", "--confirm", history)).contains("--lost");
        operator.run("recover", "--confirm", history, "--lost", lost.get(0) + "," + lost.get(1));
        items.put(survivor, "after");
        String recovered = cluster.history(survivor);
        assertThat(recovered).isNotEqualTo(history);

        // The two are a majority of the history that has ended.
        lost.forEach(cluster::start);
        for (int node : lost) {
            cluster.awaitReady(node);
            assertThat(cluster.history(node)).isEqualTo(recovered);
            assertThat(cluster.disk(node).setAside()).isNotEmpty();
        }
        items.healAndVerify();
        operator.assertAllVote();
    }

    @Test
    void aDamagedSingleNodeWaitsAndIsRecoveredThroughItsHttpPort(@TempDir Path directory) throws Exception {
        try (Cluster single = Cluster.start(directory, 1, Map.of())) {
            Operator alone = new Operator(single);
            Items items = new Items(single, "single");
            for (int item = 0; item < 10; item++) {
                items.put(1, "item-" + item);
            }
            String history = single.history(1);
            single.kill(1);
            single.disk(1).damageLog();
            Map<String, String> damaged = single.disk(1).checksums();

            single.start(1);
            single.awaitWaiting(1, "the data directory is damaged", "ns recover");
            assertThat(alone.run("member", "list")).contains("damaged");
            assertThat(alone.run("recover")).contains("the unreadable part of node 1", "--confirm " + history);
            assertThat(single.disk(1).checksums()).isEqualTo(damaged);

            CommandLine.Result recovered = CommandLine.ns(alone.arguments("recover", "--confirm", history));
            assertThat(recovered.code()).as(recovered.output()).isZero();
            items.put(1, "after");
            items.healAndVerify(); // the state is intact, and had applied all items
            assertThat(single.disk(1).setAsideSince(List.of()).checksums()).isEqualTo(damaged);
        }
    }
}
