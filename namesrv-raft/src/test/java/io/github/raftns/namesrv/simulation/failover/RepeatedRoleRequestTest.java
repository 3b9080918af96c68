package io.github.raftns.namesrv.simulation.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a pair that restarts while each commit takes longer than a broker waits for its reply. */
class RepeatedRoleRequestTest extends GroupScenario {
    @BeforeEach
    void restartPairOnSlowDisks() {
        start(BrokerSettings.defaults(2));
        killMasterAfterItsSlaves();
        world.commitMillis = 3_000;
        group.brokers.forEach(broker -> broker.state = State.RUNNING);
        for (int step = 0; step < 200 && epoch() == 1; step++) {
            world.pass(100);
        }
        assertThat(epoch()).isEqualTo(2);
        assertThat(master.isElectedMaster()).isFalse();
    }

    @Test
    void theWinnerGetsItsElectionInTheNextReply() {
        world.pass(6_000);

        assertServes(master);
        assertThat(epoch()).isEqualTo(2);
    }

    @Test
    void untilThenTheGroupLacksAMaster() {
        assertThat(world.node(0).groups().get(0).getLacksMaster()).isTrue();
    }

    @Test
    void aProcessThatStartsAfterTheElectionGetsAnotherEpoch() {
        master.kill();
        master.state = State.RUNNING;
        world.pass(20_000);

        assertServes(master);
        assertThat(epoch()).isEqualTo(3);
    }

    /** The broker has registered with the former leader, and does not do so again. */
    @Test
    void aNewLeaderDecidesAnewAndRepeatsItsOwnElection() {
        world.lead(1);
        world.pass(20_000);

        assertServes(master);
        assertThat(epoch()).isEqualTo(3);
    }

    private int epoch() {
        return group.row().roles().masterEpoch();
    }
}
