package io.github.raftns.namesrv.simulation.failover;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which replica wins while the master is idle, so that all logs are equal. */
class SuccessorInServiceTest extends GroupScenario {
    @ParameterizedTest
    @ValueSource(ints = {1_100, 6_500})
    void aMasterThatShutsDownDoesNotHandOverToAHungSlave(int hungMillis) {
        startIdle(2);
        slave.state = State.PAUSED;
        world.pass(hungMillis);

        master.beginShutdown();
        assertStaysFor(5_000);
        master.kill();
        master.state = State.RUNNING;
        world.pass(15_000);

        assertServes(master);
    }

    @Test
    void itHandsOverToTheOtherSlaveWithoutWaiting() {
        startIdle(3);
        slaves().get(0).state = State.PAUSED;
        world.pass(4_000);

        master.beginShutdown();
        world.pass(2_500);

        assertServes(slave);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlaveThatShutsDownLosesATie(boolean masterIsKilled) {
        startIdle(3);
        slaves().get(0).beginShutdown();

        if (masterIsKilled) {
            master.kill();
        } else {
            master.beginShutdown();
        }
        world.pass(2_500);

        assertServes(slave);
    }

    private void startIdle(int replicas) {
        start(BrokerSettings.defaults(replicas));
        group.isIdle = true;
        world.pass(3_000);
    }
}
