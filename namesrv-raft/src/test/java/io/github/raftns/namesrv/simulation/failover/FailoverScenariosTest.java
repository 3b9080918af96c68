package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FailoverGroup.Roles;
import io.github.raftns.namesrv.state.view.TouchedTopics;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests single rules of broker failover, and the known bugs of stock's controller, on three brokers that are in sync. */
class FailoverScenariosTest extends GroupScenario {
    @BeforeEach
    void startThree() {
        start(BrokerSettings.defaults(3));
    }

    @Test
    void aKilledMasterOfAPairIsReplacedInTheRoutesAtOnceEvenWhileAMemberHangs() {
        start(BrokerSettings.defaults(2));
        Set<TopicName> touched = new HashSet<>();
        world.hangLeader();
        world.log.follow((before, changes, after) -> touched.addAll(TouchedTopics.between(before, changes, after)));

        master.kill();
        world.pass(50);

        assertThat(master()).isNotSameAs(master);
        assertThat(touched).containsOnly(new TopicName("a"), ModelGroup.TOPIC);
        assertThat(world.log
                        .views()
                        .view()
                        .describeRoute(new TopicName("orders"), null)
                        .groups()
                        .get(0)
                        .addresses())
                .hasSize(1)
                .containsEntry(BrokerId.MASTER, new BrokerAddress(master().address))
                .doesNotContainValue(new BrokerAddress(master.address));
    }

    @Test
    void aHungMasterIsReplacedAfterItsTimeoutAlsoByANewLeader() {
        master.state = State.PAUSED;
        world.pass(3_000);
        world.hangLeader();

        assertReplacedBetween(5_900, 9_000);
    }

    @Test
    void aMasterThatAnswersProbesGetsTwoTimeoutsAndIsToldFirst() {
        group.isIdle = true;
        master.cutFrom.addAll(List.of(0, 1, 2));

        assertReplacedBetween(18_900, 22_000);
        assertThat(world.notified).hasSize(3).startsWith(master.address);
    }

    @Test
    void aFirewallThatDropsOldProbeConnectionsDoesNotHastenAnElection() {
        group.isIdle = true;
        world.keptConnectionsAreSilent = true;
        master.cutFrom.addAll(List.of(0, 1, 2));

        assertReplacedBetween(18_900, 22_000);
    }

    @Test
    void neitherAnAnswerToAProbeNorANameServerRequestIsAControllerHeartbeat() {
        group.isIdle = true;
        BrokerSender sender = new BrokerSender(group.name, new BrokerAddress(master.address));
        master.cutFrom.addAll(List.of(0, 1, 2));
        world.time.every(
                Duration.ofMillis(500),
                () -> world.reachableFrom(slave)
                        .forEach(node -> node.core.addresses().contacts().requested(sender, 1, false)));
        int probes = master.probesAnswered;

        world.pass(8_000);
        assertThat(master.probesAnswered).as("the probes of liveness").isGreaterThan(probes);
        world.pass(3_000);
        assertThat(world.node(0).groups().get(0).getLacksMaster()).isTrue();
        assertReplacedBetween(7_900, 11_000);
    }

    @Test
    void noTimerOfFailoverRunsUntilThereIsAGroup() {
        FailoverWorld empty = new FailoverWorld(new Random(1));
        TestNode node = empty.unlessHung(Nodes.N1).orElseThrow();

        assertThat(node.periodicTasksSincePortsOpened()).isZero();

        empty.log.append(new ChangeFailoverGroup(
                new FailoverGroup(
                        group.name,
                        group.row().cluster(),
                        1,
                        group.row().nextId(),
                        group.row().replicas(),
                        group.row().roles(),
                        group.row().status()),
                EventKind.GROUP_HELD,
                empty.log.term()));
        assertThat(node.periodicTasksSincePortsOpened()).isPositive();
    }

    @Test
    void aMasterThatReachesOnlyAFollowerStays() {
        master.cutFrom.addAll(List.of(0, 1));
        assertStaysFor(60_000);
    }

    @Test
    void aMasterThatClosesItsConnectionsStays() {
        master.closeConnections();
        assertStaysFor(30_000);
    }

    @Test
    void aRefusalProvesNothingWhereTheAddressHasNeverAnswered() {
        master.behindFirewall = true;
        world.found(List.of(group.row()));
        world.pass(10_000);

        master.closeConnections();

        assertStaysFor(30_000);
    }

