package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no broker is pointed at an address, or sent a notice there, because of a stored row alone. */
class MovingAddressesTest extends GroupScenario {
    private ModelBroker stranger;

    private void startWithAnotherGroup(int replicas) {
        start(BrokerSettings.defaults(replicas));
        stranger = world.add("b", BrokerSettings.defaults(1)).brokers.get(0);
        world.pass(20_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStartingSlaveIsElectedAndDoesNotCopyFromTheBrokerAtItsMastersAddress(boolean nodesRestart) {
        startWithAnotherGroup(2);
        world.lead(FailoverWorld.NO_LEADER);
        world.allBrokers().forEach(ModelBroker::kill);
        stranger.address = master.address;
        if (nodesRestart) {
            world.restartNodes();
        }
        world.lead(0);

        slave.state = State.RUNNING;
        stranger.state = State.RUNNING;
        world.pass(25_000);

        assertServes(slave);
        assertServes(stranger);
        assertThat(world.notified).isEmpty();
    }

    @Test
    void aStartingSlaveIsElectedOnlyOnceTheMastersTimeoutHasPassed() {
        start(BrokerSettings.defaults(2));
        group.brokers.forEach(ModelBroker::kill);
        world.restartNodes();

        slave.state = State.RUNNING;

        assertReplacedBetween(10_000, 21_000);
    }

    @Test
    void theBrokerAtTheAddressOfAHungMasterGetsNoNoticeAndDoesNotDoubleTheTimeout() {
        startWithAnotherGroup(2);
        world.allowUnclean(); // the slave truncates its log for the broker at that address
        slave.copiesNothing = true;
        master.cutFrom.addAll(List.of(0, 1, 2));
        master.kill();
        stranger.kill();
        stranger.address = master.address;
        stranger.state = State.RUNNING;

        assertReplacedBetween(8_900, 11_000);
        world.pass(5_000);
        assertThat(world.notified).containsExactly(slave.address);
        assertThat(stranger.isElectedMaster()).isTrue();
    }

    @Test
    void aDeposedMasterIsToldOfItsDeadSuccessorUntilAnotherBrokerHasThatAddress() {
        startWithAnotherGroup(2);
        master.state = State.PAUSED;
        assertReplacedBetween(0, 12_000);
        slave.kill();
        world.pass(30_000);
        assertThat(polledMaster()).isEqualTo(slave.id);

        stranger.kill();
        stranger.address = slave.address;
        stranger.state = State.RUNNING;
        world.pass(10_000);

        assertThat(polledMaster()).isZero();
    }

    @Test
    void aSlaveIsToldOfNoMasterThatIsNotHeard() {
        start(BrokerSettings.defaults(2));
        killMasterAfterItsSlaves();

        assertThat(polledMaster()).isZero();
        assertThat(world.ask(request(Kind.REGISTER, slave.id).setAddress(slave.address))
                        .getGroups(0)
                        .getMasterId())
                .isZero();
        assertThat(code(Kind.ASK_FOR_ELECTION, slave.id)).isEqualTo(ControllerCode.ELECT_MASTER_FAILED);
    }

    @Test
    void aSlaveIsNotPointedAtAnotherReplicaThatHasTakenItsMastersAddress() {
        start(BrokerSettings.defaults(3));
        slaves().forEach(ModelBroker::kill);
        world.pass(5_000);
        master.cutFrom.addAll(List.of(0, 1, 2)); // no node sees its close, so it stays in the routes
        master.kill();
        ModelBroker other = slaves().get(0);
        other.address = master.address;
        other.state = State.RUNNING;
        world.pass(10_000);

        assertThat(group.routedMaster()).contains(master.address);
        assertThat(masterToldTo(slave)).isEmpty();
    }

    @Test
    void aSlaveLearnsOfAMasterThatOnlyAnotherNodeHears() {
        start(BrokerSettings.defaults(2));
        master.cutFrom.addAll(List.of(0, 1));
        slave.cutFrom.addAll(List.of(1, 2));
        world.restartNodes();
        assertThat(masterToldTo(slave)).isEmpty();

        world.pass(10_000);

        assertThat(masterToldTo(slave)).contains(master.address);
    }

    @Test
    void aHeartbeatAtTheControllerPortDoesNotShowThatAStoredReplicationAddressStillHolds() {
        start(BrokerSettings.defaults(2));
        master.state = State.PAUSED;
        world.restartNodes();

        world.node(0)
                .heartbeat(
                        FailoverHeartbeat.newBuilder()
                                .setBroker("a")
                                .setCluster("c1")
                                .setId(master.id)
                                .setAddress(master.address)
                                .setTimeoutMillis(10_000)
                                .build(),
                        -2);

        assertThat(masterToldTo(slave)).isEmpty();
    }

    @Test
    void nobodyIsNotifiedOfAMasterThatAnOperatorChoseWhileItIsDown() {
        start(BrokerSettings.defaults(2));
        world.found(List.of(group.row().held("it was restored", 0)));
        master.kill();
        world.pass(5_000);

        assertThat(code(Kind.ADOPT, master.id)).isZero();
        world.pass(2_000);

        assertThat(world.notified).isEmpty();
    }

    private long polledMaster() {
        return world.ask(request(Kind.READ, 0)).getGroups(0).getMasterId();
    }
}
