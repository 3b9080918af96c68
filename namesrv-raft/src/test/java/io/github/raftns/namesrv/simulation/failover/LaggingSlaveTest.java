package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the election after the death of a master that acknowledges without its slave. */
class LaggingSlaveTest extends GroupScenario {
    @BeforeEach
    void startPair() {
        start(BrokerSettings.defaults(2).with(Acknowledgement.MASTER_ALONE));
    }

    @Test
    void theWaitForTheMasterOutlastsANewLeaderALongRepairAndARestartOfAllNodes() {
        killMasterAfterLag(8_000);
        assertStaysFor(5_000);
        world.hangLeader();
        assertStaysFor(15 * 60_000);
        world.restartNodes();
        assertStaysFor(60_000);

        master.start();
        world.pass(20_000);

        assertServes(master);
        assertThat(group.row().roles().confirmedOffset()).isZero();
    }

    @Test
    void theStatusSaysHowMuchWouldBeLostAndItsCommandAcceptsThat() {
        killMasterAfterLag(8_000);
        world.pass(30_000);
        FailoverStatus status = world.ask(request(Kind.LIST_ALL, 0)).getGroups(0);
        int missing = master.logLength() - slave.logLength();

        assertThat(status.getLacksMaster()).isTrue();
        assertThat(new GroupHealth(status, Map.of()).finding().orElseThrow().line())
                .containsPattern("lacks at least [%d%d] bytes".formatted(missing - 2, missing - 1))
                .endsWith("ns failover elect a " + slave.id);
        assertThat(code(Kind.DESIGNATE, slave.id)).isZero();
        assertThat(group.row().status().reason()).endsWith("it lacked confirmed messages, which may be lost");
    }

    @Test
    void aSlaveThatHasTheOffsetOfTheLastHeartbeatButOneIsElectedAtOnce() {
        master.extraOffset = 1;
        master.state = ModelBroker.State.PAUSED;
        world.pass(1_000);
        master.heartbeat();
        world.pass(5);
        master.heartbeat(); // the second of two that are sent at once
        world.pass(100);
        master.kill();

        assertReplacedBetween(0, 250);
    }

    @Test
    void thatAllowanceAlsoHoldsAfterTheOffsetWasStored() {
        group.brokers.forEach(broker -> broker.state = ModelBroker.State.PAUSED);
        world.pass(1_000);
        master.extraOffset = 1;
        master.heartbeat();
        world.pass(30_000);
        assertThat(group.row().roles().confirmedOffset()).isPositive();

        slave.state = ModelBroker.State.RUNNING;

        assertReplacedBetween(0, 8_000);
    }

    @Test
    void aSlaveThatWasDownWhileItsMasterConfirmedWaitsEvenForOneHeartbeat() {
        slave.kill();
        master.state = ModelBroker.State.PAUSED;

        master.extraOffset = 1;
        master.heartbeat();
        world.pass(100);
        master.kill();
        slave.start();

        assertStaysFor(15 * 60_000);
    }

    @Test
    void theWaitGoesOnUntilTheReturningMasterHasShownItsLog() {
        killMasterAfterLag(8_000);
        world.pass(30_000);

        world.ask(request(Kind.REGISTER, master.id).setAddress(master.address));
        code(Kind.ASK_FOR_ELECTION, master.id);

        assertStaysFor(3_000);
    }

    @Test
    void whatAMasterHasFedOneSlaveUnheardCountsAgainstTheOther() {
        start(BrokerSettings.defaults(3).with(Acknowledgement.MASTER_ALONE));
        master.cutFrom.addAll(List.of(0, 1, 2));
        world.pass(2_000);
        slave.copiesNothing = true;
        world.pass(10_000);

        master.kill();
        slaves().getFirst().kill();

        assertStaysFor(60_000);
    }

    @Test
    void aLaggingSlaveIsNoProblemWhileItsMasterRuns() {
        slave.copiesNothing = true;
        world.pass(8_000);

        assertThat(world.node(0).groups().get(0).getReplicasList()).noneMatch(FailoverStatus.Replica::getLogShrunk);
    }

    @Test
    void belowLevelSixTheElectionWaitsButTheRowStaysReadableForTheFormerRelease() {
        start(
                new FailoverWorld(new Random(1), Membership.LOWEST_FEATURE_LEVEL),
                BrokerSettings.defaults(2).with(Acknowledgement.MASTER_ALONE));
        killMasterAfterLag(8_000);

        assertStaysFor(60_000);
        assertThat(group.row().roles().confirmedOffset()).isZero();
    }

    private void killMasterAfterLag(long millis) {
        slave.copiesNothing = true;
        world.pass(millis);
        master.kill();
    }
}
