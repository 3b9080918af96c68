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
        assertQueuesAreOrderedByName(cluster, node);
    }

    /** Stock's order of these names is broker-b, broker-c, broker-a. */
    static void assertQueuesAreOrderedByName(Cluster cluster, int node) throws IOException {
        assertThat(route(cluster, node, "Shared"))
                .containsSubsequence(queues("broker-a", 6), queues("broker-b", 4), queues("broker-c", 6));
        assertThat(cluster.shows(node, "raft.stockQueueOrder=false")).isTrue();
    }

    /** Checks the master that is fenced in the data of 0.4.0, while no topic is named as unordered. */
    static void assertSilentMasterIsWritable(Cluster cluster, int node) {
        Cluster.await(Cluster.WAIT_LIMIT)
                .untilAsserted(() -> assertThat(route(cluster, node, "Shared")).contains(queues("broker-d", 6)));
    }

    /** Checks that master for unordered topics. It stays writable only where no other master is. */
    static void assertSilentMasterIsReadable(Cluster cluster, int node) {
        assertThat(route(cluster, node, "Shared")).contains("\"0\":\"127.9.0.5:9896\"", queues("broker-d", 4));
        assertThat(route(cluster, node, "TopicD")).contains(queues("broker-d", 6));
    }

    /** Checks the topics of the silent master that the data of 0.5.0 adds. That release did not store the type LITE. */
    static void assertOnlyFifoTopicIsMarked(Cluster cluster, int node) {
        assertThat(route(cluster, node, "Fifo")).contains(queues("broker-e", 6), queues("broker-f", 6));
        assertThat(route(cluster, node, "Lite")).contains(queues("broker-e", 6), queues("broker-f", 4));
    }

    /** Checks the topics and the outer address of the master that the data of 0.6.0 adds. */
    static void assertNewMarksAndMovedAddress(Operator operator) {
        assertThat(operator.run("route", "MarkedLite")).contains("is ordered (LITE)");
        assertThat(operator.run("route", "Compacted")).contains("is ordered (COMPACTION)");
        assertThat(operator.run("address", "list"))
                .containsPattern("broker-g +0 +127.9.0.8:9896 +127.9.2.1:30911")
                .doesNotContain("127.9.0.9");
        assertThat(operator.run("config", "get", "raft.outerWithoutVipChannel")).contains("true");
    }

    private static String queues(String broker, int permission) {
        return "\"brokerName\":\"" + broker + "\",\"perm\":" + permission;
    }

    private static String route(Cluster cluster, int node, String topic) {
        return StandardCharsets.UTF_8
                .decode(cluster.lookup(node, topic).body().buffer())
                .toString();
    }
}
