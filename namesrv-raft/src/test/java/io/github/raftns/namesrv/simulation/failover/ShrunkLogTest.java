package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.rpc.inspect.GroupFinding;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the election after a member of the SyncStateSet has lost messages. */
class ShrunkLogTest extends GroupScenario {
    @BeforeEach
    void startPair() {
        start(BrokerSettings.defaults(2));
    }

    @Test
    void aSlaveThatIsTruncatedWhileItRunsWaitsForItsMasterAlsoAfterItsRestart() {
        truncateSlaveOfDeadMaster(10);
        assertStaysFor(30_000);
        restartWith(slave, 10);
        world.lead(1);
        assertStaysFor(30_000);
        assertThat(advice())
                .contains("log of replica " + slave.id, "has shrunk", "replica " + master.id)
                .endsWith("ns failover elect a " + slave.id);
        assertThat(world.ask(request(Kind.LIST_ALL, 0)).getGroups(0).getReplicasList())
                .filteredOn(FailoverStatus.Replica::hasLostBytes)
                .singleElement()
                .matches(replica -> replica.getId() == slave.id && replica.getLostBytes() > 0);

        master.state = State.RUNNING;
        world.pass(20_000);

        assertServes(master);
    }

    @Test
    void theLeaderLearnsOfItFromTheOnlyNodeThatHearsTheSlave() {
        slave.cutFrom.addAll(List.of(0, 1));
        world.pass(30_000);

        master.state = State.PAUSED;
        slave.log.keepFirst(slave.log.size() - 10);

        assertStaysFor(30_000);
    }

