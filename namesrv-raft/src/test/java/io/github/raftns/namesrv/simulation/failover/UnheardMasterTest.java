package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the election when the nodes lose a master that its slave and its producers still reach. */
class UnheardMasterTest extends GroupScenario {
    private static final List<Integer> ALL_NODES = List.of(0, 1, 2);

    @BeforeEach
    void startPair() {
        start(BrokerSettings.defaults(2).with(Acknowledgement.MASTER_ALONE));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void itStaysUntilItsProducersHaveLeftAndNothingIsLost(boolean closes, boolean dialsAreDropped) {
        world.dialsAreDropped = dialsAreDropped;
        if (closes) {
            master.closeConnections();
        }
        master.cutFrom.addAll(ALL_NODES);
        assertStaysFor(30_000);

        group.isIdle = true;

        assertReplacedBetween(7_900, 11_500);
        world.pass(6_000);
        assertServes(slave);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itStaysAlthoughRestartedNodesHaveNeverHeardIt(boolean portRefuses) {
        master.cutFrom.addAll(ALL_NODES);
        master.behindFirewall = portRefuses;
        world.restartNodes();

        assertStaysFor(40_000);
    }

    @Test
    void itStaysIfItsPortBeginsToRefuseDuringTheCut() {
        master.cutFrom.addAll(ALL_NODES);
        world.pass(5_000);
        master.behindFirewall = true;
        master.cutFrom.clear(); // so that its closes arrive
        master.closeConnections();
        master.cutFrom.addAll(ALL_NODES);
        assertStaysFor(30_000);

        master.kill();

        assertReplacedBetween(0, 2_500);
    }

    @Test
    void theLeaderLearnsOfTheGrowthFromTheOnlyNodeThatHearsTheSlave() {
        slave.cutFrom.addAll(List.of(0, 1));
        world.pass(30_000);
        master.cutFrom.addAll(ALL_NODES);

        assertStaysFor(40_000);
    }

    /** A modelled master takes messages whatever the routes say, as a real one takes its timed messages. */
    @Test
    void aLogThatGoesOnGrowingHoldsTheElectionBackOnlyUntilProducersMustHaveLeft() {
        world.dialsAreDropped = true;
        master.cutFrom.addAll(ALL_NODES);
        assertStaysFor(100_000);
        for (int second = 0; isMasterRegistered(); second++) {
            assertThat(second).as("the seconds until its lease ends").isLessThan(200);
            assertStaysFor(1_000);
        }

        assertReplacedBetween(40_000, 48_000);
    }

    @Test
    void itStaysWithLongIntervalsBetweenHeartbeats() {
        start(BrokerSettings.defaults(2).withHeartbeatSeconds(8));
        world.dialsAreDropped = true;
        master.cutFrom.addAll(ALL_NODES);

        assertStaysFor(60_000);
    }

    @Test
    void aQuietSecondBeforeItsCloseDoesNotCountAsItsEnd() {
        group.isIdle = true;
        world.pass(3_000);
        world.dialsAreDropped = true;
        master.closeConnections();
        master.cutFrom.addAll(ALL_NODES);
        group.isIdle = false;

        assertStaysFor(30_000);
    }

    @Test
    void theStatusSaysWhyItStays() {
        master.cutFrom.addAll(ALL_NODES);
        world.pass(30_000);

        assertThat(new GroupHealth(world.ask(request(Kind.LIST_ALL, 0)).getGroups(0), Map.of())
                        .finding()
                        .orElseThrow()
                        .line())
                .contains("do not hear " + master.address, "still sends messages to a slave");
    }

    @Test
    void aHungMasterIsReplacedWithinASecondOfItsTimeout() {
        master.state = State.PAUSED;

        assertReplacedBetween(8_900, 11_000);
    }

    @ParameterizedTest
    @CsvSource({"false, 250", "true, 2700"})
    void aKilledMasterIsAwaitedOnlyIfItsAddressIsSilent(boolean dialsAreDropped, long latestMillis) {
        world.dialsAreDropped = dialsAreDropped;
        master.kill();

        assertReplacedBetween(0, latestMillis);
    }

    private boolean isMasterRegistered() {
        GroupView registered = world.view().group(group.name);
        return registered.replicaByAddress(new BrokerAddress(master.address)) != null;
    }
}
