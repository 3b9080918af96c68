package io.github.raftns.namesrv.simulation.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a replica of the SyncStateSet that may have more messages is elected, or awaited for its timeout. */
class SuccessorChoiceTest extends GroupScenario {
    private ModelBroker lagging;

    @BeforeEach
    void letOneSlaveLag() {
        start(BrokerSettings.defaults(3).with(Acknowledgement.TWO_OF_THREE));
        lagging = slaves().get(0);
        lagging.copiesNothing = true;
    }

    @Test
    void aSlaveThatPausesWhileItsMasterDiesIsAwaited() {
        world.pass(3_000);
        slave.state = State.PAUSED;
        world.pass(4_000);
        master.kill();
        assertStaysFor(2_000);

        slave.state = State.RUNNING;
        world.pass(2_000);

        assertServes(slave);
    }

    @Test
    void itIsAwaitedOnlyForItsTimeout() {
        slave.state = State.PAUSED;
        world.pass(4_000);
        master.kill();

        assertReplacedBetween(4_900, 6_500);
        assertThat(master()).isSameAs(lagging);
    }

    @Test
    void messagesThatCameAfterItsLastHeartbeatCount() {
        start(BrokerSettings.defaults(3).with(Acknowledgement.TWO_OF_THREE).withHeartbeatSeconds(8));
        slaves().get(0).extraOffset = 50;
        world.pass(8_000);
        slave.extraOffset = 100;

        master.kill();
        world.pass(9_000);

        assertServes(slave);
    }

    @Test
    void itIsAwaitedAfterARestartOfTheNodes() {
        world.pass(3_000);
        group.brokers.forEach(ModelBroker::kill);
        world.restartNodes();
        master.state = State.RUNNING;
        lagging.state = State.RUNNING;

        assertStaysFor(10_000);
    }

    @Test
    void oneThatReachesOnlyAFollowerIsNotPassedOver() {
        slave.cutFrom.addAll(List.of(0, 1));
        world.pass(12_000);

        master.kill();
        world.pass(2_000);

        assertServes(slave);
    }

    @Test
    void anUncleanElectionWaitsForAPausedReplica() {
        world.allowUnclean();
        world.pass(20_000);
        assertThat(group.row().roles().inSync()).doesNotContain(lagging.id);
        slave.state = State.PAUSED;
        world.pass(4_000);
        master.kill();
        assertStaysFor(2_000);

        slave.state = State.RUNNING;
        world.pass(2_000);

        assertServes(slave);
    }

    @Test
    void aReplicaOutsideTheSetDelaysNothing() {
        world.pass(20_000);
        lagging.state = State.PAUSED;

        master.kill();

        assertReplacedBetween(0, 100);
    }
}
