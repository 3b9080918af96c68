package io.github.raftns.namesrv.broker.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks the code that each request of a broker or an operator gets, and what it changes. */
class RequestRulesTest {
    private static final Consumer<Facts> HEALTHY = facts -> {};
    private static final Consumer<Facts> HELD = facts -> facts.hold("restored");
    private static final Consumer<Facts> MASTER_SILENT = facts -> facts.master.age = 11_000;
    private static final Consumer<Facts> SLAVE_SILENT = facts -> facts.slave.age = 11_000;

    /** Replicas 3 to 64 are alive, and outside the SyncStateSet. */
    private static final Consumer<Facts> FULL =
            facts -> LongStream.rangeClosed(3, ReplicaIdRules.IDS_MAX).forEach(id -> facts.add(id).inSync = false);

    @Test
    void aGroupThatIsUnknownOrHeldAnswersNoPollAndNoElection() {
        assertThat(code(request(Kind.READ, 1), Facts::isNew)).isEqualTo(ControllerCode.BROKER_METADATA_NOT_EXIST);
        assertThat(code(request(Kind.ASK_FOR_ELECTION, 1), Facts::isNew))
                .isEqualTo(ControllerCode.BROKER_NEED_TO_BE_REGISTERED);
        assertThat(code(request(Kind.DESIGNATE, 1), Facts::isNew))
                .isEqualTo(ControllerCode.BROKER_NEED_TO_BE_REGISTERED);
        assertThat(decide(changeSet(1), Facts::isNew).reply().getRemark()).contains("there is no failover group");
        assertThat(code(request(Kind.READ, 1), HELD)).isEqualTo(ControllerCode.NOT_LEADER);

        assertThat(code(request(Kind.DESIGNATE, 2), HEALTHY)).isZero();
        assertThat(code(request(Kind.ASK_FOR_ELECTION, 2), Facts::hasNoRoles)).isZero();
    }

    @Test
    void aPollNamesASilentMasterOnlyWhileADeposedOneMayRun() {
        FailoverRequest.Builder poll = request(Kind.READ, 0);
        Consumer<Facts> deposed = MASTER_SILENT.andThen(facts -> facts.slave.registered = false);

        assertThat(namesMaster(poll, HEALTHY)).isTrue();
        assertThat(namesMaster(poll, deposed)).isTrue();
        assertThat(namesMaster(poll, MASTER_SILENT.andThen(facts -> facts.slave.registeredId = 0)))
                .isTrue();

        assertThat(namesMaster(poll, MASTER_SILENT)).isFalse();
        assertThat(namesMaster(poll, deposed.andThen(facts -> facts.slave.closedAgo(100))))
                .isFalse();
        assertThat(namesMaster(poll, deposed.andThen(facts -> facts.master.losesItsAddress())))
                .isFalse();
    }

    @Test
    void aClaimOfAnIdSucceedsAgainOnlyWithItsCheckCode() {
        assertThat(code(request(Kind.CLAIM_ID, 2).setCheckCode("code-2"), HEALTHY))
                .isZero();
        assertThat(decide(request(Kind.CLAIM_ID, 2), HEALTHY).reply().getRemark())
                .contains("belongs to replica-2");
    }

    @Test
    void aFreeIdBelowTheNextOneIsRefusedIfTheRowMayLackIds() {
        Consumer<Facts> gap = facts -> facts.add(5);

        assertThat(code(request(Kind.CLAIM_ID, 3), gap)).isZero();
        assertThat(code(request(Kind.CLAIM_ID, 3), gap.andThen(Facts::mayLackIds)))
                .isEqualTo(ControllerCode.BROKER_ID_INVALID);
        assertThat(next(request(Kind.CLAIM_ID, 6), gap.andThen(Facts::mayLackIds))
                        .status()
                        .adopted())
                .isTrue();
    }

