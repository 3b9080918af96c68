package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.BrokerSettings.StateVersion;
import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests failover of brokers whose settings are not the defaults. */
class BrokerSettingsTest extends GroupScenario {
    private static final BrokerSettings PAIR = BrokerSettings.defaults(2);

    @ParameterizedTest
    @ValueSource(ints = {4, 9})
    void aHungMasterIsReplacedHoweverRareItsHeartbeatsAre(int seconds) {
        start(PAIR.withHeartbeatSeconds(seconds));
        assertStaysFor(60_000);

        master.state = State.PAUSED;

        assertReplacedBetween(0, 10_500 + seconds * 1_000L);
    }

    @ParameterizedTest
    @EnumSource
    void aPairFailsOverTwiceWhateverItsStateVersion(StateVersion version) {
        start(PAIR.with(version));
        master.kill();
        world.pass(5_000);
        master.state = State.RUNNING;
        world.pass(30_000);

        slave.kill();
        world.pass(1_000);

        assertServes(master);
    }

    @ParameterizedTest
    @EnumSource
    void aRestoredPairIsAdoptedWhateverItsStateVersion(StateVersion version) {
        start(PAIR.with(version));
        FailoverGroup backup = group.row().held("it was restored", 0);
        assertThat(code(Kind.DESIGNATE, slave.id)).isZero();
        world.pass(20_000);

        world.found(List.of(backup));
        world.pass(15_000);

        assertThat(group.row().isHeld()).isFalse();
        assertServes(slave);
    }

    @Test
    void aMasterThatSendsHeartbeatsWithoutARoleGetsOneAfterARestart() {
        start(PAIR.skippingPreOnline());
        killMasterAfterItsSlaves();
        world.lead(FailoverWorld.NO_LEADER);
        master.state = State.RUNNING;
        world.pass(20_000);

        world.lead(0);
        world.pass(6_000);

        assertServes(master);
    }

    @Test
    void noSlaveIsPointedAtAReplicaThatRegistersAsTheMasterWithoutARole() {
        start(BrokerSettings.defaults(3).skippingPreOnline());
        ModelBroker behind = slaves().get(0);
        behind.kill();
        world.pass(10_000);
        slave.state = State.PAUSED;
        world.pass(11_000);
        master.kill();
        register(0, behind.address, 1); // before it has found the controller
        behind.state = State.RUNNING;
        world.pass(20_000);
        assertThat(group.routedMaster()).contains(behind.address);

        var inMemberGroup = slave.masterInMemberGroup();
        assertThat(masterToldTo(slave)).isEmpty();
        world.pass(500);
        assertThat(inMemberGroup).isCompletedWithValue(Optional.empty());
        slave.state = State.RUNNING;
        world.pass(30_000);
        assertServes(slave);
    }

    @Test
    void aSlaveIsPointedAtAReplicaThatHasBecomeTheMasterByFixedRoles() {
        start(PAIR);
        slave.kill();
        master.kill();
        world.pass(3_000);

        register(0, slave.address, 1);
        world.pass(500);

        assertThat(masterToldTo(master)).contains(slave.address);
        assertThat(master.masterInMemberGroup()).isCompletedWithValue(Optional.of(slave.address));
    }

    @Test
    void aSlaveInControllerModeIsPointedAtNoMasterThatTheControllerHasNotHeard() {
        start(PAIR);
        slave.copiesNothing = true; // so that it leaves the SyncStateSet, and nothing is elected
        world.pass(20_000);
        master.kill();

        register(0, "a-3:10911", 1);
        world.pass(500);

        assertThat(group.routedMaster()).contains("a-3:10911");
        assertThat(masterToldTo(slave)).isEmpty();
    }

    @Test
    void aStatusShowsWhoIsStartingAndHowFarASlaveLags() {
        start(PAIR);
        slave.copiesNothing = true;
        world.pass(6_000);
        assertThat(described(slave).getLagBytes()).isBetween(4L, 7L);

        killMasterAfterItsSlaves();
        slave.state = State.RUNNING;
        world.pass(6_000);

        assertThat(described(slave).getStarting()).isTrue();
        assertThat(described(slave).hasLagBytes()).isFalse();
        assertThat(world.node(0).groups().get(0).getLacksMaster()).isTrue();
    }

    private FailoverStatus.Replica described(ModelBroker broker) {
        return world.ask(request(Kind.LIST_ALL, 0)).getGroups(0).getReplicas((int) broker.id - 1);
    }
}
