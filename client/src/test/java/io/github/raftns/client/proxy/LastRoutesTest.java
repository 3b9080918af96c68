package io.github.raftns.client.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import org.junit.jupiter.api.Test;

class LastRoutesTest {
    private static final int ROUTE_BYTES = 1_000;

    private final LastRoutes routes = new LastRoutes(new ManualTime(), 10 * 2_024);

    @Test
    void leastRecentlyUsedRoutesAreEvictedFirst() {
        for (int i = 0; i < 10; i++) {
            put(i);
        }
        assertThat(routes.get(lookup(0))).isPresent();
        put(10);
        assertThat(routes.get(lookup(0))).isPresent();
        assertThat(routes.get(lookup(1))).isEmpty();
        assertThat(routes.get(lookup(2))).isPresent();
    }

    @Test
    void capacityIsGivenBack() {
        for (int round = 0; round < 100; round++) {
            for (int i = 0; i < 10; i++) {
                put(i);
                put(i);
            }
            for (int i = 0; i < 10; i++) {
                assertThat(routes.get(lookup(i))).isPresent();
                routes.remove(lookup(i), LogIndex.NONE);
                routes.remove(lookup(i), LogIndex.NONE);
            }
        }
    }

    @Test
    void aLateAnswerOfANodeThatIsBehindReplacesNothing() {
        routes.put(lookup(1), EncodedBody.utf8("new"), "n", new LogIndex(7));
        routes.put(lookup(1), EncodedBody.utf8("old"), "o", new LogIndex(6));
        routes.remove(lookup(1), new LogIndex(6));
        assertThat(routes.get(lookup(1)).orElseThrow().tag()).isEqualTo("n");

        routes.remove(lookup(1), new LogIndex(7));
        assertThat(routes.get(lookup(1))).isEmpty();
    }

    private void put(int topic) {
        routes.put(lookup(topic), EncodedBody.owning(new byte[ROUTE_BYTES]), "", LogIndex.NONE);
    }

    private static LastRoutes.Key lookup(int topic) {
        return new LastRoutes.Key(new LookupRouteRequest(new TopicName("T" + topic), true, null), "");
    }
}
