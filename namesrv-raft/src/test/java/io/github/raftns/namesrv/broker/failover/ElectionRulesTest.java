package io.github.raftns.namesrv.broker.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.failover.MasterFailure.Probe;
import io.github.raftns.namesrv.broker.failover.StartingReplicas.Start;
import io.github.raftns.rpc.message.ControllerCode;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks who is elected, and each reason for which nobody is. */
class ElectionRulesTest {
    private static final long NOBODY = -1;
    private static final Consumer<Facts> KILLED = facts -> facts.master.closedAgo(3_000);
    private static final Consumer<Facts> RESTARTED = facts -> facts.master.asksForARole();
    private static final Consumer<Facts> OUT_OF_SYNC = facts -> facts.slave.inSync = false;
    private static final Consumer<Facts> UNCLEAN = facts -> facts.unclean = true;

    @Test
    void aGroupThatIsHeldOrHasNoRolesHasNoElectionWithoutARequest() {
        assertThat(winner(KILLED)).isEqualTo(2);

        assertThat(winner(KILLED.andThen(facts -> facts.hold("restored")))).isEqualTo(NOBODY);
        assertThat(winner(UNCLEAN.andThen(Facts::hasNoRoles))).isEqualTo(NOBODY);
    }

    @Test
    void aStartingReplicaIsElectedOnlyInTheReplyToItsOwnRequest() {
        Consumer<Facts> starting =
                KILLED.andThen(facts -> facts.master.age = 11_000).andThen(facts -> facts.slave.asksForARole());

        assertThat(winner(starting)).isEqualTo(NOBODY);
        assertThat(winner(asked(2, starting))).isEqualTo(2);
        assertThat(winner(asked(1, RESTARTED.andThen(facts -> {
                    facts.slave.asksForARole();
                    facts.slave.offset++;
                }))))
                .isEqualTo(NOBODY);
    }

    @Test
    void aRestartedMasterKeepsItsRoleUnlessASlaveHasALongerLog() {
        assertThat(winner(asked(1, RESTARTED))).isEqualTo(1);
        assertThat(winner(asked(1, RESTARTED.andThen(facts -> facts.slave.offset++))))
                .isEqualTo(2);
    }

    @Test
    void aRestartedMasterThatHasStoppedAskingYieldsToTheSlaveThatAsks() {
        Consumer<Facts> both = RESTARTED.andThen(facts -> facts.slave.asksForARole());

        assertThat(winner(asked(2, both))).isEqualTo(NOBODY);
        assertThat(winner(asked(2, both.andThen(facts -> facts.master.start = new Start(1, 12_000, 5_700, true)))))
                .isEqualTo(2);
    }

    @Test
    void aRequestIsRefusedWithItsCause() {
        assertThat(asked(9, KILLED).reply().getRemark()).contains("has no replica 9");
        assertThat(asked(2, facts -> {}).reply().getCode()).isEqualTo(ControllerCode.MASTER_STILL_EXIST);
        assertThat(asked(1, facts -> {}).reply().getRemark()).contains("is awaited");
        assertThat(asked(2, KILLED.andThen(OUT_OF_SYNC)).reply().getRemark())
                .contains("is not in sync", "start replica 1");
    }

    @Test
    void theFirstReplicaThatAsksGetsTheFirstEpoch() {
        RequestResult first = asked(2, Facts::hasNoRoles);

        assertThat(winner(first)).isEqualTo(2);
        assertThat(first.change().orElseThrow().reason())
                .isEqualTo("this replica was the first to request an election");
    }

    @Test
    void aReplicaInSyncIsAwaitedUntilItShowsItsLogAfterTheFailureOrTimesOut() {
        assertThat(winner(KILLED.andThen(facts -> facts.add(3).offset++))).isEqualTo(3);
        assertThat(winner(KILLED.andThen(facts -> facts.add(3).age = 11_000))).isEqualTo(2);

        assertThat(winner(KILLED.andThen(facts -> facts.add(3).age = 3_100))).isEqualTo(NOBODY);
        assertThat(winner(KILLED.andThen(facts -> facts.add(3).losesItsAddress())))
                .isEqualTo(NOBODY);
        assertThat(winner(KILLED.andThen(facts -> {
                    Facts.Replica third = facts.add(3);
                    third.closedAgo(2_000);
                    third.start = new Start(3, 2_500, 100, true);
                })))
                .isEqualTo(NOBODY);
    }

    @Test
    void aRestartedMasterIsAwaitedUntilItsNewProcessHasShownItsLog() {
        assertThat(winner(RESTARTED.andThen(facts -> facts.master.closedAgo(7_000))))
                .isEqualTo(NOBODY);
    }

    @Test
    void theOnlyCandidateIsElectedIfItIsCurrentOrHasBeenHeardSinceTheFailure() {
        assertThat(winner(facts -> facts.master.closedAgo(50))).isEqualTo(2);
        assertThat(winner(facts -> {
                    facts.master.closedAgo(6_000);
                    facts.slave.age = 4_000;
                }))
                .isEqualTo(2);

        assertThat(winner(KILLED.andThen(facts -> facts.slave.age = 4_000))).isEqualTo(NOBODY);
    }

