package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.testkit.CapturedLog;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class ConflictLogTest {
    private static final Duration HEARTBEAT = Duration.ofSeconds(30);
    private static final BrokerIdentity ONE = broker("b").at("h0:1").identity();
    private static final BrokerIdentity OTHER = broker("b").at("h9:1").in("c2").identity();
    private static final NameConflict CLAIM = new NameConflict(OTHER, ONE);
    private static final Outcome APPLIED = new Outcome.Applied(new LogIndex(9), 0);
    private static final Outcome REFUSED = new Outcome.Refused(Refusal.NAME_TAKEN, "");

    private final ManualTime time = new ManualTime();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ConflictLog conflicts = new ConflictLog(time, new NodeMetrics(meters));
    private final CapturedLog log = new CapturedLog(ConflictLog.class);

    @AfterEach
    void listenNoMore() {
        log.close();
    }

    @Test
    void theLineNamesBothBrokersTheirClustersAndAddresses() {
        conflicts.record(CLAIM, APPLIED);

        assertThat(log.messages())
                .isEqualTo(log.messages(Level.WARN))
                .singleElement()
                .asString()
                .isEqualTo("event=broker-name-conflict result=TAKEN_OVER"
                        + " claimant=b/0 claimantCluster=c2 claimantAddress=h9:1"
                        + " holder=b/0 holderCluster=c1 holderAddress=h0:1 seen=1 leftOut=0");
        assertThat(counted("taken_over")).isEqualTo(1);
    }

    @Test
    void aConflictIsCountedOnceAndRemindedOfWhileItLasts() {
        for (int heartbeat = 0; heartbeat <= 40; heartbeat++) {
            conflicts.record(CLAIM, REFUSED);
            time.advance(HEARTBEAT);
        }

        assertThat(counted("refused")).isEqualTo(1);
        assertThat(said())
                .extracting(line -> line.substring(line.indexOf("seen=")))
                .containsExactly("seen=1 leftOut=0", "seen=21 leftOut=0", "seen=41 leftOut=0");
    }

    @Test
    void twoBrokersThatTakeAnIdFromEachOtherAreOneConflict() {
        for (int heartbeat = 0; heartbeat < 10; heartbeat++) {
            conflicts.record(CLAIM, APPLIED);
            time.advance(HEARTBEAT);
            conflicts.record(new NameConflict(ONE, OTHER), APPLIED);
        }

        assertThat(counted("taken_over")).isEqualTo(1);
        assertThat(said()).hasSize(1);
    }

    @Test
    void aConflictThatComesBackAfterAQuietTimeIsANewOne() {
        conflicts.record(CLAIM, APPLIED);
        time.advance(ConflictLog.REMINDER.minusNanos(1));
        conflicts.record(CLAIM, APPLIED);
        assertThat(counted("taken_over")).isEqualTo(1);

        time.advance(ConflictLog.REMINDER);
        conflicts.record(CLAIM, APPLIED);

        assertThat(counted("taken_over")).isEqualTo(2);
        assertThat(said()).last().asString().contains("seen=1 ");
    }

    @Test
    void anotherResultOrAnotherBrokerIsAnotherConflict() {
        conflicts.record(CLAIM, APPLIED);
        conflicts.record(CLAIM, REFUSED);
        conflicts.record(new NameConflict(broker("b").at("h8:1").identity(), ONE), REFUSED);

        assertThat(counted("taken_over")).isEqualTo(1);
        assertThat(counted("refused")).isEqualTo(2);
        assertThat(said()).hasSize(3);
    }

    @Test
    void anUndecidedRegistrationIsNotReportedAsAConflict() {
        conflicts.record(CLAIM, new Outcome.Overloaded("workers"));
        conflicts.record(CLAIM, new Outcome.NotLeader("n2"));

        assertThat(said()).isEmpty();
        assertThat(counted("refused") + counted("taken_over")).isZero();
    }

    @Test
    void theLeastRecentlySeenConflictIsForgottenAtTheLimit() {
        conflicts.record(CLAIM, REFUSED);
        for (int other = 1; other < ConflictLog.REMEMBERED_MAX; other++) {
            conflicts.record(claimOf("b" + other), REFUSED);
        }
        conflicts.record(CLAIM, REFUSED); // seen again: now b1 is the oldest
        conflicts.record(claimOf("last"), REFUSED);
        double before = counted("refused");

        conflicts.record(CLAIM, REFUSED);
        assertThat(counted("refused")).as("remembered").isEqualTo(before);
        conflicts.record(claimOf("b1"), REFUSED);
        assertThat(counted("refused")).as("forgotten").isEqualTo(before + 1);
    }

    @Test
    void aFloodOfClaimsIsCountedWholeAndWarnedOfInPart() {
        int flood = ConflictLog.LINES_A_MINUTE + 40;
        for (int other = 0; other < flood; other++) {
            conflicts.record(claimOf("b" + other), REFUSED);
        }
        assertThat(counted("refused")).isEqualTo(flood);
        assertThat(said()).hasSize(ConflictLog.LINES_A_MINUTE);

        time.advance(Duration.ofMinutes(1));
        conflicts.record(claimOf("later"), REFUSED);
        conflicts.record(claimOf("later-still"), REFUSED);

        assertThat(said()).hasSize(ConflictLog.LINES_A_MINUTE + 2);
        assertThat(said().get(ConflictLog.LINES_A_MINUTE)).endsWith("leftOut=40");
        assertThat(said()).last().asString().endsWith("leftOut=0");
    }

    private static NameConflict claimOf(String name) {
        return new NameConflict(broker(name).identity(), ONE);
    }

    private List<String> said() {
        return log.messages();
    }

    private double counted(String result) {
        return meters.counter("raftns.broker.conflicts", "result", result).count();
    }
}
