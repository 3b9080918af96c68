package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.view.TouchedTopics;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when an election gives way to registrations, which holds end by themselves, and what a stale node answers. */
class RoutesAndHoldsTest extends GroupScenario {
    @BeforeEach
    void startPair() {
        start(BrokerSettings.defaults(2));
    }

    @Test
    void aPairThatReturnsToFixedRolesIsRoutedAsItRegistersUntilItUsesTheControllerAgain() {
        master.kill();
        world.pass(5_000);
        slave.kill();

        register(1, slave.address, 2);
        register(0, master.address, 1);
        world.pass(500);
        assertThat(group.routedMaster()).contains(master.address);
        assertThat(group.row().isHeld()).isFalse();

        slave.state = State.RUNNING;
        world.pass(6_000);
        assertServes(slave);
        assertThat(group.row().routedMaster()).isPresent();
    }

    @Test
    void aRegistrationWithALaterEpochIsRoutedAndWatchersAreTold() {
        world.lead(FailoverWorld.NO_LEADER);
        group.brokers.forEach(broker -> broker.state = State.PAUSED);
        world.log.append(new RegisterBroker(claimOfSlave(1), null, true, 0));
        assertThat(group.routedMaster()).isEmpty();
        Set<TopicName> touched = new HashSet<>();
        world.log.follow((before, changes, after) -> touched.addAll(TouchedTopics.between(before, changes, after)));

        world.log.append(new RegisterBroker(claimOfSlave(2), null, true, 0));

        assertThat(group.routedMaster()).contains(slave.address);
        assertThat(touched).containsOnly(new TopicName("a"), ModelGroup.TOPIC);
    }

    @Test
    void aGroupThatTheFormerReleaseHeldAtItsOwnElectionGetsItsMaster() {
        master.kill();
        world.pass(1_000);
        store(group.row().held(master.address + " runs as its master without a controller", 0));
        master.state = State.RUNNING;

        world.pass(20_000);

        assertServes(slave);
        assertThat(group.row().status().held()).isFalse();
        assertThat(group.row().roles().inSync()).hasSize(2);
    }

    @Test
    void aMasterThatObeyedANoticeForAnotherGroupIsElectedAgainOnceAllReplicasAreHeard() {
        slave.state = State.PAUSED;
        master.notified(Map.of("masterBrokerId", "9", "masterEpoch", "7", "syncStateSetEpoch", "7"));
        store(group.row().held("a broker has the epoch 7 from another controller", 0));
        slave.closeConnections();
        world.pass(30_000);
        assertThat(group.row().isHeld()).isTrue();

        slave.state = State.RUNNING;
        world.pass(10_000);

        assertServes(master);
    }

    @Test
    void aSlaveWithTheStateVersionOfAnotherGroupHoldsNothing() {
        slave.state = State.PAUSED;
        register(slave.id, slave.address, 7);

        world.pass(5_000);

        assertThat(group.row().isHeld()).isFalse();
        assertServes(master);
    }

    @Test
    void aFollowerThatMayBeStaleNamesNoControllerAndAnswersNoPollItself() {
        assertThat(world.node(1).isAvailable()).isTrue();
        world.ageFollowers(5_000);
        assertThat(world.node(1).isAvailable()).isFalse();
        assertThat(code(Kind.READ, 0)).isZero();

        world.lead(FailoverWorld.NO_LEADER);

        assertThat(world.ask(request(Kind.READ, 0)).getCode()).isEqualTo(ControllerCode.NOT_LEADER);
    }

    private Registration claimOfSlave(long stateVersion) {
        return Brokers.broker("a")
                .at(slave.address)
                .versioned(new DataVersion(stateVersion, 1, 1))
                .with("orders")
                .registration();
    }

    private void store(FailoverGroup row) {
        world.log.append(new ChangeFailoverGroup(row.nextRevision(), EventKind.GROUP_HELD, world.log.term()));
    }
}
