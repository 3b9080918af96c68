package io.github.raftns.namesrv.broker.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks from which brokers a held group takes its roles. */
class AdoptionRulesTest {
    private static final Consumer<Facts> HELD = facts -> facts.hold("restored");
    private static final Consumer<Facts> SWAPPED = HELD.andThen(facts -> {
        facts.master.registeredId = 1;
        facts.slave.registeredId = 0;
    });

    @Test
    void aNameWithoutAGroupMayHaveAMasterIfABrokerIsAliveOrHasRegisteredAnEpoch() {
        Consumer<Facts> registered = facts -> facts.master.registered = true;

        assertThat(mayRun(facts -> {})).isFalse();
        assertThat(mayRun(facts -> facts.listenedMillis = 1_000)).isTrue();
        assertThat(mayRun(facts -> facts.master.heard = true)).isTrue();
        assertThat(mayRun(registered)).isTrue();
        assertThat(mayRun(registered.andThen(facts -> facts.master.asksForARole())))
                .isFalse();
        assertThat(mayRun(registered.andThen(facts -> facts.master.shows(0)))).isFalse();
    }

    @Test
    void aGroupIsAdoptedByItselfOnlyIfAllBrokersRunInTheNewestEpoch() {
        assertThat(adopted(HELD)).contains(1L);

        assertThat(adopted(HELD.andThen(facts -> facts.slave.age = 11_000))).isEmpty();
        assertThat(adopted(HELD.andThen(facts -> facts.slave.shows(Facts.EPOCH - 1))))
                .isEmpty();
        assertThat(adopted(HELD.andThen(facts -> facts.slave.registered = false)))
                .isEmpty();
        assertThat(adopted(HELD.andThen(facts -> facts.slave.version = DataVersion.INITIAL)))
                .isEmpty();
    }

    @Test
    void aSilentBrokerOutsideTheRowIsNotAwaited() {
        assertThat(adopted(HELD.andThen(facts -> {
                    Facts.Replica third = facts.add(3);
                    third.stored = false;
                    third.age = 11_000;
                })))
                .contains(1L);
    }

    @Test
    void anotherMasterThanTheStoredOneNeedsALaterEpoch() {
        assertThat(adopted(SWAPPED)).isEmpty();
        assertThat(adopted(SWAPPED.andThen(bothShow(Facts.EPOCH + 1)))).contains(2L);
        assertThat(adopted(HELD.andThen(bothShow(Facts.EPOCH - 1)))).isEmpty();
        assertThat(adopted(SWAPPED.andThen(facts -> facts.masterId = FailoverGroup.NO_MASTER)))
                .contains(2L);
    }

    @Test
    void anOperatorKeepsARunningMasterAndMustNameOneIfNoneRuns() {
        Consumer<Facts> none = HELD.andThen(facts -> facts.master.isUnknown());

        assertThat(adopt(0, HELD).change()).isPresent();
        assertThat(adopt(1, HELD).change()).isPresent();
        assertThat(adopt(2, HELD).reply().getRemark()).contains("replica 1 is the master");
        assertThat(adopt(2, none).change().orElseThrow().next().roles().master())
                .isEqualTo(2);
        assertThat(adopt(0, none).reply().getRemark()).contains("name the replica");
        assertThat(adopt(9, none).reply().getRemark()).contains("has no replica 9");
    }

    @Test
    void aGroupThatIsNotHeldIsNotAdopted() {
        assertThat(adopt(0, Facts::isNew).reply().getCode()).isEqualTo(ControllerCode.BROKER_METADATA_NOT_EXIST);
        assertThat(adopt(0, facts -> {}).reply().getRemark()).contains("nothing has changed");
        assertThat(adopt(1, facts -> {}).reply().getRemark()).contains("nothing has changed");
        assertThat(adopt(2, facts -> {}).reply().getRemark()).contains("ns failover elect");
    }

    @Test
    void anImportHoldsAGroupWithTheSetOfTheOtherController() {
        FailoverGroup imported =
                imported(Facts.EPOCH, Facts::isNew).change().orElseThrow().next();

        assertThat(imported.isHeld()).isTrue();
        assertThat(imported.replicas()).containsOnlyKeys(1L, 2L);
        assertThat(imported.roles().inSync()).containsExactly(1L);
        assertThat(imported(Facts.EPOCH, HELD).change()).isPresent();
    }

    @Test
    void anImportChangesNoGroupThatIsInUseNewerOrTheSame() {
        assertThat(imported(Facts.EPOCH, facts -> {}).reply().getCode()).isEqualTo(ControllerCode.INVALID_REQUEST);
        assertThat(imported(Facts.EPOCH - 1, HELD).reply().getCode()).isEqualTo(ControllerCode.FENCED_MASTER_EPOCH);
        assertThat(imported(Facts.EPOCH, HELD.andThen(facts -> facts.slave.inSync = false))
                        .reply()
                        .getRemark())
                .contains("imported already");
    }

    private static Consumer<Facts> bothShow(int epoch) {
        return facts -> {
            facts.master.shows(epoch);
            facts.slave.shows(epoch);
        };
    }

    private static boolean mayRun(Consumer<Facts> change) {
        return AdoptionRules.mayRunAlready(Facts.after(facts -> {
            facts.isNew();
            change.accept(facts);
        }));
    }

    private static Optional<Long> adopted(Consumer<Facts> change) {
        return AdoptionRules.due(Facts.after(change))
                .map(adoption -> adoption.next().roles().master());
    }

    private static RequestResult adopt(long chosen, Consumer<Facts> change) {
        return AdoptionRules.adopt(Facts.after(change), chosen);
    }

    private static RequestResult imported(int epoch, Consumer<Facts> change) {
        FailoverStatus.Builder stock =
                FailoverStatus.newBuilder().setMasterId(1).setMasterEpoch(epoch);
        stock.addReplicasBuilder().setId(1).setAddress("replica-1:10911").setInSync(true);
        stock.addReplicasBuilder().setId(2).setAddress("replica-2:10911");
        return AdoptionRules.importGroup(Facts.after(change), Facts.CLUSTER, stock.build());
    }
}
