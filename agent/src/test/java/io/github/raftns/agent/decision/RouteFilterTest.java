package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.client.RouteSummary;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RouteFilterTest {
    private final FakeClient client = new FakeClient();
    private final FakeRoutes routes = client.routes;
    private final RouteSummary whole = route("a:0:a1:6 b:0:b1:6");

    /** Reads brokers in the form {@code name:id:address:permission}. A fifth part says that a slave may act. */
    private static RouteSummary route(String brokers) {
        var route = new RouteSummary("");
        for (String broker : brokers.split(" ", -1)) {
            String[] parts = broker.split(":", -1);
            route.addBroker(parts[0], Map.of(Long.valueOf(parts[1]), parts[2]));
            route.addQueues(parts[0], Integer.parseInt(parts[3]), 4);
            if (parts.length > 4) {
                route.allowActingSlave(parts[0]);
            }
        }
        return route;
    }

    @BeforeEach
    void theClientHasBothMasters() {
        routes.cached = whole;
        routes.atServer = whole;
    }

    private void push(String brokers) {
        client.run(1_000);
        routes.atServer = route(brokers);
        client.servers.push(client.servers.first, "orders");
        client.run(100);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a vanished name,          a:0:a1:6,                   false
            only a slave,             a:0:a1:6 b:1:b2:6,          false
            an acting slave,          a:0:a1:6 b:0:b2:4:acts,     false
            a loss and a new broker,  a:0:a1:6 c:0:c1:6,          false
            a loss and a new master,  a:0:a2:6,                   false
            a drain or a fence,       a:0:a1:6 b:0:b1:4,          true
            a new master,             a:0:a1:6 b:0:b2:6,          true
            a drained new master,     a:0:a1:6 b:0:b2:4,          true
            a master beside a slave,  a:0:a1:6 b:0:b2:6:acts,     true
            a new broker,             a:0:a1:6 b:0:b1:6 c:0:c1:6, true
            """)
    void aProducerGetsOnlyRoutesThatKeepTheirMasters(String change, String brokers, boolean isPushed) {
        push(brokers);
        assertThat(routes.cached).as(change).isSameAs(isPushed ? routes.atServer : whole);
    }

    @Test
    void aWithheldRouteIsLookedUpOnceAndTheNextMasterIsPushedAtOnce() {
        push("a:0:a1:6 b:1:b2:6");
        client.run(4_000);
        assertThat(routes.lookups).containsExactly("orders");

        push("a:0:a1:6 b:0:b2:6");
        assertThat(routes.cached.masterAddress("b")).contains("b2");
    }

    @Test
    void thePollOfAStockServerWithholdsToo() {
        client.servers.first.leaderAgeMillis = null;
        routes.atServer = route("a:0:a1:6");
        client.run(11_000);
        assertThat(routes.lookups).contains("orders");
        assertThat(routes.cached).isSameAs(whole);
    }

    @Test
    void anInstanceWithoutProducersGetsOnlyRoutesThatKeepTheirBrokers() {
        routes.hasProducers = false;
        push("a:0:a1:6");
        assertThat(routes.cached).isSameAs(whole);

        push("a:0:a1:6 b:1:b2:6");
        RouteSummary withSlave = routes.atServer;
        assertThat(routes.cached).isSameAs(withSlave);

        push("a:0:a1:6");
        assertThat(routes.cached).isSameAs(withSlave);
    }

    @Test
    void anActingSlaveIsWithheldAlsoIfItsMasterWasClosedForSending() {
        push("a:0:a1:6 b:0:b1:4");
        RouteSummary closed = routes.atServer;
        push("a:0:a1:6 b:0:b2:4:acts");
        assertThat(routes.cached).isSameAs(closed);
    }

    @Test
    void aBrokerThatHadNoMasterBeforeHoldsNoRouteBack() {
        routes.cached = route("a:0:a1:6 b:1:b2:6");
        push("a:0:a2:6 b:1:b2:6");
        assertThat(routes.cached).isSameAs(routes.atServer);
    }

    @Test
    void aMasterThatReturnsToAWithheldRouteGetsHeartbeatsAndCausesNoRebalance() {
        routes.groupsByMaster = Map.of("a1", Set.of("producers"), "b1", Set.of("producers"));
        client.consumers.routes.put("payments", new RouteSummary(""));
        client.run(120_000);
        client.consumers.calls.clear();
        routes.heartbeats.clear();

        push("a:0:a1:6");
        client.run(4_000);
        assertThat(routes.heartbeats).isEmpty();
        assertThat(client.consumers.calls).isEmpty();
        assertThat(client.consumers.keepsConnections).isFalse();

        push("a:0:a1:6 b:0:b1:6");
        client.run(4_000);
        assertThat(routes.heartbeats).containsOnly("b1");
        assertThat(client.consumers.calls).containsExactly("heartbeat", "heartbeat");
        assertThat(client.consumers.keepsConnections).isTrue();
    }

    @Test
    void noRouteIsLookedUpOnAConnectionThatCarriesMessages() {
        client.servers.first.leaderAgeMillis = null;
        client.servers.first.carriesMessages = true;
        client.run(11_000);
        assertThat(routes.lookups).isEmpty();
    }
}
