package io.github.raftns.client.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.route.RouteCache.CachedRoute;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RouteCacheTest {
    private final RouteCache cache = new RouteCache(100_000);

    @Test
    void leastRecentlyUsedRouteIsEvictedFirst() {
        for (int i = 0; i < 10; i++) {
            cache.put(kept("T" + i, i, 2_000));
            cache.get("T0");
        }
        cache.put(kept("T10", 10, 2_000));
        cache.put(kept("T11", 11, 2_000));
        assertThat(cache.get("T0")).isNotNull();
        assertThat(cache.get("T1")).isNull();
        assertThat(cache.get("T11")).isNotNull();
        assertThat(cache.size()).isBetween(9, 11);
    }

    @Test
    void routeLargerThanTheCacheIsNotCached() {
        cache.put(kept("small", 1, 10));
        cache.put(kept("huge", 2, 200_000));
        assertThat(cache.get("huge")).isNull();
        cache.put(kept("next", 3, 10));
        assertThat(cache.get("next")).isNotNull();
    }

    @Test
    void answerFromFurtherBackChangesNothing() {
        CachedRoute newer = kept("T", 20, 10);
        cache.put(newer);
        cache.put(kept("T", 19, 10));
        assertThat(cache.get("T")).isEqualTo(newer);
        cache.remove("T", stamp(19));
        assertThat(cache.get("T")).isEqualTo(newer);
        cache.remove("T", stamp(21));
        assertThat(cache.get("T")).isNull();
    }

    @Test
    void clearedCacheTakesAnswersOfAnyIndex() {
        cache.put(kept("T", 20, 2_000));
        cache.clear();
        assertThat(cache.get("T")).isNull();
        CachedRoute other = kept("T", 1, 10);
        cache.put(other);
        assertThat(cache.get("T")).isSameAs(other);
    }

    private static CachedRoute kept(String topic, long index, int bytes) {
        TopicRoute details = new TopicRoute(List.of(), List.of(), new TreeMap<>(), new TreeMap<>(), null);
        return new CachedRoute(new Route(topic, details, EncodedBody.owning(new byte[bytes]), "tag"), stamp(index), 0);
    }

    private static Stamp stamp(long index) {
        return new Stamp(new LogIndex(index), new Term(1), "1", Optional.empty(), Duration.ZERO);
    }
}