    @Test
    void aSlaveThatIsTheFirstToReachTheNodesAgainIsNotElected() {
        group.brokers.forEach(broker -> broker.cutFrom.addAll(List.of(0, 1, 2)));
        world.pass(60_000);

        slave.cutFrom.clear();

        assertStaysFor(8_000);
    }

    @Test
    void aReplicaThatIsGibibytesAheadWins() {
        slave.extraOffset = 3L << 30;
        world.pass(2_000);
        master.kill();
        world.pass(1_500);
        assertThat(master()).isSameAs(slave);
    }

    @Test
    void anElectionThatFailedIsRepeated() {
        world.losesNextChange = true;
        master.kill();
        assertReplacedBetween(0, 2_000);
    }

    @Test
    void aReplicaThatIsNotInSyncIsElectedOnlyIfTheOperatorAllowsIt() {
        killMasterAfterItsSlaves();
        slave.state = State.RUNNING;

        assertStaysFor(60_000);
        assertThat(code(Kind.DESIGNATE, slave.id)).isEqualTo(ControllerCode.ELECT_MASTER_FAILED);
        world.allowUnclean();
        assertReplacedBetween(0, 6_000);
        assertThat(group.row().status().reason())
                .endsWith("it was not in sync; it lacked confirmed messages, which may be lost");
    }

    @Test
    void nobodyIsToldToWaitUntilASlaveHasCaughtUpWithADeadMaster() {
        killMasterAfterItsSlaves();
        slave.state = State.RUNNING;
        world.pass(30_000);

        assertThat(world.ask(request(Kind.DESIGNATE, slave.id)).getRemark())
                .contains("start replica " + master.id)
                .doesNotContain("wait");
        assertThat(world.ask(request(Kind.ADOPT, slave.id)).getRemark()).contains("not held", "cleanBrokerMetadata");
    }

    @Test
    void aRestartedMasterThatWinsAgainGetsANewEpoch() {
        group.brokers.forEach(ModelBroker::kill);

        master.state = State.RUNNING;
        world.pass(20_000);

        assertThat(master()).isSameAs(master);
        assertThat(group.masterEpochs).containsOnly(1, 2);
    }

    @Test
    void theRunningMasterIsNotElectedAgain() {
        assertThat(code(Kind.DESIGNATE, master.id)).isEqualTo(ControllerCode.MASTER_STILL_EXIST);
        assertStaysFor(1_000);
    }

    @Test
    void aListingShowsExactlyTheLiveReplicasAsAlive() {
        slave.state = State.PAUSED;
        world.pass(11_000);

        assertThat(world.ask(request(Kind.LIST_ALL, 0)).getGroups(0).getReplicasList())
                .hasSize(3)
                .allMatch(replica -> replica.getAlive() == (replica.getId() != slave.id));
    }

    @Test
    void cleaningOneLiveIdLeavesTheOthers() {
        assertThat(world.ask(request(Kind.CLEAN, 0).addIds(slave.id)).getCode())
                .isEqualTo(ControllerCode.INVALID_CLEAN_BROKER_METADATA);

        world.ask(request(Kind.CLEAN, 0).addIds(slave.id).setEvenIfAlive(true));

        assertThat(group.row().replicas()).hasSize(2).doesNotContainKey(slave.id);
    }

    @Test
    void cleaningTheLastIdInSyncKeepsTheEpochsAndHoldsTheGroupUntilAMasterIsNamed() {
        killMasterAfterItsSlaves();

        world.ask(request(Kind.CLEAN, 0).addIds(master.id));
        slave.state = State.RUNNING;
        world.pass(30_000);

        assertThat(group.row().isHeld()).isTrue();
        assertThat(group.row().roles().masterEpoch()).isOne();
        assertThat(code(Kind.ADOPT, 0)).isEqualTo(ControllerCode.ELECT_MASTER_FAILED);
        assertThat(code(Kind.ADOPT, slave.id)).isZero();
        world.pass(10_000);
        assertThat(group.lastMaster).isEqualTo(slave.id);
    }

    @Test
    void anIdThatNobodyClaimedIsNotElectedAndTheNextIdIsAboveAllClaims() {
        for (long id : List.of(1L, 3L)) {
            world.ask(request(Kind.CLAIM_ID, id)
                    .setBroker("b")
                    .setAddress("b:" + id)
                    .setCheckCode("x"));
        }

        assertThat(world.ask(request(Kind.ASK_FOR_ELECTION, 2).setBroker("b")).getCode())
                .isEqualTo(ControllerCode.ELECT_MASTER_FAILED);
        assertThat(world.ask(request(Kind.NEXT_ID, 0).setBroker("b"))
                        .getGroups(0)
                        .getNextId())
                .isEqualTo(4);
    }

