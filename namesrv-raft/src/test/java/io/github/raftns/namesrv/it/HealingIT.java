package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node with a lost or damaged directory never votes on it, and rejoins by itself. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HealingIT {
    @AutoClose
    private Cluster cluster;

    private Operator operator;

    @BeforeAll
    void start(@TempDir Path directory) {
        // Otherwise a node without a quorum may serve the stale state that it has.
        cluster = Cluster.start(directory, Map.of("raft.serveStaleFor", "0s", "raft.maxStaleness", "2s"));
        operator = new Operator(cluster);
    }

    @Test
    void aWipedNodeAndALaggingOneWaitForTheNodeThatHasTheAcknowledgedItems() throws IOException {
        Scenario scenario = new Scenario("wiped");
        cluster.wipe(scenario.victim);

        scenario.assertThatBothWait("the data directory is empty");
        scenario.assertThatAllHeal();
        assertThat(cluster.disk(scenario.victim).setAside()).isEmpty();
    }

    @Test
    void aLogWithEightBadBytesIsNotVotedOnAndIsSetAsideUnchanged() throws IOException {
        Scenario scenario = new Scenario("bad-bytes");
        cluster.disk(scenario.victim).damageLog();

        assertThatTheDamageIsKeptAndHealed(scenario);
    }

    @Test
    void aDirectoryWithoutItsLogIsNotVotedOnAndIsSetAsideUnchanged() throws IOException {
        Scenario scenario = new Scenario("no-log");
        cluster.disk(scenario.victim).delete("raft/log");

        assertThatTheDamageIsKeptAndHealed(scenario);
    }

    private void assertThatTheDamageIsKeptAndHealed(Scenario scenario) throws IOException {
        DataOnDisk disk = cluster.disk(scenario.victim);
        List<DataOnDisk> earlier = disk.setAside();
        Map<String, String> damaged = disk.checksums();

        scenario.assertThatBothWait("the data directory is damaged");
        assertThat(disk.checksums()).as("files while no majority is well").isEqualTo(damaged);
        scenario.assertThatAllHeal();
        assertThat(disk.setAsideSince(earlier).checksums()).isEqualTo(damaged);
    }

    @Test
    void aLeaderThatLosesItsDirectoryRejoinsAndSetsItAsideWhenItComesBack(@TempDir Path elsewhere) throws IOException {
        Items items = new Items(cluster, "replaced");
        int node = cluster.leader();
        Path directory = cluster.dataDirectory(node);
        items.put(node, "before");
        String first = operator.member(node).getIncarnation();
        cluster.kill(node);
        Path former = Files.move(directory, elsewhere.resolve("former"));

        cluster.start(node);
        cluster.awaitReady(node);
        items.assertAllOn(node);
        items.put(node, "after");
        items.healAndVerify();
        String second = operator.member(node).getIncarnation();
        assertThat(second).isNotEqualTo(first);

        cluster.kill(node);
        cluster.wipe(node);
        Files.move(former, directory);
        List<DataOnDisk> earlier = cluster.disk(node).setAside();
        cluster.start(node);
        cluster.awaitReady(node);
        items.assertAllOn(node);
        items.healAndVerify();
        assertThat(operator.member(node).getIncarnation()).isNotIn(first, second);
        assertThat(cluster.disk(node).setAsideSince(earlier).directory().toString())
                .endsWith("-replaced");
        operator.assertAllVote();
    }

    /** Kills one follower, lets the leader and the victim acknowledge forty items, and kills these two as well. */
    private final class Scenario {
        private final int holder = cluster.leader();
        private final int victim = cluster.others(holder).get(0);
        private final int lagging = cluster.others(holder).get(1);
        private final String incarnation = operator.member(victim).getIncarnation();
        private final Items items;

        Scenario(String namespace) {
            items = new Items(cluster, namespace);
            cluster.kill(lagging);
            for (int item = 0; item < 40; item++) {
                items.put(holder, "item-" + item);
            }
            cluster.kill(holder);
            cluster.kill(victim);
        }

        void assertThatBothWait(String reason) {
            cluster.start(victim);
            cluster.start(lagging);
            cluster.awaitWaiting(victim, reason, "ns recover");
            // The lagging node says this only after it has failed to elect a leader for raft.maxStaleness.
            cluster.awaitWaiting(lagging, "no leader is known, and");
            cluster.awaitWaiting(victim, reason, "ns recover");
        }

        void assertThatAllHeal() throws IOException {
            cluster.start(holder);
            for (int node : List.of(lagging, victim)) {
                cluster.awaitReady(node);
                items.assertAllOn(node);
            }
            items.healAndVerify();
            assertThat(operator.member(victim).getIncarnation()).isNotEqualTo(incarnation);
            operator.assertAllVote();
        }
    }
}
