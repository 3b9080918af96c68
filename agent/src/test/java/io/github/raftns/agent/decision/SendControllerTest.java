package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.client.PendingSend;
import io.github.raftns.agent.client.SendOutcome;
import java.time.Duration;
import java.util.List;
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
        sends.acceptsAgain("b");
        client.run(1_000);
        assertThat(sends.usesB()).isTrue();
    }

    @Test
    void aRetiredBrokerInTheRouteOfADeletedTopicIsDialledOnce() {
        sends.topics = List.of(sends, sends.route("deleted", "a", "retired"));
        client.run(500);
        sends.send("retired", "deleted", SendOutcome.STORED);

        sends.unreachable.add("retired");
        for (int second = 0; second < 120; second++) {
            assertThat(sends.usesB()).isTrue();
            client.run(1_000);
        }

        assertThat(sends.probes).containsExactly("retired");
        assertThat(client.lines).noneMatch(line -> line.contains("avoids"));
    }

    @Test
    void aRetiredBrokerForWhichARelayAcceptsConnectionsIsDialledTwice() {
        sends.topics = List.of(sends, sends.route("deleted", "retired"));
        sends.behindRelay.add("retired");
        client.run(120_000);
        assertThat(sends.probes).containsExactly("retired", "retired");
    }

    @Test
    void aBrokerThatStoresMessagesOnlyHasToAcceptEachNewConnection() {
        sends.behindRelay.add("b");
        for (int second = 0; second < 5; second++) {
            client.run(1_000);
            assertThat(sends.usesB()).isTrue();
            sends.send("b", "orders", SendOutcome.STORED);
        }
        assertThat(sends.probes).hasSize(5);
    }

    @Test
    void aRetiredBrokerCostsOtherTopicsNothing() {
        sends.listingsOfTopics = 0;
        client.run(5_000);
        int usualListings = sends.listingsOfTopics;
        sends.topics = List.of(sends, sends.route("deleted", "retired"));
        sends.unreachable.add("retired");
        client.run(1_000);

        sends.listingsOfTopics = 0;
        client.run(5_000);

        assertThat(sends.listingsOfTopics).isEqualTo(usualListings);
        assertThat(sends.choice).isSameAs(FakeSends.NO_CHOICE);
    }

    @Test
    void anAvoidedBrokerIsDialledEachSecondUntilTheSendsEnd() {
        sends.unreachable.add("b");
        client.run(200);
        for (int second = 0; second < 60; second++) {
            assertThat(sends.usesB()).isFalse();
            client.run(1_000);
        }
        assertThat(sends.probes).hasSize(61);

        client.run(20_000);
        sends.probes.clear();
        client.run(60_000);
        assertThat(sends.probes).isEmpty();
    }

    @Test
    void theFirstOfTwoUnreachableBrokersToReturnGetsAllSends() {
        sends.unreachable.addAll(List.of("a", "b"));
        client.run(60_000);
        assertThat(sends.usesB()).isTrue();
        client.run(10_000);

        sends.acceptsAgain("a");
        client.run(1_000);

        assertThat(sends.usesB()).isFalse();
    }

    @Test
    void anIdleProducerAvoidsAnUnreachableBrokerFromItsFirstSendAndThenDialsItAtOnce() {
        sends.unreachable.add("b");
        client.run(60_000);
        sends.probes.clear();

        assertThat(sends.usesB()).isFalse();
        client.run(100);

        assertThat(sends.probes).containsExactly("b");
    }

    @Test
    void anIdleProducerUsesABrokerAgainOnceTheClientHasConnectedToIt() {
        sends.unreachable.add("b");
        client.run(60_000);

        sends.unreachable.clear();
        client.run(100);

        assertThat(sends.usesB()).isTrue();
        assertThat(client.status("Avoidances")).isEqualTo(0L);
    }

    @Test
    void aSilentBrokerIsDialledOnceWhenANewRouteListsIt() {
        sends.unreachable.addAll(List.of("a", "b"));
        client.run(60_000);
        sends.probes.clear();

        sends.topics = List.of(sends, sends.route("refunds", "b"));
        client.run(60_000);

        assertThat(sends.probes).containsExactly("b");
    }

    @Test
    void theNewQueuesOfAChangedRouteAvoidABrokerFromTheNextPollOn() {
        threeSendsToB("orders", SendOutcome.REFUSED);
        assertThat(sends.usesB()).isFalse();

        for (int poll = 0; poll < 5; poll++) {
            FakeSends changed = sends.route("orders", "a", "b");
            sends.topics = List.of(changed);
            client.run(100);
            assertThat(changed.usesB()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"orders, false", "former, true"})
    void aTopicIsForgottenWhenNoBrokerHasStoredItForHours(String topic, boolean isForgotten) {
        sends.send("a", "former", SendOutcome.STORED);
        for (int hour = 0; hour < 3; hour++) {
            sends.send("a", "orders", SendOutcome.STORED);
            client.nanos.addAndGet(Duration.ofHours(1).toNanos());
            client.run(100);
        }

        threeSendsToB(topic, SendOutcome.SYSTEM_ERROR);

        assertThat(sends.usesB()).isEqualTo(isForgotten);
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
    void sendsOnAClosedConnectionAreFailedOnlyIfRepeatsAreAllowed() {
        sends.hasRequestsOnClosedConnections = true;
        sends.hasSendsOnClosedConnections = true;
        client.run(500);
        assertThat(sends.hasRequestsOnClosedConnections).isFalse();
        assertThat(sends.hasSendsOnClosedConnections).isTrue();

        client.addOptions("resendAfter=1s");
        client.run(500);
        assertThat(sends.hasSendsOnClosedConnections).isFalse();
    }

    @Test
    void aFaultInTheChoiceOfAQueueLeavesItToTheClient() {
        threeSendsToB("orders", SendOutcome.REFUSED);
        assertThat(sends.choice.choose(sends, OptionalInt.of(-1))).isEmpty();
        assertThat(client.lines).last().asString().contains("could not choose a queue");
    }
}
