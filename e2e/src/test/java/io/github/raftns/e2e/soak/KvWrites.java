package io.github.raftns.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.message.RequestCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Overwrites a few key-value items in turn. It reads each before it overwrites it, so that a later write cannot hide a
 * lost one. Used by one thread at a time.
 */
final class KvWrites {
    static final Duration PERIOD = Duration.ofMillis(500);

    /** Values are large and random, so that an hour fills the {@link Resource#WAL} twice. */
    private static final int VALUE_CHARS = 24 << 10;

    private static final int KEYS = 16;
    private static final String NAMESPACE = "soak";
    private static final Pattern NUMBER = Pattern.compile("write-(\\d+)-");

    private final NameServer client;
    private final Map<String, Integer> acknowledged = new TreeMap<>();
    private final Set<Integer> unacknowledged = new HashSet<>();
    private final List<String> losses = new ArrayList<>();

    KvWrites(NameServer client) {
        this.client = client;
    }

    void write(int number) {
        String key = key(number);
        if (acknowledged.containsKey(key)) {
            Optional<String> value =
                    client.with(Freshness.linearizable()).kv(NAMESPACE, key).value();
            lossIn(key, value.orElse("")).ifPresent(losses::add);
        }
        unacknowledged.add(number);
        client.putKv(NAMESPACE, key, value(number));
        unacknowledged.remove(number);
        acknowledged.put(key, number);
    }

    /** Describes the acknowledged writes that a linearizable read did not find. */
    List<String> losses() {
        return List.copyOf(losses);
    }

    /** Waits until this node itself has the last value of each key. */
    void awaitAllOn(RaftnsNode node) {
        await("the acknowledged values on node " + node.id())
                .atMost(Lifecycle.WAIT_LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    for (String key : acknowledged.keySet()) {
                        Map<String, String> fields = Map.of("namespace", NAMESPACE, "key", key);
                        RawResponse reply =
                                RawClient.ask(node.address(), RequestCode.GET_KV, fields, Activities.CALL_TIMEOUT);
                        assertThat(lossIn(key, reply.header())).isEmpty();
                    }
                });
    }

    /** A write without an acknowledgement may be applied at any later time, so its value is no loss. */
    private Optional<String> lossIn(String key, String reply) {
        int wanted = acknowledged.get(key);
        Matcher matcher = NUMBER.matcher(reply);
        if (!matcher.find()) {
            return Optional.of(key + " has no value after write " + wanted);
        }
        int found = Integer.parseInt(matcher.group(1));
        boolean allowed =
                found == wanted || (unacknowledged.contains(found) && key(found).equals(key));
        return allowed && reply.contains(value(found))
                ? Optional.empty()
                : Optional.of(key + " lacks the value of write " + wanted + ", and has one that is numbered " + found);
    }

    private static String key(int number) {
        return "key-" + (number % KEYS);
    }

    private static String value(int number) {
        byte[] random = new byte[VALUE_CHARS / 4 * 3];
        new Random(number).nextBytes(random);
        return "write-" + number + "-" + Base64.getUrlEncoder().encodeToString(random);
    }
}
