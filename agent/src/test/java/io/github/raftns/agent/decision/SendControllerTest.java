package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.client.PendingSend;
import io.github.raftns.agent.client.SendOutcome;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SendControllerTest {
    private final FakeClient client = new FakeClient();
    private final FakeSends sends = client.sends;

    @BeforeEach
    void bothBrokersHaveStored() {
        client.run(500);
        sends.send("a", "orders", SendOutcome.STORED);
        sends.send("b", "orders", SendOutcome.STORED);
        client.run(500);
    }

    private void threeSendsToB(String topic, SendOutcome outcome) {
        IntStream.range(0, 3).forEach(send -> sends.send("b", topic, outcome));
        client.run(100);
    }

    @Test
    void aWaitingSendMovesTheOthersAndIsReportedOnce() {
        PendingSend send = sends.begin("b", "orders", 3_000, true);
        client.run(300);
        assertThat(sends.usesB()).isFalse();

        client.run(2_500);
        assertThat(sends.waiting).containsExactly(send);
        assertThat(client.servers.first.reported("raftnsAvoided")).containsExactly(",", "b");
    }

    @Test
    void aReportIsWithdrawnFromANodeThatTheClientLeaves() {
        client.servers.chosen = "node-2";
        client.run(1_000);
        assertThat(client.servers.first.reported("raftnsBrokers")).containsExactly("a,b", ",");
        assertThat(client.servers.second.reported("raftnsBrokers")).containsExactly("a,b");
    }

    @Test
    void aBrokerIsAvoidedWhileItAcceptsNoConnection() {
        sends.unreachable.add("b");
        client.run(200);
        assertThat(sends.usesB()).isFalse();
        sends.unreachable.clear();
        client.run(1_000);
        assertThat(sends.usesB()).isTrue();
    }

    @Test
    void errorsForTopicsThatNoBrokerHasStoredAvoidNothing() {
        threeSendsToB("traces", SendOutcome.SYSTEM_ERROR);
        threeSendsToB("forbidden", SendOutcome.SYSTEM_ERROR);
        assertThat(sends.usesB()).isTrue();
    }

    @Test
    void oneStoredMessageDoesNotHideAFailingBrokerForLong() {
        sends.send("b", "orders", SendOutcome.SYSTEM_ERROR);
        client.run(100);
        sends.send("b", "rare", SendOutcome.STORED);
        client.run(10_000);
        threeSendsToB("orders", SendOutcome.SYSTEM_ERROR);
        assertThat(sends.usesB()).isFalse();
    }

    @Test
    void errorsForOneTopicAvoidNothingOnceTheBrokerHasStoredAnother() {
        sends.send("b", "traces", SendOutcome.STORED);
        sends.send("b", "traces", SendOutcome.SYSTEM_ERROR);
        client.run(100);
        sends.send("b", "orders", SendOutcome.STORED);
        threeSendsToB("traces", SendOutcome.SYSTEM_ERROR);
        assertThat(sends.usesB()).isTrue();

        sends.send("b", "traces", SendOutcome.STORED);
        threeSendsToB("traces", SendOutcome.SYSTEM_ERROR);
        assertThat(sends.usesB()).as("after the topic has worked again").isFalse();
    }

    @ParameterizedTest
    @CsvSource({"orders, SYSTEM_ERROR", "traces, REFUSED"})
    void aBrokerThatFailsAWorkingTopicOrCallsItselfBusyIsAvoided(String topic, SendOutcome outcome) {
        threeSendsToB(topic, outcome);
        assertThat(sends.usesB()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exclude=orders", "avoid=false", "enabled=false"})
    void aLaterOptionEndsAnAvoidance(String option) {
        threeSendsToB("orders", SendOutcome.REFUSED);
        client.addOptions(option);
        client.run(500);
        assertThat(sends.usesB()).isTrue();
    }

    @Test
    void onlyARepeatableSendWithTimeLeftAndABetterBrokerIsRepeated() {
        client.addOptions("resendAfter=1s");
        sends.begin("b", "orders", 3_000, true);
        PendingSend keyed = sends.begin("b", "orders", 3_000, false);
        PendingSend nearlyTimedOut = sends.begin("b", "orders", 1_050, true);
        PendingSend withoutOtherBroker = sends.begin("b", "traces", 3_000, true);
        client.run(900);
        assertThat(sends.waiting).hasSize(4);

        client.run(100);
        assertThat(sends.waiting).containsExactly(keyed, nearlyTimedOut, withoutOtherBroker);
        assertThat(client.status("Resends")).isEqualTo(1L);
    }

    @Test
    void nothingIsRepeatedWhileAllBrokersAreSlow() {
        client.addOptions("resendAfter=1s");
        sends.begin("a", "orders", 3_000, true);
        sends.begin("b", "orders", 3_000, true);
        client.run(3_000);
        assertThat(sends.waiting).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void closedConnectionsAndBusyBrokersFollowTheirOptions(boolean on) {
        client.addOptions("avoid=" + on + ",retryBusy=" + on);
        sends.hasRequestsOnClosedConnections = true;
        client.run(500);
        assertThat(sends.hasRequestsOnClosedConnections).isNotEqualTo(on);
        assertThat(sends.retriesBusy).isEqualTo(on);
    }

    @Test
    void aFaultInTheChoiceOfAQueueLeavesItToTheClient() {
        threeSendsToB("orders", SendOutcome.REFUSED);
        assertThat(sends.choice.choose(sends, OptionalInt.of(-1))).isEmpty();
        assertThat(client.lines).last().asString().contains("could not choose a queue");
    }
}