    @Test
    void aWipedSlaveIsElectedOnlyByAnOperator() {
        master.kill();
        restartWith(slave, 0);
        assertStaysFor(60_000);

        assertThat(code(Kind.DESIGNATE, slave.id)).isZero();
        world.pass(10_000);

        assertThat(slave.isElectedMaster()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWinnerThatIsWipedBeforeItHasTakenItsRoleIsElectedAgainOnlyByAnOperator(boolean wasWipedBefore) {
        if (wasWipedBefore) {
            restartWith(slave, 0);
            world.pass(30_000);
        }
        world.dialsAreDropped = true;
        master.kill();
        while (master() == master) {
            world.pass(10);
        }
        restartWith(slave, 0);
        world.pass(60_000);
        assertThat(group.masterEpochs).containsOnly(1);

        assertThat(code(Kind.DESIGNATE, slave.id)).isZero();
        world.pass(10_000);

        assertThat(slave.isElectedMaster()).isTrue();
        assertThat(world.node(0).groups().get(0).getReplicasList()).noneMatch(FailoverStatus.Replica::getLogShrunk);
    }

    @Test
    void aSlaveThatComesBackWipedAfterALongRepairIsNotElected() {
        group.brokers.forEach(ModelBroker::kill);
        world.pass(15 * 60_000);
        restartWith(slave, 0);

        assertStaysFor(30_000);
    }

    @Test
    void aWipedSlaveThatHasCopiedAPartAgainIsNotElected() {
        slave.copiesNothing = true;
        restartWith(slave, 0);
        master.kill();
        world.pass(6_000);
        slave.extraOffset = 1;

        assertStaysFor(30_000);
    }

    @Test
    void aSlaveThatAlwaysTrailsItsMasterIsCheckedToo() {
        master.extraOffset = 5;
        world.pass(60_000);

        truncateSlaveOfDeadMaster(slave.log.size() - 20);

        assertStaysFor(30_000);
    }

    @Test
    void anUncleanElectionAcceptsTheLoss() {
        truncateSlaveOfDeadMaster(10);
        world.allowUnclean();

        assertReplacedBetween(0, 2_000);
    }

    @Test
    void anotherMemberIsElectedInItsPlace() {
        start(BrokerSettings.defaults(3));
        ModelBroker other = slaves().get(0);

        truncateSlaveOfDeadMaster(10);
        world.pass(2_000);

        assertServes(other);
    }

    @Test
    void aSlaveThatHasLostItsTailAcrossARestartWaitsForItsMaster() {
        master.kill();
        restartWith(slave, 10);

        assertStaysFor(60_000);
    }

    @Test
    void aMasterThatHasLostEvenOneConfirmedMessageWaitsForItsSlave() {
        master.heartbeat();
        world.pass(50);
        slave.kill();
        restartWith(master, master.logLength() - 1);
        assertStaysFor(60_000);

        slave.start();
        world.pass(20_000);

        assertServes(slave);
    }

    @Test
    void aMasterThatHasLostOnlyUnconfirmedMessagesDoesNotWaitForItsSlave() {
        slave.state = State.PAUSED;
        world.pass(5_000);
        restartWith(master, slave.logLength());
        world.pass(20_000);

        assertServes(master);
    }

    @Test
    void aMasterIsNotElectedByTheLengthOfItsLogBeforeAPowerCut() {
        group.brokers.forEach(broker -> broker.state = State.PAUSED);
        world.pass(30_000);

        world.ask(request(Kind.REGISTER, master.id).setAddress(master.address));
        for (int request = 0; request < 4; request++) {
            code(Kind.ASK_FOR_ELECTION, master.id);
            assertStaysFor(5_000);
        }
    }

    @Test
    void aMemberThatWasWipedIsNotAwaited() {
        master.kill();
        restartWith(slave, 0);
        world.pass(8_000);
        slave.kill();
        restartWith(master, 10);
        world.pass(30_000);

        assertThat(master.isElectedMaster()).isTrue();
    }

    @Test
    void whereTheNodesHaveNeverHeardTheMasterTheSlavesOwnHeartbeatsCount() {
        master.state = State.PAUSED;
        world.restartNodes();
        world.pass(3_000);
        slave.log.keepFirst(10);

        assertStaysFor(60_000);
    }

    @Test
    void ifAllAreBackAndShorterTheLongestLogWinsWithAWarning() {
        truncateSlaveOfDeadMaster(20);
        restartWith(master, 10);

        assertReplacedBetween(0, 12_000);
        assertThat(group.row().status().reason()).contains("it lacked confirmed messages");
    }

    @Test
    void ifAllAreWipedAnOperatorMayChooseTheFormerMaster() {
        group.brokers.forEach(broker -> restartWith(broker, 0));
        assertStaysFor(60_000);

        assertThat(code(Kind.DESIGNATE, master.id)).isZero();
        world.pass(10_000);

        assertThat(master.isElectedMaster()).isTrue();
    }

    @Test
    void aSlaveMayDropAMessageOfWhichItHasOnlyAPart() {
        master.state = State.PAUSED;
        slave.extraOffset = 1;
        world.pass(3_000);
        slave.extraOffset = 0;

        assertReplacedBetween(5_000, 9_000);
    }

    @Test
    void aFormerMasterThatWasTruncatedAfterAnElectionCanBeElected() {
        master.extraOffset = 1_000;
        world.pass(2_000);
        assertThat(code(Kind.DESIGNATE, slave.id)).isZero();
        master.extraOffset = 0;
        world.pass(30_000);

        slave.kill();
        world.pass(2_000);

        assertServes(master);
    }

    private void truncateSlaveOfDeadMaster(int messages) {
        master.state = State.PAUSED;
        slave.log.keepFirst(messages);
        world.pass(1_000);
        master.kill();
    }

    private static void restartWith(ModelBroker broker, int messages) {
        broker.kill();
        broker.log.keepFirst(messages);
        broker.state = State.RUNNING;
    }

    private String advice() {
        GroupFinding finding = new GroupHealth(
                        world.ask(request(Kind.LIST_ALL, 0)).getGroups(0), Map.of())
                .finding()
                .orElseThrow();
        assertThat(finding.isProblem()).isTrue();
        return finding.line();
    }
}
