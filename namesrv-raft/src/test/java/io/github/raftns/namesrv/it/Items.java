package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Writes and reads the key-value items of one namespace as a stock client does, and remembers what was acknowledged. */
final class Items {
    private static final int NOT_FOUND = 22;

    private final Cluster cluster;
    private final String namespace;
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    Items(Cluster cluster, String namespace) {
        this.cluster = cluster;
        this.namespace = namespace;
    }

    /** Writes an item through this node, and repeats that until it is acknowledged. */
    void put(int node, String key) {
        String value = "value of " + key;
        Cluster.await(Cluster.WAIT_LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> ask(node, RequestCode.PUT_KV, Map.of("key", key, "value", value)),
                        IncomingResponse::isSuccess);
        acknowledged.put(key, value);
    }

    Optional<String> get(int node, String key) throws IOException {
        IncomingResponse answer = ask(node, RequestCode.GET_KV, Map.of("key", key));
        assertThat(answer.code()).as(String.valueOf(answer.remark())).isIn(0, NOT_FOUND);
        return Optional.ofNullable(answer.extFields().get("value"));
    }

    void assertAllOn(int node) throws IOException {
        for (Map.Entry<String, String> item : acknowledged.entrySet()) {
            assertThat(get(node, item.getKey()))
                    .as(item.getKey() + " on node " + node)
                    .contains(item.getValue());
        }
    }

    /** Waits until the cluster is whole, and checks that every node has every acknowledged item. */
    void healAndVerify() throws IOException {
        cluster.healAndVerify();
        for (int node : cluster.numbers()) {
            assertAllOn(node);
        }
    }

    private IncomingResponse ask(int node, int code, Map<String, String> fields) throws IOException {
        SortedMap<String, String> all = new TreeMap<>(fields);
        all.put("namespace", namespace);
        try (StockConnection connection =
                new StockConnection(cluster.member(node).remoting())) {
            return connection.ask(code, Release.V5_3.version(), all, new byte[0]);
        }
    }
}