    @Test
    void aStartingReplicaThatHasSentNoHeartbeatCanBeTheOnlyCandidate() {
        assertThat(winner(asked(1, RESTARTED.andThen(OUT_OF_SYNC).andThen(facts -> facts.master.heard = false))))
                .isEqualTo(1);
    }

    @Test
    void aReplicaOutsideTheSetIsElectedOnlyIfThatIsAllowedAndNoneInsideIsLeft() {
        Consumer<Facts> unclean = KILLED.andThen(OUT_OF_SYNC).andThen(UNCLEAN);

        assertThat(due(unclean).orElseThrow().reason()).endsWith("it was not in sync");
        assertThat(due(KILLED).orElseThrow().reason()).endsWith("refuses new ones");
        assertThat(winner(KILLED.andThen(OUT_OF_SYNC))).isEqualTo(NOBODY);
        assertThat(winner(unclean.andThen(facts -> facts.add(3).offset--))).isEqualTo(3);
        assertThat(winner(unclean.andThen(facts -> facts.slave.losesItsAddress())))
                .isEqualTo(NOBODY);
        assertThat(winner(unclean.andThen(facts -> {
                    facts.slave.losesItsAddress();
                    facts.add(3).inSync = false;
                })))
                .isEqualTo(3);
        assertThat(winner(asked(2, unclean.andThen(facts -> facts.master.age = 11_000))))
                .isEqualTo(2);
    }

    @Test
    void aSlaveThatLacksConfirmedMessagesIsNotElected() {
        assertThat(winner(KILLED.andThen(facts -> facts.master.hasConfirmed(2_000))))
                .isEqualTo(NOBODY);
    }

    @Test
    void aMasterThatShutsDownIsNoCandidate() {
        assertThat(winner(facts -> facts.master.idleUnregistered = 1_000)).isEqualTo(2);
    }

    @Test
    void aWipedReplicaIsNoCandidateAndOneThatLacksMessagesIsNamed() {
        assertThat(winner(asked(1, RESTARTED.andThen(OUT_OF_SYNC).andThen(facts -> {
                    facts.storedOffset = 500;
                    facts.master.offset = 0;
                }))))
                .isEqualTo(NOBODY);
        assertThat(due(KILLED.andThen(UNCLEAN).andThen(facts -> facts.storedOffset = 2_000))
                        .orElseThrow()
                        .reason())
                .contains("it lacked confirmed messages");
    }

    @Test
    void amongEqualLogsTheReplicaThatAsksWinsAndThenOneInService() {
        assertThat(winner(asked(3, KILLED.andThen(facts -> {
                    facts.master.age = 11_000;
                    facts.add(3).asksForARole();
                }))))
                .isEqualTo(3);
        assertThat(winner(KILLED.andThen(facts -> {
                    facts.slave.registered = false;
                    facts.add(3);
                })))
                .isEqualTo(3);
    }

    @Test
    void anOperatorCanChooseAnyPresentReplicaInSync() {
        assertThat(winner(designated(2, facts -> {}))).isEqualTo(2);
        assertThat(winner(designated(2, Facts::hasNoRoles))).isEqualTo(2);

        assertThat(designated(9, facts -> {}).reply().getRemark()).contains("has no replica 9");
        assertThat(designated(2, facts -> facts.slave.age = 11_000).reply().getRemark())
                .contains("start it first");
        assertThat(designated(2, OUT_OF_SYNC).reply().getRemark()).contains("wait until it is in sync");
        assertThat(designated(2, OUT_OF_SYNC.andThen(RESTARTED)).reply().getRemark())
                .contains("has been elected");
    }

    @Test
    void anOperatorCanChooseTheMasterItselfOnlyWhileItWaitsWithAShorterLog() {
        Consumer<Facts> shorter = facts -> facts.storedOffset = 2_000;

        assertThat(winner(designated(1, RESTARTED.andThen(shorter)))).isEqualTo(1);
        assertThat(designated(1, RESTARTED).reply().getCode()).isEqualTo(ControllerCode.MASTER_STILL_EXIST);
        assertThat(designated(1, shorter).reply().getCode()).isEqualTo(ControllerCode.MASTER_STILL_EXIST);
    }

    private static Optional<FailoverChange> due(Consumer<Facts> change) {
        return ElectionRules.due(Facts.after(change), Probe.REFUSED);
    }

    private static RequestResult asked(long id, Consumer<Facts> change) {
        return ElectionRules.askedBy(Facts.after(change), id);
    }

    private static RequestResult designated(long id, Consumer<Facts> change) {
        return ElectionRules.designate(Facts.after(change), id);
    }

    private static long winner(Consumer<Facts> change) {
        return due(change).map(election -> election.next().roles().master()).orElse(NOBODY);
    }

    private static long winner(RequestResult result) {
        return result.change().map(election -> election.next().roles().master()).orElse(NOBODY);
    }
}
