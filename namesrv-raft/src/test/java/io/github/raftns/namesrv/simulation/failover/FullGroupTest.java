package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.wire.FailoverCall;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a group whose row has as many ids as it may have. Three replicas run, and the others have lost their disks. */
class FullGroupTest extends GroupScenario {
    private static final int IDS_MAX = 64;
    private static final long FIRST_LOST = 4;

    @BeforeEach
    void fillTheRow() {
        start(BrokerSettings.defaults(3));
        FailoverGroup row = group.row();
        for (long id = FIRST_LOST; id <= IDS_MAX; id++) {
            row = row.withAddress(id, new BrokerAddress(addressOf(id)));
        }
        store(row);
    }

    @Test
    void aReplicaThatHasLostItsDiskDisplacesAnIdAndGetsInSync() {
        long formerId = slave.id;
        slave.kill();
        slave.emptyStore(false);
        world.pass(30_000);

        slave.state = State.RUNNING;
        world.pass(30_000);

        assertThat(slave.id).isEqualTo(IDS_MAX + 1);
        assertThat(group.row().replicas()).doesNotContainKey(formerId);
        assertSlaveIsInSync();
    }

    @Test
    void aSilentReplicaInSyncAndALiveOneOutOfSyncAreNotDisplaced() {
        slave.copiesNothing = true;
        world.pass(30_000);
        group.brokers.stream().filter(broker -> broker != slave).forEach(ModelBroker::kill);
        world.pass(30_000);
        FailoverGroup.Roles roles = group.row().roles();
        assertThat(roles.inSync()).hasSize(2).doesNotContain(slave.id);

        assertThat(claimNextId().getCode()).isZero();

        assertThat(group.row().replicas()).containsKeys(1L, 2L, 3L).doesNotContainKey(FIRST_LOST);
        assertThat(group.row().roles()).isEqualTo(roles);
    }

    @Test
    void aDisplacedReplicaThatRestartsWithItsDiskKeepsItsId() {
        slave.kill();
        displaceSlave();

        slave.state = State.RUNNING;
        world.pass(30_000);

        assertThat(slave.id).isLessThan(FIRST_LOST);
        assertSlaveIsInSync();
    }

    @Test
    void aDisplacedReplicaThatWasOnlyPausedIsAddedByItsHeartbeatsAndCanBeElected() {
        slave.state = State.PAUSED;
        displaceSlave();

        slave.state = State.RUNNING;
        world.pass(30_000);
        assertSlaveIsInSync();

        group.brokers.stream().filter(broker -> broker != slave).forEach(ModelBroker::kill);
        world.pass(30_000);
        assertServes(slave);
    }

    @Test
    void aDisplacedReplicaIsAddedIfOnlyAFollowerHearsItAfterARestartOfAllNodes() {
        slave.cutFrom.addAll(List.of(0, 1, 2));
        slave.copiesNothing = true;
        displaceSlave();
        world.restartNodes();

        slave.cutFrom.remove(2);
        slave.copiesNothing = false;
        world.pass(30_000);

        assertSlaveIsInSync();
    }

    @Test
    void aDisplacedReplicaThatReturnsAsTheMasterDiesDoesNotWinTheElection() {
        slave.state = State.PAUSED;
        displaceSlave();

        master.kill();
        slave.state = State.RUNNING;
        world.pass(30_000);

        assertThat(master()).isNotIn(master, slave);
        assertServes(master());
        assertSlaveIsInSync();
    }

    @Test
    void aDisplacedReplicaReturnsAfterTheOtherIdsWereCleaned() {
        slave.kill();
        displaceSlave();
        List<Long> lost = LongStream.rangeClosed(FIRST_LOST, IDS_MAX).boxed().toList();
        assertThat(world.ask(request(Kind.CLEAN, 0).addAllIds(lost)).getCode()).isZero();

        slave.state = State.RUNNING;
        world.pass(30_000);

        assertThat(group.row().roles().inSync()).contains(slave.id);
    }