    @Test
    void onlyTheNextIdFoundsAGroupAndOnlyIfNoneOfItsBrokersMayRun() {
        Consumer<Facts> fresh = Facts::isNew;

        assertThat(next(request(Kind.CLAIM_ID, 1), fresh.andThen(Facts::mayLackIds))
                        .status()
                        .adopted())
                .isFalse();
        assertThat(code(request(Kind.CLAIM_ID, 2), fresh)).isEqualTo(ControllerCode.BROKER_ID_INVALID);
        assertThat(code(request(Kind.CLAIM_ID, 1), fresh.andThen(facts -> facts.listenedMillis = 0)))
                .isEqualTo(ControllerCode.NOT_LEADER);
    }

    @Test
    void anIdOutOfRangeOrAnotherClusterIsRefused() {
        assertThat(decide(request(Kind.CLAIM_ID, 0), HEALTHY).reply().getRemark())
                .contains("expected 1 to");
        assertThat(decide(request(Kind.CLAIM_ID, 1L << 31), HEALTHY).reply().getRemark())
                .contains("expected 1 to");
        assertThat(decide(request(Kind.REGISTER, 2).setCluster("other"), HEALTHY)
                        .reply()
                        .getRemark())
                .contains("belongs to the cluster c");
    }

    @Test
    void anUnknownIdRegistersOnlyWhereTheRowMayLackIt() {
        FailoverRequest.Builder third = request(Kind.REGISTER, 3);

        assertThat(code(third, HEALTHY)).isEqualTo(ControllerCode.BROKER_NEED_TO_BE_REGISTERED);
        assertThat(next(third, HELD).replicas()).containsKey(3L);
        assertThat(next(third, Facts::mayLackIds).replicas()).containsKey(3L);
        assertThat(next(third, Facts::isNew).isHeld()).isTrue();
    }

    @Test
    void aRegistrationIsToldOnlyOfAnotherRunningMasterOfAGroupThatIsNotHeld() {
        assertThat(namesMaster(request(Kind.REGISTER, 2), HEALTHY)).isTrue();

        assertThat(namesMaster(request(Kind.REGISTER, 1), HEALTHY)).isFalse();
        assertThat(namesMaster(request(Kind.REGISTER, 2), HELD)).isFalse();
        assertThat(namesMaster(request(Kind.REGISTER, 2), MASTER_SILENT)).isFalse();
    }

    @Test
    void onlyThePresentMasterChangesTheSetAndOnlyToLiveReplicasWithItself() {
        Consumer<Facts> alone = facts -> facts.slave.inSync = false;

        assertThat(next(changeSet(1, 2), alone.andThen(MASTER_SILENT)).roles().inSync())
                .containsExactly(1L, 2L);
        assertThat(decide(changeSet(1, 2), HEALTHY).reply().getRemark()).contains("already");
        assertThat(code(changeSet(1).setId(2), HEALTHY)).isEqualTo(ControllerCode.INVALID_MASTER);
        assertThat(code(changeSet(1).setId(0), Facts::hasNoRoles)).isEqualTo(ControllerCode.INVALID_MASTER);
        assertThat(code(changeSet(1).setMasterEpoch(1), HEALTHY)).isEqualTo(ControllerCode.FENCED_MASTER_EPOCH);
        assertThat(code(changeSet(1).setSyncStateSetEpoch(1), HEALTHY))
                .isEqualTo(ControllerCode.FENCED_SYNC_STATE_SET_EPOCH);
        assertThat(code(changeSet(1, 9), HEALTHY)).isEqualTo(ControllerCode.INVALID_REPLICAS);
        assertThat(code(changeSet(1, 2), alone.andThen(SLAVE_SILENT))).isEqualTo(ControllerCode.BROKER_NOT_ALIVE);
        assertThat(decide(changeSet(2), HEALTHY).reply().getRemark()).contains("must include the master");
    }

    @Test
    void aLiveReplicaIsCleanedOnlyOnRequestAndARunningMasterOnlyWithAllOthers() {
        assertThat(next(clean(2), SLAVE_SILENT).replicas()).containsOnlyKeys(1L);
        assertThat(next(clean(2).setEvenIfAlive(true), HEALTHY).replicas()).containsOnlyKeys(1L);
        assertThat(next(clean().setEvenIfAlive(true), HEALTHY).status())
                .isEqualTo(new FailoverGroup.Status(false, false, "", Facts.NOW));

        assertThat(decide(clean(2), HEALTHY).reply().getRemark()).contains("stop them first");
        assertThat(decide(clean(1).setEvenIfAlive(true), HEALTHY).reply().getRemark())
                .contains("elect another one first");
        assertThat(decide(clean(2), SLAVE_SILENT.andThen(facts -> facts.listenedMillis = 0))
                        .reply()
                        .getRemark())
                .contains("just started");
        assertThat(decide(clean(), Facts::isNew).reply().getRemark()).contains("there is no failover group");
    }

