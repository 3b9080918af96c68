package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.testing.Waits;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.LostBroker;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsStatusIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void everyNodeHasARow() {
        Ns ns = Ns.ask(cluster.all(), "status");

        assertThat(ns.code()).isZero();
        assertThat(ns.err()).isEmpty();
        assertThat(ns.lines()).hasSize(5);
        assertThat(ns.lines().get(1)).startsWith("NODE  ADDRESS").endsWith("VERSION");
        assertThat(ns.lines().get(2)).contains("1 ", cluster.node(1).address(), "LEADER", "0123456789abcdef");
        assertThat(ns.lines().get(4))
                .contains("3 ", cluster.node(3).address(), "FOLLOWER", "12 ms")
                .endsWith("  test");
    }

    @Test
    void lossesAndNameConflictsAreWarningsAndStayText() {
        FakeNode leader = cluster.node(1);
        leader.status = leader.status.toBuilder()
                .addNameConflicts(Finding.newBuilder()
                        .setBroker("a")
                        .setDetail("Two claim a.")
                        .setAdvice("Stop one."))
                .setLosses(Losses.newBuilder()
                        .addBrokers(LostBroker.newBuilder().setName("b\n").setAddress("h:1"))
                        .addTopics("audit")
                        .setTopicCount(30)
                        .setUnwritableTopicCount(2))
                .build();

        Ns ns = Ns.ask(List.of(cluster.node(3)), "status");

        assertThat(ns.code()).isZero();
        assertThat(ns.err().lines())
                .containsExactly(
                        "ns: warning: Two claim a. Stop one.",
                        "ns: warning: 1 broker is lost: b\\u000a at h:1; to see when, run: ns brokers",
                        "ns: warning: 30 topics have lost their route, among them audit; a node's /api/unrouted lists"
                                + " the others; to see why, run: ns explain <TOPIC>");
        assertThat(ns.lines().getFirst()).endsWith("1 lost. Topics: 30 without a route, 2 not writable.");
        assertThat(Ns.ask(cluster.all(), "status", "--json").out())
                .contains("\"detail\":\"Two claim a.\"", "\"topics\":[\"audit\"],\"topicCount\":30");
    }

    @Test
    void everyTopicWithoutARouteIsNamedOrTheWarningSaysWhyNot() {
        List<String> names = IntStream.range(0, 150).mapToObj(i -> "t" + i).toList();

        assertThat(warningOf(
                        Losses.newBuilder().addAllTopics(names.subList(0, 40)).setTopicCount(40)))
                .contains("40 topics have lost their route: " + String.join(", ", names.subList(0, 40)) + "; to see");
        assertThat(warningOf(Losses.newBuilder()
                        .addAllTopics(names)
                        .setTopicCount(157)
                        .setUnnamedTopicCount(7)))
                .contains("among them t0, ", "t99; ns status --json names 150; 7 cannot be named, because");
        assertThat(Ns.ask(cluster.all(), "status", "--json").out()).contains("\"t149\"]");
        assertThat(warningOf(Losses.newBuilder().setTopicCount(40))).contains("a node of 0.7.0 has answered");
    }

    private String warningOf(Losses.Builder losses) {
        FakeNode leader = cluster.node(1);
        leader.status = leader.status.toBuilder().setLosses(losses).build();
        return Ns.ask(cluster.all(), "status").err();
    }

    @Test
    void theFirstLineSumsUpNodesBrokersAndTopics() {
        cluster.all()
                .forEach(node -> node.status =
                        node.status.toBuilder().setBrokers(6).setTopics(300).build());
        assertThat(firstLine())
                .isEqualTo("Nodes: 3 of 3 answer, node 1 leads. Brokers: 6 live. Topics: 300, all with a route.");

        FakeNode leader = cluster.node(1);
        leader.status = leader.status.toBuilder()
                .addTroubles("the disk is full")
                .setFencedBrokers(1)
                .addGroupProblems("pair has no master")
                .build();
        assertThat(firstLine())
                .startsWith("Nodes: 3 of 3 answer, node 1 leads, 1 with a problem."
                        + " Brokers: 5 live, 1 fenced, 1 group held or without a master.");

        leader.close();
        assertThat(firstLine())
                .startsWith("Nodes: 2 of 3 answer, none of them leads.")
                .endsWith("This may be out of date: node 2 last heard from a leader 12 ms ago.");

        cluster.all().forEach(FakeNode::close);
        assertThat(firstLine()).isEqualTo("Nodes: 0 of 3 answer. Brokers and topics: unknown.");
    }

    private String firstLine() {
        return Ns.ask(cluster.all(), "status").lines().getFirst();
    }

    @Test
    void membersThatWereNotNamedAreFoundAndNoneIsListedTwice() {
        Ns ns = Ns.ask(List.of(cluster.node(2)), "status");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).hasSize(5);
        assertThat(ns.lines().get(2)).startsWith("1 ");
        assertThat(ns.lines().get(4)).startsWith("3 ");
    }

    @Test
    void aNodeReachedByTwoNamesIsListedOnce() {
        String otherName = cluster.node(1).address().replace("127.0.0.1", "localhost");

        Ns ns = Ns.run("status", "--address", cluster.node(1).address() + "," + otherName);

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).hasSize(5);
    }

    @Test
    void anUnreachableNodeHasARowWithTheReason() {
        cluster.node(3).close();

        Ns ns = Ns.ask(cluster.all(), "status");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.lines()).hasSize(5);
        assertThat(ns.lines().get(4))
                .startsWith("3 ")
                .contains(cluster.node(3).address(), "UNREACHABLE", "connection refused");
        assertThat(ns.err()).isEqualToIgnoringNewLines("ns: 1 of 3 nodes cannot be reached");
    }

    @Test
    void anUnreachableAddressThatIsNoMemberIsNotCounted() {
        FakeNode gone = cluster.node(3);
        gone.close();
        String otherName = gone.address().replace("127.0.0.1", "localhost");

        Ns ns = Ns.run("status", "--address", cluster.node(1).address() + "," + otherName);

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.lines()).hasSize(5);
        assertThat(ns.err().lines())
                .containsExactly(
                        "ns: 1 of 3 nodes cannot be reached",
                        "ns: " + otherName
                                + " is not counted, because no node lists it as a member: connection refused");
    }

    @Test
    void aClusterOfOneIsWholeThoughMoreAddressesAreAsked() {
        FakeNode alone = cluster.node(1);
        alone.status = alone.status.toBuilder().clearMembers().build();
        cluster.node(2).close();

        Ns ns = Ns.ask(List.of(alone, cluster.node(2)), "status");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).hasSize(3);
        assertThat(ns.err()).startsWith("ns: " + cluster.node(2).address() + " is not counted");
    }

    @Test
    void aTroubleOfANodeIsPrintedAndFailsTheStatus() {
        FakeNode sick = cluster.node(2);
        sick.status = sick.status.toBuilder()
                .addTroubles("apply has been stuck for 7000 ms")
                .build();

        Ns ns = Ns.ask(cluster.all(), "status");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).isEqualToIgnoringNewLines("ns: node 2: apply has been stuck for 7000 ms");
        assertThat(Ns.ask(cluster.all(), "--json", "status").out()).contains("apply has been stuck for 7000 ms");
    }

    @Test
    void aNodeThatDoesNotAnswerIsGivenUpAfterTheTimeout() {
        cluster.node(2).silent = true;

        Waits.withGrowingTimeout(millis -> {
            Ns ns = Ns.ask(cluster.all(), "status", "--timeout", millis + "ms");
            Waits.repeatIf(
                    ns.lines().stream()
                                    .filter(line -> line.contains("no answer within"))
                                    .count()
                            > 1,
                    ns);

            assertThat(ns.code()).isEqualTo(1);
            assertThat(ns.out()).contains("no answer within " + millis + " ms");
        });
    }

    @Test
    void anErrorAnswerIsAReasonOnOneLine() {
        cluster.node(2).broken = true;

        Ns ns = Ns.ask(cluster.all(), "status");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.lines()).hasSize(5);
        assertThat(ns.out()).contains("it answers code 1: disk on fire").doesNotContain("at line 1");
    }

    @Test
    void aLeaderThatOnlyTheCommandCannotReachIsNotCalledMissing() {
        cluster.node(1).close();

        assertThat(Ns.ask(cluster.all(), "status").err())
                .contains("the leader, node 1")
                .doesNotContain("no node leads");
    }

    @Test
    void aClusterWithoutALeaderIsAFinding() {
        cluster.node(1).status =
                cluster.node(1).status.toBuilder().setRole("CANDIDATE").build();

        Ns ns = Ns.ask(cluster.all(), "status");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.lines()).hasSize(5);
        assertThat(ns.err())
                .hasLineCount(1)
                .startsWith("ns: no node leads; ")
                .contains("Raft ports")
                .doesNotContain("recover");
    }

    @Test
    void onlyALostQuorumGetsTheAdviceToStartNodesOrRecover() {
        cluster.all()
                .forEach(node ->
                        node.status = node.status.toBuilder().clearLeaderId().build());
        cluster.node(1).close();
        cluster.node(2).refusing = true;
        assertThat(Ns.ask(cluster.all(), "status").err())
                .contains("no node leads")
                .doesNotContain("recover");

        cluster.node(2).close();
        assertThat(Ns.ask(cluster.all(), "status").err())
                .contains("a quorum needs 2 of the 3 voters, and this command reaches 1; start the missing nodes");
    }

    @Test
    void nodesOfDifferentClustersAreAFinding() {
        cluster.node(2).status = cluster.node(2).status.toBuilder()
                .setConfiguredClusterId("cluster-b")
                .build();

        Ns ns = Ns.ask(cluster.all(), "status");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).contains("different clusters: cluster-a, cluster-b");
    }

    @Test
    void jsonHasAnObjectForEveryNodeThereOrNot() {
        cluster.node(3).close();

        Ns ns = Ns.ask(cluster.all(), "--json", "status");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.lines()).hasSize(1);
        assertThat(ns.out())
                .startsWith("[{\"node\":\"1\",\"address\":\"" + cluster.node(1).address()
                        + "\",\"reachable\":true,\"clusterId\":\"cluster-a\"")
                .contains("\"role\":\"LEADER\",\"term\":3,\"leader\":\"1\",\"appliedIndex\":10")
                .contains(
                        "{\"node\":\"3\",\"address\":\"" + cluster.node(3).address()
                                + "\",\"reachable\":false,\"refused\":false,\"problem\":\"connection refused\",",
                        "\"error\":{\"kind\":\"problem\",");
    }

    @Test
    void jsonShowsTheConfiguredClusterIdAndTheHistory() {
        Ns ns = Ns.ask(cluster.all(), "status", "--json");

        assertThat(ns.code()).isZero();
        assertThat(ns.out()).contains("\"clusterId\":\"cluster-a\",\"historyId\":\"h1\"");
    }

    @Test
    void nodesOfDifferentHistoriesAreAFinding() {
        cluster.node(3).status =
                cluster.node(3).status.toBuilder().setClusterId("h2").build();

        Ns ns = Ns.ask(cluster.all(), "status");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).hasLineCount(1).contains("different histories", "h1 on nodes 1, 2; h2 on node 3");
    }

    @Test
    void warningsAndLearnersAreShownWithoutFailing() {
        FakeNode learner = cluster.node(3);
        learner.status = learner.status.toBuilder()
                .setRole("LEARNER")
                .addWarnings("raft.peers differs")
                .build();

        Ns ns = Ns.ask(cluster.all(), "status");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines().get(4)).contains("REPLICA");
        assertThat(ns.err()).isEqualToIgnoringNewLines("ns: warning: node 3: raft.peers differs");
        assertThat(Ns.ask(cluster.all(), "status", "--json").out())
                .contains("\"voter\":false,\"troubles\":[],\"warnings\":[\"raft.peers differs\"]");
    }

    @Test
    void fencedBrokersAreMentionedWithoutFailing() {
        FakeNode leader = cluster.node(1);
        leader.status =
                leader.status.toBuilder().setBrokers(5).setFencedBrokers(2).build();

        Ns ns = Ns.ask(cluster.all(), "status", "--json");

        assertThat(ns.code()).isZero();
        assertThat(ns.err()).hasLineCount(1).contains("2 of 5 brokers fenced", "run: ns brokers");
        assertThat(ns.out()).contains("\"fencedBrokers\":2");
    }
}