    @Test
    void nobodyCanClaimTheIdOfADisplacedReplica() {
        slave.kill();
        displaceSlave();

        assertThat(claim(slave.id).getCode()).isEqualTo(ControllerCode.BROKER_ID_INVALID);
    }

    @Test
    void aCleanedIdStaysRefusedInAGroupThatHasDisplacedNone() {
        assertThat(world.ask(request(Kind.CLEAN, 0).addIds(slave.id).setEvenIfAlive(true))
                        .getCode())
                .isZero();
        world.pass(10_000);

        assertThat(world.ask(request(Kind.REGISTER, slave.id).setAddress(slave.address))
                        .getCode())
                .isEqualTo(ControllerCode.BROKER_NEED_TO_BE_REGISTERED);
        assertThat(group.row().replicas()).doesNotContainKey(slave.id);
    }

    @Test
    void aLeaderThatHasJustStartedDisplacesNobodyUntilItKnowsWhoIsAlive() {
        world.restartNodes();
        assertThat(claimNextId().getRemark()).contains("try again");

        world.pass(5_000);
        assertThat(claimNextId().getCode()).isZero();
    }

    @Test
    void aGroupWhoseReplicasAreAllHeardRefusesAnother() {
        LongStream.rangeClosed(FIRST_LOST, IDS_MAX).forEach(this::sendHeartbeat);

        assertThat(claimNextId().getCode()).isEqualTo(ControllerCode.BROKER_ID_INVALID);
        assertThat(group.row().replicas()).hasSize(IDS_MAX);
    }

    @Test
    void aHeldGroupTakesAReplicaThatItsBackupLacksAndStaysHeld() {
        store(group.row().held("it was restored", 0));

        assertThat(world.ask(request(Kind.REGISTER, 70).setAddress(addressOf(70)))
                        .getCode())
                .isZero();

        assertThat(group.row().replicas()).hasSize(IDS_MAX).containsKey(70L);
        assertThat(group.row().isHeld()).isTrue();
        assertThat(group.row().status().reason()).isEqualTo("it was restored");
    }

    @Test
    void theHeartbeatsOfStoredIdsDoNotCountTowardsTheLimitOfUnknownOnes() {
        LongStream.rangeClosed(FIRST_LOST, 3 * IDS_MAX).forEach(this::sendHeartbeat);

        FailoverCall query = FailoverCall.newBuilder().addNames("a").build();
        assertThat(world.node(0).answer(query).toCompletableFuture().join().getHeardCount())
                .isEqualTo(2 * IDS_MAX);
    }

    /** Waits until the silent slave has left the SyncStateSet, and lets a new replica claim an id. */
    private void displaceSlave() {
        world.pass(30_000);
        assertThat(claimNextId().getCode()).isZero();
        assertThat(group.row().replicas()).hasSize(IDS_MAX).doesNotContainKey(slave.id);
    }

    private void assertSlaveIsInSync() {
        assertThat(group.row().roles().inSync()).contains(slave.id);
        assertThat(group.row().replicas()).hasSize(IDS_MAX);
        assertThat(world.violations).isEmpty();
    }

    private FailoverReply claimNextId() {
        return claim(group.row().nextId());
    }

    private FailoverReply claim(long id) {
        return world.ask(request(Kind.CLAIM_ID, id).setAddress(addressOf(id)).setCheckCode("new"));
    }

    private void sendHeartbeat(long id) {
        FailoverHeartbeat heartbeat = FailoverHeartbeat.newBuilder()
                .setBroker("a")
                .setCluster("c1")
                .setId(id)
                .setAddress(addressOf(id))
                .setTimeoutMillis(10_000)
                .build();
        world.node(0).heartbeat(heartbeat, id);
    }

    private void store(FailoverGroup row) {
        world.log.append(new ChangeFailoverGroup(row.nextRevision(), EventKind.REPLICAS_CHANGED, world.log.term()));
    }

    private static String addressOf(long id) {
        return "other-" + id + ":10911";
    }
}
