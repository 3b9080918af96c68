package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Checks the state that the recorded data directories of every release hold. The README in {@code format-1} lists it. */
final class RecordedState {
    private RecordedState() {}

    static void assertServed(Cluster cluster, int node) throws IOException {
        cluster.awaitReady(node);
        Items golden = new Items(cluster, "golden");
        for (int number = 0; number < 20; number++) {
            assertThat(golden.get(node, "item-" + number)).contains("value-" + number);
        }
        for (int number = 0; number < 5; number++) {
            assertThat(golden.get(node, "tail-" + number)).contains("value-" + number);
        }
        assertThat(golden.get(node, "changed")).contains("after");
        assertThat(golden.get(node, "deleted")).isEmpty();
        assertThat(golden.get(node, "session")).contains("native");
        assertThat(cluster.shows(node, "orderMessageEnable=true")).isTrue();
        assertThat(route(cluster, node, "TopicA")).contains("127.9.0.1:9896", "127.9.0.2:9896", "\"perm\":6");
        assertThat(route(cluster, node, "TopicB")).contains("127.9.0.3:9896", "\"perm\":4");
        assertThat(route(cluster, node, "TopicC")).contains("127.9.0.4:9896", "\"perm\":6");
        assertThat(route(cluster, node, "Shared")).contains("broker-a", "broker-b", "broker-c");
    }

    private static String route(Cluster cluster, int node, String topic) {
        return StandardCharsets.UTF_8
                .decode(cluster.lookup(node, topic).body().buffer())
                .toString();
    }
}
