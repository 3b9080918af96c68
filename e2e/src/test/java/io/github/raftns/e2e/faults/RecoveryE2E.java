package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Loses two of three nodes, and continues from the third with {@code ns recover}. */
@Tag(Group.FAULTS)
@Timeout(420)
final class RecoveryE2E {
    private Lab lab;
    private RaftnsCluster cluster;
    private NameServerClient client;
    private RaftnsNode survivor;
    private List<RaftnsNode> lost;
    private String history;

    @BeforeEach
    void startAndWrite() throws InterruptedException {
        lab = Lab.open("recovery");
        cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup());
        client = NameServerClient.connect(cluster.nameServers());
        history = Lifecycle.awaitVoters(cluster).getHistoryId();
        survivor = cluster.nodes().get(2);
        lost = cluster.without(survivor).nodes();
        Lifecycle.put(client, "before");
        Lifecycle.verifyDeep(lab, cluster);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        lab.close();
    }

    @Test
    void oldMembersThatReturnAfterARecoveryJoinTheNewHistoryAlthoughTheyAreAMajorityOfTheOld() throws Exception {
        assertRefused(recover("--confirm", history));
        // An item that only the lost nodes hold shows which history the cluster continues.
        survivor.process().kill();
        Lifecycle.put(client, "only-on-lost-nodes");
        for (RaftnsNode node : lost) {
            node.process().kill();
        }
        survivor.process().restart();
        awaitNoLeader();

        assertThat(assertDone(recover())).contains(history);
        assertRefused(recover("--confirm", history, "--lost", "1"));
        assertThat(survivor.admin().members().getHistoryId()).isEqualTo(history);
        assertDone(recover("--confirm", history, "--lost", "1", "--lost", "2"));
        Lifecycle.put(client, "after");
        String recovered = survivor.admin().members().getHistoryId();

        lost.forEach(node -> node.process().restart());
        assertThat(Lifecycle.awaitVoters(cluster).getHistoryId())
                .isEqualTo(recovered)
                .isNotEqualTo(history);
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(Lifecycle.setAside(node)).isNotEmpty());
        assertThat(Lifecycle.keys(client)).containsExactly("after", "before");
        Lifecycle.verifyDeep(lab, cluster);
    }

    @Test
    void twoWipedNodesWaitForARecoveryAndThenJoinByThemselves() throws Exception {
        for (RaftnsNode node : lost) {
            Lifecycle.wipe(node);
        }
        awaitNoLeader();
        lost.forEach(node -> node.process().restart());
        for (RaftnsNode node : lost) {
            await("node " + node.id() + " to say what to do")
                    .atMost(WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(node.readiness()).contains("ns recover"));
            assertThat(node.isReady()).isFalse();
        }
        await("the survivor to hear of the empty nodes")
                .atMost(WAIT_LIMIT)
                .untilAsserted(() -> assertThat(survivor.admin().members().getMembersList())
                        .filteredOn(member -> member.getState().equals("empty"))
                        .hasSameSizeAs(lost));

        assertDone(recover("--confirm", history));

        assertThat(Lifecycle.awaitVoters(cluster).getHistoryId()).isNotEqualTo(history);
        Lifecycle.put(client, "after");
        assertThat(Lifecycle.keys(client)).containsExactly("after", "before");
        Lifecycle.verifyDeep(lab, cluster);
    }

    private void awaitNoLeader() {
        await("the survivor to answer without a leader")
                .atMost(WAIT_LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> survivor.admin().members(),
                        summary -> summary.getHistoryId().equals(history)
                                && summary.getLeaderId().isEmpty());
    }

    /** Names the survivor's HTTP port, since the lab's ports are not where {@code ns} looks by default. */
    private ChildExit recover(String... options) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of("recover", "--http", survivor.addressServer()));
        words.addAll(List.of(options));
        return Ns.run(lab, cluster, words.toArray(String[]::new));
    }

    private static String assertDone(ChildExit exit) {
        assertThat(exit.code()).as(exit.output()).isZero();
        return exit.output();
    }

    private static void assertRefused(ChildExit exit) {
        assertThat(exit.code()).as(exit.output()).isEqualTo(1);
    }
}
