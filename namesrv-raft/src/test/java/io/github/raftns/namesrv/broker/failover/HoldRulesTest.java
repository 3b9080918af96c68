package io.github.raftns.namesrv.broker.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.rpc.model.DataVersion;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks when a group is held, released, and routed by its registrations. */
class HoldRulesTest {
    private static final Consumer<Facts> OTHER_EPOCH = facts -> facts.master.version = new DataVersion(9, 1, 1);
    private static final Consumer<Facts> HELD = facts -> facts.hold("a broker has the epoch 9 from another controller");

    @Test
    void aGroupIsHeldForTheEpochOfARunningMasterThatItsAddressStillLeadsTo() {
        assertThat(HoldRules.hold(Facts.after(OTHER_EPOCH))).isPresent();

        assertThat(HoldRules.hold(Facts.after(facts -> {}))).isEmpty();
        assertThat(HoldRules.hold(Facts.after(OTHER_EPOCH.andThen(facts -> facts.master.asksForARole()))))
                .isEmpty();
        assertThat(HoldRules.hold(Facts.after(OTHER_EPOCH.andThen(facts -> facts.master.losesItsAddress()))))
                .isEmpty();
    }

    @Test
    void onlyThatHoldEndsByItselfAndOnlyIfAllLogsShowThatNoOtherMasterHasRun() {
        assertThat(release(HELD)).contains(EventKind.GROUP_ADOPTED);

        assertThat(release(facts -> facts.hold("restored"))).isEmpty();
        assertThat(release(HELD.andThen(OTHER_EPOCH))).isEmpty();
        assertThat(release(HELD.andThen(facts -> facts.slave.age = 11_000))).isEmpty();
        assertThat(release(HELD.andThen(facts -> facts.slave.epoch = 9))).isEmpty();
    }

    @Test
    void aRunningMasterGetsAnEpochAboveTheOneThatASlaveHasTakenOn() {
        Consumer<Facts> misled = HELD.andThen(facts -> facts.slave.version = new DataVersion(9, 1, 1));

        assertThat(release(misled)).contains(EventKind.MASTER_ELECTED);
        assertThat(release(misled.andThen(facts -> facts.master.asksForARole())))
                .contains(EventKind.GROUP_ADOPTED);
    }

    @Test
    void routesFollowTheRegistrationsOnlyIfThoseDifferFromASilentWinner() {
        Consumer<Facts> silent = facts -> facts.master.age = 11_000;
        Consumer<Facts> otherMaster = facts -> {
            facts.master.registered = false;
            facts.slave.registeredId = 0;
        };

        assertThat(HoldRules.routing(Facts.after(silent.andThen(otherMaster)))).isPresent();
        assertThat(HoldRules.routing(Facts.after(otherMaster))).isEmpty();
        assertThat(HoldRules.routing(Facts.after(silent))).isEmpty();
        assertThat(HoldRules.routing(Facts.after(silent.andThen(facts -> facts.master.fenced = true))))
                .isEmpty();
    }

    @Test
    void routesShowTheElectionAgainOnceItsWinnerRuns() {
        Consumer<Facts> following = facts -> facts.hold("its elected master sends no heartbeats");

        assertThat(HoldRules.routing(Facts.after(following))).isPresent();
        assertThat(HoldRules.routing(Facts.after(following.andThen(facts -> facts.master.age = 11_000))))
                .isEmpty();
    }

    private static Optional<EventKind> release(Consumer<Facts> change) {
        return HoldRules.release(Facts.after(change)).map(FailoverChange::event);
    }
}
