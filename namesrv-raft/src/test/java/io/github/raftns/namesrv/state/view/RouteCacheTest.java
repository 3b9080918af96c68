package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RouteCacheTest {
    private static final List<TopicName> TOPICS = IntStream.range(0, 100)
            .mapToObj(i -> new TopicName("t" + (100 + i)))
            .toList();
    private static final long ROUTE_BYTES = route(TOPICS.get(0)).count();

    @Test
    void aFullCacheKeepsTheLatestRouteAndAsManyOthersAsFit() {
        RouteCache cache = new RouteCache(10 * ROUTE_BYTES);

        for (TopicName topic : TOPICS) {
            RouteBodies route = route(topic);
            cache.put(topic, route);
            assertThat(cache.get(topic, AddressView.REGISTERED)).isSameAs(route);
        }

        assertThat(TOPICS)
                .filteredOn(topic -> cache.get(topic, AddressView.REGISTERED) != null)
                .hasSize(10);
    }

    @Test
    void aRouteThatIsReplacedTakesNoRoomFromOthers() {
        RouteCache cache = new RouteCache(2 * ROUTE_BYTES);
        cache.put(TOPICS.get(0), route(TOPICS.get(0)));

        for (int i = 0; i < 5; i++) {
            cache.put(TOPICS.get(1), route(TOPICS.get(1)));
        }

        assertThat(cache.get(TOPICS.get(0), AddressView.REGISTERED)).isNotNull();
    }

    @Test
    void aRouteThatIsLargerThanTheCacheIsNotKept() {
        RouteCache cache = new RouteCache(ROUTE_BYTES - 1);

        TOPICS.forEach(topic -> cache.put(topic, route(topic)));

        assertThat(TOPICS)
                .filteredOn(topic -> cache.get(topic, AddressView.REGISTERED) != null)
                .isEmpty();
    }

    @Test
    void outerRoutesShareTheLimitAndLeaveHalfOfIt() {
        RouteCache cache = new RouteCache(10 * ROUTE_BYTES);
        TOPICS.forEach(topic -> cache.put(topic, route(topic)));

        TOPICS.forEach(
                topic -> cache.put(topic, new RouteBodies(topic, List.of(), RouteView.EMPTY, AddressView.OUTER)));

        for (AddressView addresses : AddressView.values()) {
            assertThat(TOPICS)
                    .filteredOn(topic -> cache.get(topic, addresses) != null)
                    .hasSize(5);
        }
    }

    private static RouteBodies route(TopicName topic) {
        return new RouteBodies(topic, List.of(), RouteView.EMPTY, AddressView.REGISTERED);
    }
}
