package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RouteCacheTest {
    private static final List<TopicName> TOPICS =
            IntStream.range(0, 100).mapToObj(i -> new TopicName("t" + i)).toList();

    @Test
    void aFullCacheKeepsTheLatestRouteAndAsManyOthersAsFit() {
        RouteCache cache = new RouteCache(4_000);

        for (TopicName topic : TOPICS) {
            RouteBodies route = route(topic);
            cache.put(topic, route);
            assertThat(cache.get(topic)).isSameAs(route);
        }

        assertThat(TOPICS).filteredOn(topic -> cache.get(topic) != null).hasSize(10);
    }

    @Test
    void aRouteThatIsReplacedTakesNoRoomFromOthers() {
        RouteCache cache = new RouteCache(800);
        cache.put(TOPICS.get(0), route(TOPICS.get(0)));

        for (int i = 0; i < 5; i++) {
            cache.put(TOPICS.get(1), route(TOPICS.get(1)));
        }

        assertThat(cache.get(TOPICS.get(0))).isNotNull();
    }

    @Test
    void aRouteThatIsLargerThanTheCacheIsKeptAlone() {
        RouteCache cache = new RouteCache(1);

        TOPICS.forEach(topic -> cache.put(topic, route(topic)));

        assertThat(TOPICS).filteredOn(topic -> cache.get(topic) != null).containsExactly(TOPICS.get(99));
    }

    private static RouteBodies route(TopicName topic) {
        return new RouteBodies(topic, List.of(), RouteView.EMPTY);
    }
}
