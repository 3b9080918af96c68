package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.client.RouteSummary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ConsumerRulesTest {
    private static final int READ = 4;
    private static final int READ_WRITE = 6;

    private final FakeClient client = new FakeClient();
    private final FakeConsumers consumers = client.consumers;

    @BeforeEach
    void theConsumerHasSettled() {
        route(READ_WRITE, "a", "b");
        client.run(70_000);
    }

    private void route(int permission, String... brokers) {
        RouteSummary route = new RouteSummary("");
        for (String broker : brokers) {
            route.addBroker(broker, Map.of(0L, broker));
            route.addQueues(broker, permission, 4);
        }
        consumers.routes.put("payments", route);
    }

    private List<String> callsIn(long millis) {
        consumers.calls.clear();
        client.run(millis);
        return consumers.calls;
    }

    private void duringNextHeartbeat(Runnable event) {
        consumers.duringHeartbeat = () -> {
            consumers.duringHeartbeat = () -> {};
            event.run();
        };
    }

    @Test
    void aFenceNeedsNothing() {
        route(READ, "a", "b");
        assertThat(callsIn(60_000)).isEmpty();
    }

    @Test
    void aNewBrokerGetsAHeartbeatBeforeEachOfTwoRebalances() {
        route(READ_WRITE, "a", "b", "c");
        assertThat(callsIn(100)).containsExactly("heartbeat", "rebalance");
        assertThat(callsIn(1_900)).isEmpty();
        assertThat(callsIn(100)).containsExactly("heartbeat", "rebalance");
        assertThat(callsIn(120_000)).containsExactly("heartbeat");
    }

    @Test
    void whenABrokerLeavesNoRebalanceWaitsForAHeartbeat() {
        route(READ_WRITE, "a");
        duringNextHeartbeat(() -> client.run(3_000));
        assertThat(callsIn(100)).containsExactly("rebalance", "heartbeat", "rebalance");
    }

    @Test
    void aBrokerThatJoinsDuringAHeartbeatGetsAnotherBeforeTheRebalance() {
        route(READ_WRITE, "a");
        duringNextHeartbeat(() -> {
            route(READ_WRITE, "a", "c");
            client.run(3_000);
        });
        assertThat(callsIn(100)).containsExactly("rebalance", "heartbeat");
        assertThat(callsIn(100)).containsExactly("heartbeat", "rebalance");
        assertThat(callsIn(2_000)).containsExactly("heartbeat", "rebalance");
    }

    @Test
    void pullsCarryTheirSubscriptionFromAChangeUntilTheLastHeartbeatHasEnded() {
        assertThat(consumers.postsSubscriptions).isFalse();
        route(READ_WRITE, "a");
        client.run(30_000);
        duringNextHeartbeat(() -> client.run(3_000));
        assertThat(callsIn(100)).containsExactly("heartbeat");
        assertThat(consumers.postsSubscriptions).isTrue();

        client.run(100);
        assertThat(consumers.postsSubscriptions).isFalse();
    }

    @Test
    void anOutdatedHeartbeatIsRepeatedOnlyAfterTheLockHasBeenFree() {
        route(READ_WRITE, "a");
        duringNextHeartbeat(() -> consumers.versions.put("group", List.of(2L)));
        assertThat(callsIn(100)).containsExactly("rebalance", "heartbeat");
        assertThat(callsIn(1_000)).containsExactly("heartbeat");
    }

    @Test
    void aConsumerThatShutsDownDuringAHeartbeatIsUnregistered() {
        consumers.versions.put("staying", List.of(1L));
        route(READ_WRITE, "a");
        duringNextHeartbeat(() -> consumers.versions.remove("group"));
        assertThat(callsIn(100)).containsExactly("rebalance", "heartbeat", "unregister group");
    }

    @Test
    void popConsumersRebalanceOnce() {
        consumers.pops = true;
        route(READ_WRITE, "a", "b", "c");
        assertThat(callsIn(10_000)).containsExactly("heartbeat", "rebalance", "heartbeat");
    }

    @Test
    void aPopConsumerThatLacksABrokerAsksEachSecondUntilTheBrokersMustAgree() {
        consumers.pops = true;
        consumers.lackingPopBroker = Set.of("payments", "unserved");
        assertThat(callsIn(5_000)).isEmpty();

        route(READ_WRITE, "a", "b", "c");
        assertThat(callsIn(120_000))
                .filteredOn(call -> call.startsWith("query"))
                .hasSize(63)
                .containsOnly("query [payments]");
    }

    @Test
    void aMissingOffsetIsFetchedEachSecondUntilItIsStored() {
        consumers.lackingOffset = Set.of("payments");
        consumers.brokersReply = false;
        assertThat(callsIn(3_000)).hasSize(3);

        consumers.brokersReply = true;
        assertThat(callsIn(10_000)).containsExactly("store [payments]");
    }

    @Test
    void anAgentThatIsTurnedOffLeavesEmptyQueuesToTheClient() {
        assertThat(consumers.startsAtZero).accepts("payments");
        client.addOptions("enabled=false");
        client.run(1_000);
        assertThat(consumers.startsAtZero).rejects("payments");
    }

    @Test
    void anExcludedTopicGetsNoRebalanceAndNoOffset() {
        assertThat(consumers.keptOffsets.test("payments", true)).isTrue();
        client.addOptions("exclude=pay*");
        client.run(70_000);

        consumers.lackingOffset = Set.of("payments");
        route(READ_WRITE, "c");
        assertThat(callsIn(60_000)).isEmpty();
        assertThat(consumers.startsAtZero).rejects("payments");
        assertThat(consumers.keptOffsets.test("payments", true)).isFalse();
        assertThat(consumers.keptOffsets.test("payments", false))
                .as("while the client would write no file")
                .isTrue();
    }
}