    @Test
    void aRestoredGroupIsAdoptedFromItsBrokersOnlyOnceAllAreHeard() {
        FailoverGroup backup = group.row().held("it was restored", 0);
        assertThat(code(Kind.DESIGNATE, slave.id)).isZero();
        world.pass(10_000);
        master.state = State.PAUSED;

        world.found(List.of(backup));
        world.pass(60_000);
        assertThat(code(Kind.READ, 0)).isEqualTo(ControllerCode.NOT_LEADER);

        master.state = State.RUNNING;
        world.pass(20_000);
        assertThat(master()).isSameAs(slave);
        assertThat(group.row().roles().masterEpoch()).isEqualTo(2);
        assertThat(group.row().roles().inSync()).hasSize(3);
    }

    @Test
    void afterANewFoundingAnEmptyBrokerFoundsNoGroupAndTheOperatorAdopts() {
        world.found(List.of());
        group.brokers.add(new ModelBroker(world, group, "empty:10911"));

        world.pass(60_000);
        assertThat(group.row().isHeld()).isTrue();
        assertThat(code(Kind.ADOPT, 0)).isZero();

        assertStaysFor(20_000);
        assertThat(group.row().roles().inSync()).hasSize(4);
    }

    @Test
    void anEpochOfAnotherControllerHoldsTheGroup() {
        slave.state = State.PAUSED;
        register(0, slave.address, 7);

        world.pass(1_000);

        assertThat(world.ask(request(Kind.READ, 0)).getRemark())
                .contains("is held", "epoch 7 from another controller", "its messages would be lost");
    }

    @Test
    void theStateMachineRefusesWhatWouldBreakSafety() {
        FailoverGroup next = group.row().nextRevision();
        Term term = world.log.term();
        List<ChangeFailoverGroup> commands = new ArrayList<>(
                List.of(new ChangeFailoverGroup(next, EventKind.GROUP_HELD, new Term(term.number() - 1))));
        Stream.of(
                        group.row(),
                        next.with(Roles.alone(slave.id, 1, 99)),
                        next.with(Roles.alone(master.id, 0, 99)),
                        next.with(Roles.alone(master.id, 2, 0)))
                .forEach(row -> commands.add(new ChangeFailoverGroup(row, EventKind.MASTER_ELECTED, term)));

        assertThat(commands).allMatch(command -> world.log.append(command) instanceof Outcome.Refused);
    }

    @Test
    void aHeartbeatWithTheMastersIdFromElsewhereChangesNothing() {
        world.time.every(
                Duration.ofMillis(50),
                () -> world.node(0)
                        .heartbeat(
                                FailoverHeartbeat.newBuilder()
                                        .setBroker("a")
                                        .setCluster("c1")
                                        .setId(master.id)
                                        .setAddress("other:1")
                                        .build(),
                                -2));

        assertStaysFor(30_000);
    }

    @Test
    void aLateRequestOfTheRunningMasterStartsNoElection() {
        assertThat(code(Kind.ASK_FOR_ELECTION, master.id)).isEqualTo(ControllerCode.ELECT_MASTER_FAILED);
        assertStaysFor(1_000);
    }

    @Test
    void aRestartedMasterWaitsForASlaveThatMayHaveMoreMessages() {
        group.brokers.forEach(each -> each.state = State.PAUSED);
        master.kill();
        master.state = State.RUNNING;

        assertStaysFor(8_900);
        world.pass(8_000);
        assertThat(group.masterEpochs).containsOnly(1, 2);
        assertThat(master()).isSameAs(master);
    }

    @Test
    void anEmptyBrokerAtTheAddressOfTheMasterIsNotRoutedAsIt() {
        world.log.append(
                new RegisterBroker(Brokers.broker("a", 4).at(master.address).registration(), null, true, 0));

        assertThat(world.log.views().view().group(FailoverWorld.NAME).lacksMaster())
                .isTrue();
    }

    @Test
    void theRunningMasterIsNotCleaned() {
        FailoverGroup before = group.row();

        assertThat(world.ask(request(Kind.CLEAN, 0).addIds(master.id).setEvenIfAlive(true))
                        .getCode())
                .isEqualTo(ControllerCode.INVALID_CLEAN_BROKER_METADATA);

        assertStaysFor(1_000);
        assertThat(group.row()).isEqualTo(before);
    }
}
