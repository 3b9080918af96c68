package io.github.raftns.namesrv.broker.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.failover.MasterFailure.Probe;
import io.github.raftns.namesrv.broker.failover.StartingReplicas.Start;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks each sign of a master's failure, and then the same facts without one of its conditions. */
class MasterFailureTest {
    private static final Consumer<Facts> CLOSED = facts -> facts.master.closedAgo(3_000);
    private static final Consumer<Facts> SILENT = facts -> facts.master.age = 11_000;
    private static final Consumer<Facts> UNREGISTERED = facts -> facts.master.idleUnregistered = 1_000;
    private static final Consumer<Facts> UNHEARD = facts -> facts.master.heard = false;
    private static final Consumer<Facts> LOST_ADDRESS = facts -> facts.master.losesItsAddress();

    private long witnessMillis = 6_000;

    @Test
    void aMasterHasFailedIfItsIdWasCleanedOrItAsksForARoleAgainAndAgain() {
        assertThat(reason(Probe.ANSWERS, Facts::hasNoRoles)).contains("cleaned");
        assertThat(reason(Probe.ANSWERS, facts -> facts.master.asksForARole())).contains("restarted");
        assertThat(reason(Probe.ANSWERS, facts -> facts.master.start = new Start(1, 0, 0, false)))
                .isEmpty();
    }

    @Test
    void aCloseNeedsASecondSign() {
        assertThat(reason(Probe.REFUSED, CLOSED)).contains("refuses new ones");
        assertThat(reason(Probe.UNREACHABLE, CLOSED)).contains("refuses new ones");
        assertThat(reason(Probe.ANSWERS, CLOSED.andThen(LOST_ADDRESS))).contains("another broker has its address");
        assertThat(reason(Probe.SILENT, CLOSED)).contains("missed two heartbeats");
        assertThat(reason(Probe.REFUSED_BUT_ANSWERED_BEFORE_RESTART, CLOSED)).contains("missed two heartbeats");
        assertThat(reason(Probe.SILENT, closed(1_500).andThen(UNREGISTERED))).contains("has unregistered");

        assertThat(reason(Probe.ANSWERS, CLOSED)).isEmpty();
        assertThat(reason(Probe.SILENT, closed(1_500))).isEmpty();
        witnessMillis = 1_000;
        assertThat(reason(Probe.SILENT, CLOSED)).isEmpty();
    }

    @Test
    void aSlaveWhoseLogMayStillGrowKeepsAClosedMasterUnlessThatHasUnregistered() {
        assertThat(reason(Probe.UNREACHABLE, closed(1_500).andThen(grew(1_000, 0))))
                .as("growing")
                .isEmpty();
        assertThat(reason(Probe.UNREACHABLE, closed(500).andThen(grew(5_000, 4_000))))
                .as("not yet quiet")
                .isEmpty();
        assertThat(reason(Probe.UNREACHABLE, closed(8_000).andThen(grew(3_000, 2_000))))
                .as("grown since")
                .isEmpty();

        assertThat(reason(Probe.UNREACHABLE, CLOSED.andThen(grew(5_000, 4_000))))
                .isNotEmpty();
        assertThat(reason(Probe.UNREACHABLE, CLOSED.andThen(grew(1_000, 0)).andThen(UNREGISTERED)))
                .isNotEmpty();
    }

    @Test
    void whereItsPortRefusesOnlyGrowthThatGoesOnAfterTheCloseKeepsIt() {
        assertThat(reason(Probe.REFUSED, closed(5_000).andThen(grew(1_000, 0)))).isEmpty();

        assertThat(reason(Probe.REFUSED, closed(300).andThen(grew(1_000, 0)))).isNotEmpty();
        assertThat(reason(Probe.REFUSED, closed(8_000).andThen(grew(3_000, 2_000))))
                .isNotEmpty();
    }

    @Test
    void aSilentMasterStaysWhileASlaveGetsItsMessagesAndProducersMayReachIt() {
        assertThat(reason(Probe.SILENT, SILENT.andThen(grew(3_000, 2_000)))).isEmpty();
        assertThat(reason(Probe.SILENT, SILENT.andThen(grew(12_000, 0))))
                .as("with rare heartbeats")
                .isEmpty();

        assertThat(reason(Probe.SILENT, SILENT.andThen(grew(11_000, 10_000)))).isNotEmpty();
        assertThat(reason(Probe.SILENT, SILENT.andThen(grew(1_000, 0)).andThen(LOST_ADDRESS)))
                .isNotEmpty();
        assertThat(reason(Probe.SILENT, SILENT.andThen(facts -> facts.slave.growth = new LogGrowth(1_000, 0, 45_000))))
                .isNotEmpty();
    }

