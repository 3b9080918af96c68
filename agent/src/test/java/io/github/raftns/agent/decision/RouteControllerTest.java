package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RouteControllerTest {
    private final FakeClient client = new FakeClient();
    private final FakeConnection node = client.servers.first;

    private List<String> lookupsIn(long millis) {
        client.routes.lookups.clear();
        client.run(millis);
        return client.routes.lookups;
    }

    @Test
    void onlyPushedTopicsThatTheAgentServesAreLookedUp() {
        client.routes.requested.add("ordered");
        client.addOptions("exclude=ordered");
        assertThat(lookupsIn(6_000)).isEmpty();

        client.servers.push(node, "orders", "payments", "ordered", "TBW102", "unused");
        assertThat(lookupsIn(100)).containsExactly("orders", "payments");
        assertThat(client.status("PushedRoutes")).isEqualTo(2L);
        assertThat(client.status("InstancesWithPushes")).isEqualTo(1L);
    }

    @Test
    void aTopicThatJoinsTheWatchIsLookedUp() {
        client.run(1_000);
        client.servers.push(node);
        client.routes.requested.add("refunds");
        assertThat(lookupsIn(1_000)).containsExactly("refunds");
    }

    @Test
    void aWatchWithoutMessagesIsBegunAgain() {
        client.run(5_000);
        client.servers.push(node);
        client.run(6_900);
        assertThat(node.requestCodes).containsExactly(WatchProtocol.WATCH);
        client.run(100);
        assertThat(node.requestCodes).containsExactly(WatchProtocol.WATCH, WatchProtocol.WATCH);
    }

    @Test
    void theWatchFollowsTheClientToAnotherNode() {
        client.run(1_000);
        client.servers.chosen = "node-2";
        client.run(1_000);
        client.servers.push(node, "orders");
        client.servers.push(client.servers.second, "payments");

        assertThat(lookupsIn(100)).containsExactly("payments");
        assertThat(node.requestCodes).containsExactly(WatchProtocol.WATCH, WatchProtocol.END_WATCH);
    }

    @Test
    void aStockServerIsPolled() {
        node.leaderAgeMillis = null;
        client.addOptions("poll=2s");
        assertThat(lookupsIn(5_000)).containsExactlyInAnyOrder("orders", "payments", "orders", "payments");
        assertThat(node.requestCodes).isEmpty();
    }

    @Test
    void aRefusedWatchIsLoggedOnceAndReplacedByPolls() {
        node.watchResponseCode = 16;
        assertThat(lookupsIn(121_000)).hasSize(48);
        assertThat(client.lines).singleElement().asString().contains("polls for routes", "code 16");
    }

    @Test
    void aNodeWithoutALeaderIsAskedOnlyForTopicsThatHaveARoute() {
        client.servers.listed = List.of("node-1");
        node.leaderAgeMillis = "-1";
        client.routes.withoutRoute.add("orders");
        assertThat(lookupsIn(6_000)).containsExactly("payments");
    }

    @Test
    void aSilentServerGetsNoLookup() {
        client.servers.listed = List.of("node-1");
        node.answers = false;
        assertThat(lookupsIn(20_000)).isEmpty();
    }

    @Test
    void aTopicThatSendsCreateKeepsTheDefaultRouteForHalfAMinute() {
        client.routes.withDefaultRoute.add("orders");
        client.run(1_000);
        client.servers.push(node, "orders");
        assertThat(lookupsIn(30_000)).doesNotContain("orders");
        assertThat(lookupsIn(100)).contains("orders");
    }

    @Test
    void nothingIsRememberedOfATopicThatTheClientNoLongerHas() {
        client.routes.withDefaultRoute.add("orders");
        client.run(1_000);
        client.servers.push(node, "orders");
        client.run(1_000);
        client.routes.requested.remove("orders");
        client.run(60_000);

        client.routes.requested.add("orders");
        client.run(1_000);
        client.servers.push(node, "orders");

        assertThat(lookupsIn(20_000)).doesNotContain("orders");
    }

    @Test
    void aLookupThatMayHaveTimedOutIsRepeated() {
        client.run(1_000);
        client.servers.push(node, "orders");
        client.routes.duringLookup = () -> {
            client.routes.duringLookup = () -> {};
            client.run(3_000);
        };
        assertThat(lookupsIn(3_000)).containsExactly("orders", "orders");
    }
}