    @Test
    void cleaningTheLastReplicaInSyncHoldsTheGroup() {
        assertThat(next(clean(1), MASTER_SILENT.andThen(facts -> facts.slave.inSync = false))
                        .isHeld())
                .isTrue();

        assertThat(next(clean(1), MASTER_SILENT).isHeld()).isFalse();
        assertThat(next(clean(1), MASTER_SILENT.andThen(Facts::hasNoRoles)).isHeld())
                .isFalse();
    }

    @Test
    void aNewIdInAFullRowDisplacesOnlyASilentReplicaOutsideTheSet() {
        FailoverRequest.Builder claim = request(Kind.CLAIM_ID, 65);
        Consumer<Facts> displaceable = FULL.andThen(SLAVE_SILENT).andThen(facts -> facts.slave.inSync = false);

        assertThat(next(claim, displaceable).replicas()).containsKey(65L).doesNotContainKey(2L);
        assertThat(decide(claim, FULL.andThen(SLAVE_SILENT)).reply().getRemark())
                .contains("stop a replica first");
        assertThat(decide(claim, displaceable.andThen(facts -> facts.listenedMillis = 0))
                        .reply()
                        .getRemark())
                .contains("just started");
        assertThat(decide(request(Kind.REGISTER, 65), FULL.andThen(HELD))
                        .reply()
                        .getRemark())
                .contains("has 64 ids");
    }

    @Test
    void aLiveReplicaIsAddedByItsHeartbeatsOnlyToARowThatMayLackIds() {
        Consumer<Facts> outside = facts -> facts.slave.stored = false;
        Consumer<Facts> lacking = outside.andThen(Facts::mayLackIds);

        assertThat(ReplicaIdRules.addHeard(Facts.after(lacking))
                        .orElseThrow()
                        .next()
                        .replicas())
                .containsKey(2L);
        assertThat(ReplicaIdRules.addHeard(Facts.after(outside))).isEmpty();
        assertThat(ReplicaIdRules.addHeard(Facts.after(lacking.andThen(SLAVE_SILENT))))
                .isEmpty();
        assertThat(ReplicaIdRules.addHeard(Facts.after(lacking.andThen(facts -> facts.master.stored = false))))
                .isEmpty();
    }

    private static FailoverRequest.Builder request(Kind kind, long id) {
        return FailoverRequest.newBuilder()
                .setKind(kind)
                .setId(id)
                .setCluster(Facts.CLUSTER.value())
                .setAddress("replica-" + id + ":10911");
    }

    private static FailoverRequest.Builder changeSet(long... ids) {
        return request(Kind.CHANGE_SET, 1)
                .setMasterEpoch(Facts.EPOCH)
                .setSyncStateSetEpoch(Facts.SET_EPOCH)
                .addAllIds(LongStream.of(ids).boxed().toList());
    }

    private static FailoverRequest.Builder clean(long... ids) {
        return request(Kind.CLEAN, 0).addAllIds(LongStream.of(ids).boxed().toList());
    }

    private static RequestResult decide(FailoverRequest.Builder request, Consumer<Facts> change) {
        return RequestRules.decide(Facts.after(change), request.build());
    }

    private static int code(FailoverRequest.Builder request, Consumer<Facts> change) {
        return decide(request, change).reply().getCode();
    }

    private static FailoverGroup next(FailoverRequest.Builder request, Consumer<Facts> change) {
        return decide(request, change).change().orElseThrow().next();
    }

    private static boolean namesMaster(FailoverRequest.Builder request, Consumer<Facts> change) {
        return decide(request, change).reply().getGroups(0).getMasterId() != FailoverGroup.NO_MASTER;
    }
}