    @Test
    void theGrowthThatOnlyAnotherNodeHasSeenAtAnEarlierHeartbeatCounts() {
        ReplicaContact older = Facts.after(grew(1_000, 0).andThen(facts -> facts.slave.age = 2_100))
                .heard()
                .get(2L);
        ReplicaContact newer = Facts.after(facts -> {}).heard().get(2L);

        assertThat(newer.merge(older).history().growth()).isEqualTo(new LogGrowth(3_000, 2_000, 0));
    }

    @Test
    void aMasterThatShutsDownHasFailedOnceASlaveInServiceHasItsWholeLog() {
        assertThat(reason(Probe.REFUSED, UNREGISTERED)).contains("closed its port");

        assertThat(reason(Probe.ANSWERS, UNREGISTERED)).isEmpty();
        assertThat(reason(Probe.REFUSED, facts -> facts.master.idleUnregistered = 400))
                .isEmpty();
        assertThat(reason(Probe.REFUSED, UNREGISTERED.andThen(facts -> facts.slave.age = 1_500)))
                .isEmpty();
        assertThat(reason(Probe.REFUSED, UNREGISTERED.andThen(facts -> facts.slave.offset--)))
                .isEmpty();
        assertThat(reason(Probe.REFUSED, UNREGISTERED.andThen(facts -> {
                    facts.slave.registered = false;
                    facts.add(3);
                })))
                .isEmpty();
    }

    @Test
    void brokersThatHaveAllUnregisteredMayHaveMovedToOtherNameServers() {
        assertThat(reason(
                        Probe.SILENT,
                        closed(1_500).andThen(UNREGISTERED).andThen(facts -> facts.slave.registered = false)))
                .isEmpty();
    }

    @Test
    void aMasterOfAPairThatEndedUnheardHasFailedIfItsPortRefuses() {
        assertThat(reason(Probe.REFUSED, UNHEARD)).contains("has not been heard");
        assertThat(reason(Probe.REFUSED_BUT_ANSWERED_BEFORE_RESTART, UNHEARD)).contains("has not been heard");

        assertThat(reason(Probe.SILENT, UNHEARD)).isEmpty();
        assertThat(reason(Probe.REFUSED, facts -> facts.master.age = 6_000)).isEmpty();
        assertThat(reason(Probe.REFUSED, UNHEARD.andThen(facts -> facts.add(3))))
                .isEmpty();
        assertThat(reason(Probe.REFUSED, UNHEARD.andThen(facts -> facts.slave.asksForARole())))
                .isEmpty();
        assertThat(reason(Probe.REFUSED, UNHEARD.andThen(grew(1_000, 0)))).isEmpty();
        witnessMillis = 1_000;
        assertThat(reason(Probe.REFUSED, UNHEARD)).isEmpty();
    }

    @Test
    void aMasterThatAnswersOnItsOwnAddressWithAnOpenConnectionHasTwoTimeouts() {
        assertThat(reason(Probe.ANSWERS, SILENT)).isEmpty();
        assertThat(reason(Probe.SILENT, SILENT)).contains("sent no heartbeat for 11 s");
        assertThat(reason(Probe.ANSWERS, closed(11_000))).contains("sent no heartbeat");
        assertThat(reason(Probe.ANSWERS, SILENT.andThen(LOST_ADDRESS))).contains("sent no heartbeat");

        witnessMillis = 10_000;
        assertThat(reason(Probe.ANSWERS, SILENT)).isEmpty();
        assertThat(reason(Probe.ANSWERS, facts -> facts.master.age = 21_000)).contains("sent no heartbeat");
    }

    @Test
    void silenceCountsOnlyIfTheMasterWasNotJustChosenAndTheNodesCouldHearIt() {
        assertThat(reason(
                        Probe.SILENT,
                        SILENT.andThen(
                                facts -> facts.status = new FailoverGroup.Status(false, false, "", Facts.NOW - 5_000))))
                .isEmpty();
        witnessMillis = 1_000;
        assertThat(reason(Probe.SILENT, SILENT)).isEmpty();
    }

    private static Consumer<Facts> closed(long millis) {
        return facts -> facts.master.closedAgo(millis);
    }

    private static Consumer<Facts> grew(long beganMillis, long idleMillis) {
        return facts -> facts.slave.growth = new LogGrowth(beganMillis, idleMillis, 0);
    }

    private String reason(Probe probe, Consumer<Facts> change) {
        return MasterFailure.of(Facts.after(change), probe, 2, witnessMillis)
                .map(MasterFailure::reason)
                .orElse("");
    }
}
