package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what {@code ns} shows of failover groups. */
class NsFailoverIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    /** Replica 1 has died, and replica 2 has replaced it. */
    private final FailoverStatus.Builder group = FailoverStatus.newBuilder()
            .setName("a")
            .setCluster("CL")
            .setMasterId(2)
            .setMasterEpoch(3)
            .addReplicas(FailoverStatus.Replica.newBuilder().setId(1).setAddress("h:1"))
            .addReplicas(FailoverStatus.Replica.newBuilder()
                    .setId(2)
                    .setAddress("h:2")
                    .setInSync(true)
                    .setAlive(true));

    @Test
    void aGroupsProblemFailsTheStatusUnlessOnlyTheNodesAreJudged() {
        controllerPorts(9926, 9927, 9928);
        FakeNode leader = cluster.node(1);
        leader.status = leader.status.toBuilder()
                .addGroupProblems("a has no live master.")
                .build();

        Ns all = ns("status");
        Ns nodes = ns("status", "--nodes-only", "--json");

        assertThat(all.code()).isOne();
        assertThat(all.err()).isEqualToIgnoringNewLines("ns: a has no live master.");
        assertThat(nodes.code()).isZero();
        assertThat(nodes.err()).isEqualToIgnoringNewLines("ns: warning: a has no live master.");
        assertThat(nodes.out()).contains("\"troubles\":[]", "\"groupProblems\":[\"a has no live master.\"]");
        cluster.node(3).close();
        assertThat(ns("status", "--nodes-only").code()).isOne();
    }

    @Test
    void aGroupsWarningDoesNotFailTheStatus() {
        FakeNode leader = cluster.node(1);
        leader.status =
                leader.status.toBuilder().addGroupWarnings("a has no slave.").build();

        Ns ns = ns("status");

        assertThat(ns.code()).isZero();
        assertThat(ns.err()).isEqualToIgnoringNewLines("ns: warning: a has no slave.");
    }

    @Test
    void failoverThatIsOffIsSaidOnlyByTheFailoverStatus() {
        controllerPorts(0, 0, 0);

        assertThat(ns("failover", "status").err()).contains("failover is off; to turn it on");
        assertThat(ns("status").err()).isEmpty();
        assertThat(ns("status").out()).doesNotContain("CONTROLLER");
    }

    @Test
    void failoverThatIsOnAtOnlySomeNodesIsAWarningOfBothCommands() {
        controllerPorts(9926, 0, 0);

        for (Ns ns : List.of(ns("status"), ns("failover", "status"))) {
            assertThat(ns.code()).isZero();
            assertThat(ns.err()).contains("warning: failover is on at node 1, but off at nodes 2, 3");
        }
        assertThat(ns("status", "--json").out()).contains("\"controllerPort\":9926", "\"controllerPort\":0");
        assertThat(ns("status").out()).containsPattern("CONTROLLER\n.* 9926\n.* off\n");
        assertThat(ns("failover", "status").out()).contains("the controller ports are 127.0.0.1:9926");
    }

    @Test
    void theStatusSaysHowMuchALogHasShrunkAndTakesFilters() {
        controllerPorts(9926, 9927, 9928);
        group.addReplicasBuilder().setId(3).setAddress("h:3").setLogShrunk(true).setLostBytes(4096);
        publish();

        assertThat(ns("failover", "status", "-b", group.getName(), "-c", group.getCluster())
                        .out())
                .contains("replica 3, lacks 4096 bytes");
        assertThat(ns("failover", "status", "-c", "other").err()).contains("there is no cluster 'other'");
    }

    @Test
    void theStatusListsEachReplicaWithItsLagAndWarnsOfAMissingSuccessor() {
        controllerPorts(9926, 9927, 9928);
        group.addReplicasBuilder().setId(3).setAddress("h:3").setAlive(true).setLagBytes(4096);
        group.addReplicasBuilder().setId(4).setAddress("h:4").setStarting(true);
        publish();

        Ns ns = ns("failover", "status");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines())
                .containsExactly(
                        "CLUSTER  BROKER  STATE   EPOCH  REPLICA  ADDRESS  ROLE    SYNCSTATESET  ALIVE     LAG",
                        "CL       a       active  3      1        h:1      slave   no            no        -",
                        "CL       a       active  3      2        h:2      master  yes           yes       -",
                        "CL       a       active  3      3        h:3      slave   no            yes       4096 B",
                        "CL       a       active  3      4        h:4      slave   no            starting  -");
        assertThat(ns.err()).startsWith("ns: warning: a has no live slave in its SyncStateSet");
        assertThat(ns("failover", "status", "--json").out())
                .contains("\"lagBytes\":null", "\"lagBytes\":4096", "\"problems\":[],\"warnings\":[\"a has no");
    }

    @Test
    void aDeadMasterFailsTheStatus() {
        controllerPorts(9926, 9927, 9928);
        group.setLacksMaster(true).getReplicasBuilder(1).setAlive(false);
        publish();

        Ns ns = ns("failover", "status");

        assertThat(ns.code()).isOne();
        assertThat(ns.err()).contains("a has no live master. Start replica 2 at h:2.");
        assertThat(ns.out()).contains("no-master").doesNotContain("active");
    }

    @Test
    void aMasterThatAStartedLeaderHasNotHeardYetIsNotToBeStarted() {
        controllerPorts(9926, 9927, 9928);
        group.getReplicasBuilder(1).setAlive(false);
        publish();

        Ns ns = ns("failover", "status");

        assertThat(ns.code()).isOne();
        assertThat(ns.err()).contains("Try again").doesNotContain("Start");
    }

    @Test
    void aMasterThatOnlyTheRoutesKnowGetsTheAdviceToCleanTheGroup() {
        controllerPorts(9926, 9927, 9928);
        group.setLacksMaster(true).getReplicasBuilder(1).setAlive(false);
        publish(master());

        assertThat(ns("failover", "status").err()).contains("mqadmin cleanBrokerMetadata");
    }

    @Test
    void aMistypedGroupGetsTheNearNames() {
        group.setName("broker-a");
        cluster.node(1).failover = request -> switch (request.getKind()) {
            case LIST_ALL -> FailoverReply.newBuilder().addGroups(group).build();
            case ADOPT -> noGroup(ControllerCode.BROKER_METADATA_NOT_EXIST);
            default -> noGroup(ControllerCode.BROKER_NEED_TO_BE_REGISTERED);
        };

        assertThat(ns("failover", "elect", "brokr-a", "2"))
                .isEqualTo(new Ns(1, "", "ns: no such group; did you mean 'broker-a'?\n"));
        assertThat(ns("failover", "adopt", "brokr-a").err()).endsWith("did you mean 'broker-a'?\n");
        assertThat(ns("failover", "elect", "orders", "2").err()).endsWith("run: ns failover status\n");
    }

    @Test
    void aDeadReplicaStaysAmongTheBrokers() {
        publish(master());

        Ns ns = ns("brokers");

        assertThat(ns.lines()).hasSize(3);
        assertThat(ns.lines().get(0)).startsWith("CLUSTER  BROKER  ID  REPLICA  ADDRESS  INDEX");
        assertThat(ns.lines().get(1)).startsWith("CL       a       0   2        h:2      38");
        assertThat(ns.lines().get(2))
                .startsWith("CL       a       -   1        h:1      -")
                .endsWith("down, not registered");
        assertThat(ns("brokers", "--json").out())
                .contains(
                        "\"epoch\":38",
                        "\"replica\":2}",
                        "\"replicaAddress\":\"h:1\",\"replica\":1,\"state\":\"down\"}");
    }

    @Test
    void aNameWhoseReplicasAreAllDeadIsStillShown() {
        group.getReplicasBuilder(1).setAlive(false);
        publish();

        Ns ns = ns("brokers", "a");
        assertThat(ns.out()).contains("state: down\n", "h:1", "h:2");
        assertThat(ns.err()).contains("no broker of 'a' is registered");
    }

    @Test
    void theJumpOfTheEpochIsExplainedWhenAMasterIsChosen() {
        FailoverStatus held = group.setHeld(true).build();
        FailoverStatus adopted =
                group.setHeld(false).setMasterEpoch(220_846_895).build();
        cluster.node(1).failover = request -> FailoverReply.newBuilder()
                .addGroups(request.getKind() == FailoverRequest.Kind.ADOPT ? adopted : held)
                .build();

        assertThat(ns("failover", "adopt", "a", "--master", "2").err())
                .contains("the epoch of a has jumped to 220846895");
        assertThat(ns("failover", "adopt", "a").err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"two", "0", "h:10911", "99999999999999999999"})
    void aWrongReplicaIsRefusedInPlainWords(String id) {
        for (Ns ns : List.of(ns("failover", "elect", "a", id), ns("failover", "adopt", "a", "--master", id))) {
            assertThat(ns.code()).isEqualTo(2);
            assertThat(ns.err()).contains("'" + id + "' is no replica; give a number from the column REPLICA");
        }
    }

    private static FailoverReply noGroup(int code) {
        return FailoverReply.newBuilder()
                .setCode(code)
                .setRemark("no such group")
                .build();
    }

    private static BrokerRow master() {
        return BrokerRow.newBuilder()
                .setCluster("CL")
                .setName("a")
                .setAddress("h:2")
                .setEpoch(38)
                .build();
    }

    private void publish(BrokerRow... registered) {
        FailoverStatus status = group.build();
        cluster.node(1).failover =
                request -> FailoverReply.newBuilder().addGroups(status).build();
        cluster.node(1).brokers = RegisteredBrokers.newBuilder()
                .addAllBrokers(List.of(registered))
                .addGroups(status)
                .build();
    }

    private void controllerPorts(int... ports) {
        for (int i = 0; i < ports.length; i++) {
            FakeNode node = cluster.node(i + 1);
            node.status = node.status.toBuilder().setControllerPort(ports[i]).build();
        }
    }

    private Ns ns(String... arguments) {
        return Ns.ask(cluster.all(), arguments);
    }
}
