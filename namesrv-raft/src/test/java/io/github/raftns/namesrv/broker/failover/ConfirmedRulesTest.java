package io.github.raftns.namesrv.broker.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.failover.StartingReplicas.Start;
import io.github.raftns.namesrv.state.row.FailoverGroup.Roles;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks which offset a successor must have, and for whom it then waits. */
class ConfirmedRulesTest {
    private static final Roles ROLES = new Roles(1, Facts.EPOCH, new TreeSet<>(List.of(1L, 2L)), 1);
    private static final ConfirmedOffset KNOWN = new ConfirmedOffset(Facts.EPOCH - 1, 100, 200, 300);
    private static final Consumer<Facts> MASTER_DOWN = facts -> facts.master.closedAgo(30_000);
    private static final Consumer<Facts> CONFIRMED = facts -> facts.master.hasConfirmed(1_500);

    @Test
    void aSlaveThatLacksMessagesWaitsForAMasterThatTakesNoPartInTheElection() {
        assertThat(waits(CONFIRMED.andThen(MASTER_DOWN))).isTrue();
        assertThat(waits(CONFIRMED)).as("for one that shuts down").isTrue();

        assertThat(waits(CONFIRMED.andThen(facts -> facts.master.asksForARole())))
                .isFalse();
        assertThat(waits(CONFIRMED.andThen(facts -> facts.master.offset = 0)))
                .as("for a wiped one")
                .isFalse();
    }

    @Test
    void aHeartbeatFromBeforeARestartShowsNothing() {
        assertThat(waits(CONFIRMED.andThen(facts -> {
                    facts.master.age = 5_000;
                    facts.master.start = new Start(1, 1_000, 100, true);
                })))
                .isTrue();
    }

    @Test
    void aRunningSlaveThatIsNoLongerThanTheCandidateIsNotAwaited() {
        assertThat(waits(CONFIRMED.andThen(facts -> {
                    facts.master.asksForARole();
                    facts.add(3);
                })))
                .isFalse();
    }

    @Test
    void aStartingReplicaOfUnknownLengthWaitsOnlyIfAnythingWasConfirmedAndAnotherIsAbsent() {
        Consumer<Facts> unknown = facts -> {
            facts.slave.heard = false;
            facts.slave.asksForARole();
        };

        assertThat(waits(unknown.andThen(CONFIRMED))).isTrue();
        assertThat(waits(unknown)).isFalse();
        assertThat(waits(unknown.andThen(CONFIRMED).andThen(facts -> facts.master.asksForARole())))
                .isFalse();
        assertThat(waits(CONFIRMED.andThen(facts -> facts.slave.heard = false)))
                .as("not starting")
                .isFalse();
    }

    @Test
    void aRunningSlaveSetsTheOffsetOnlyIfNothingIsKnownOfTheMaster() {
        Consumer<Facts> third = facts -> facts.add(3).hasConfirmed(1_800);

        assertThat(missing(third)).isEqualTo(800);
        assertThat(missing(third.andThen(facts -> facts.master.hasConfirmed(0))))
                .isEqualTo(800);
        assertThat(missing(third.andThen(CONFIRMED))).isEqualTo(500);
        assertThat(missing(third.andThen(facts -> facts.storedOffset = 1_200))).isEqualTo(200);
    }

    @Test
    void anOffsetOfAnotherEpochDoesNotCount() {
        assertThat(missing(facts -> facts.master.confirmed = new ConfirmedOffset(Facts.EPOCH - 1, 1_500, 1_500, 0)))
                .isZero();
    }

    @Test
    void anOffsetIsStoredOnceAfterTwoTimeoutsIfTheFeatureLevelAllowsIt() {
        assertThat(ConfirmedRules.store(Facts.after(CONFIRMED))).isEmpty();
        assertThat(ConfirmedRules.store(
                        Facts.after(CONFIRMED.andThen(MASTER_DOWN).andThen(facts -> facts.storesOffset = false))))
                .isEmpty();
        assertThat(ConfirmedRules.store(Facts.after(CONFIRMED.andThen(MASTER_DOWN))))
                .isPresent();
        assertThat(ConfirmedRules.store(
                        Facts.after(CONFIRMED.andThen(MASTER_DOWN).andThen(facts -> facts.storedOffset = 1_500))))
                .isEmpty();
    }

    @Test
    void aWinnerThatIsWipedBeforeItTakesItsRoleStillLacksWhatItHad() {
        FailoverHeartbeat wiped = heartbeat(1, Facts.EPOCH - 1, 0, 0);

        assertThat(KNOWN.next(wiped, 300, 1_000, ROLES)).isEqualTo(new ConfirmedOffset(Facts.EPOCH, 100, 200, 0));
        assertThat(KNOWN.next(wiped, 0, 1_000, ROLES)).isEqualTo(KNOWN);
        assertThat(KNOWN.next(heartbeat(1, Facts.EPOCH - 1, 300, 300), 300, 1_000, ROLES))
                .isEqualTo(KNOWN);
    }

    @Test
    void aSlaveCountsInTheNewEpochWhateverItsLogSaysButOnlyIfItIsInSync() {
        assertThat(KNOWN.next(heartbeat(2, Facts.EPOCH - 1, 400, 400), 300, 1_000, ROLES))
                .isEqualTo(new ConfirmedOffset(Facts.EPOCH, 0, 400, 400));
        assertThat(KNOWN.next(heartbeat(3, Facts.EPOCH, 400, 400), 300, 1_000, ROLES))
                .isEqualTo(KNOWN);
    }

    @Test
    void aPendingLengthStaysUntilItIsConfirmed() {
        ConfirmedOffset pending = new ConfirmedOffset(Facts.EPOCH, 100, 200, 300);

        assertThat(pending.next(heartbeat(1, Facts.EPOCH, 900, 250), 300, 1_000, ROLES))
                .isEqualTo(pending);
    }

    @Test
    void theLaterEpochWinsAMerge() {
        ConfirmedOffset later = new ConfirmedOffset(Facts.EPOCH, 10, 20, 0);

        assertThat(KNOWN.merge(later)).isEqualTo(later);
        assertThat(later.merge(KNOWN)).isEqualTo(later);
    }

    private static FailoverHeartbeat heartbeat(long id, int epoch, long length, long confirmOffset) {
        return FailoverHeartbeat.newBuilder()
                .setId(id)
                .setEpoch(epoch)
                .setMaxOffset(length)
                .setConfirmOffset(confirmOffset)
                .build();
    }

    private static boolean waits(Consumer<Facts> change) {
        return ConfirmedRules.awaitsLongerLog(Facts.after(change), 2);
    }

    private static long missing(Consumer<Facts> change) {
        return ConfirmedRules.missingBytes(Facts.after(change), 2);
    }
}
