package io.github.raftns.namesrv.simulation.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a lagging replica which starts while its group has no master does not become the source of the slave in sync. */
class ReplicaWithoutRoleTest extends GroupScenario {
    private ModelBroker lagging;

    @Test
    void itDoesNotLearnTheAddressOfASlaveThatAwaitsItsElection() {
        startWithLaggingReplica(BrokerSettings.defaults(3).actingAsMaster());
        world.dialsAreDropped = true;

        master.kill();
        world.restartNodes();
        lagging.state = State.RUNNING;
        world.pass(60_000);

        assertServes(slave);
        assertThat(group.row().roles().inSync()).contains(lagging.id);
    }

    @Test
    void itDoesNotLearnTheAddressOfAWinnerThatStillRunsAsASlave() {
        startWithLaggingReplica(BrokerSettings.defaults(3).actingAsMaster());
        slave.state = State.PAUSED;
        master.kill();
        world.pass(500);

        assertThat(group.routedMaster()).contains(slave.address);
        assertThat(memberGroupFor(lagging)).isEmpty();
    }

    @Test
    void aNodeWithoutTheHeartbeatsOfTheGroupAsksTheOthers() {
        startWithLaggingReplica(BrokerSettings.defaults(3).actingAsMaster());
        List.of(master, slave).forEach(broker -> broker.cutFrom.add(0));
        world.restartNodes();
        world.lead(FailoverWorld.NO_LEADER);
        world.pass(70_000);
        assertThat(memberGroupFor(lagging)).startsWith(master.address);

        master.kill();
        world.pass(4_000);

        assertThat(memberGroupFor(lagging)).isEmpty();
    }

    @Test
    void aRunningMasterIsNamedAndARunningSlaveSeesItsGroupWithoutOne() {
        startWithLaggingReplica(BrokerSettings.defaults(3).actingAsMaster());
        assertThat(memberGroupFor(lagging)).startsWith(master.address);

        world.lead(FailoverWorld.NO_LEADER);
        master.kill();

        assertThat(memberGroupFor(lagging)).isEmpty();
        assertThat(memberGroupFor(slave)).contains(slave.address);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itIsNotRoutedAsTheMasterOfAHeldGroup(boolean skipsPreOnline) {
        BrokerSettings settings = BrokerSettings.defaults(3).actingAsMaster();
        startWithLaggingReplica(skipsPreOnline ? settings.skippingPreOnline() : settings);
        loseTheDisksOfTheNodesAndThenTheMaster();

        lagging.state = State.RUNNING;
        world.pass(60_000);

        assertThat(group.routedMaster()).isEmpty();
        assertSlaveCanBeAdopted();
    }

    @Test
    void aSlaveOfAHeldGroupIsNotPointedAtOneThatHasRegisteredBeforeItAskedForARole() {
        startWithLaggingReplica(BrokerSettings.defaults(3).skippingPreOnline());
        loseTheDisksOfTheNodesAndThenTheMaster();

        register(0, lagging.address, 1);
        lagging.state = State.RUNNING;
        world.pass(30_000);

        assertThat(group.routedMaster()).contains(lagging.address);
        assertSlaveCanBeAdopted();
    }

    private void startWithLaggingReplica(BrokerSettings settings) {
        start(settings);
        lagging = slaves().get(0);
        lagging.kill();
        world.pass(50_000);
        assertThat(group.row().roles().inSync()).containsOnly(master.id, slave.id);
    }

    private void loseTheDisksOfTheNodesAndThenTheMaster() {
        world.found(List.of());
        world.pass(11_000);
        assertThat(group.routedMaster()).contains(master.address);
        assertThat(memberGroupFor(slave)).startsWith(master.address);
        master.kill();
    }

    private void assertSlaveCanBeAdopted() {
        assertThat(code(Kind.ADOPT, slave.id)).isZero();
        world.pass(20_000);
        assertServes(slave);
    }

    private List<String> memberGroupFor(ModelBroker broker) {
        var members = broker.client.memberGroup().toCompletableFuture();
        world.pass(100);
        return members.getNow(null).values().stream().map(BrokerAddress::value).toList();
    }
}
