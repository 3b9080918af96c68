package io.github.raftns.client.call;

import io.github.raftns.client.api.Freshness;
import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestText;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.Printable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes one request to the cluster, whichever node will answer it.
 *
 * @param code of {@code RequestCode}
 * @param fields ext-fields of the request; the field {@code raftns}, freshness and wait limit are added to them.
 *     Sorted, unmodifiable
 * @param freshness of the answer to a read; writes have {@link Freshness#local()}
 * @param timeout from the moment of the call to its end, all attempts, connects and waits included
 * @param touched the only topics whose routes a write can change; empty for all topics, unless the code and the fields
 *     name one
 */
public record Call(
        int code,
        SortedMap<String, String> fields,
        EncodedBody body,
        Kind kind,
        Freshness freshness,
        Duration timeout,
        List<String> touched) {
    private static final int MIN_TIME_DIVISOR = 10;

    /** Says which nodes may answer the call, and when it may be retried. */
    public enum Kind {
        /** Any node that is fresh enough; may be asked of several at once. */
        READ,
        /**
         * Goes to the leader, or to a node that forwards it. It is idempotent, by nature or by a sequence number, so it
         * is retried after an unknown outcome.
         */
        WRITE,
        /** Like {@link #WRITE}, but retried only if it was certainly not executed. */
        WRITE_ONCE
    }

    /** @throws IllegalArgumentException when the timeout is not positive */
    public Call {
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
        Objects.requireNonNull(body, "body");
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(freshness, "freshness");
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout " + timeout + " is not positive");
        }
        touched = List.copyOf(touched);
    }

    public Call(
            int code,
            SortedMap<String, String> fields,
            EncodedBody body,
            Kind kind,
            Freshness freshness,
            Duration timeout) {
        this(code, fields, body, kind, freshness, timeout, List.of());
    }

    /** A read without fields and body. */
    public static Call read(int code, Freshness freshness, Duration timeout) {
        return new Call(code, Collections.emptySortedMap(), EncodedBody.EMPTY, Kind.READ, freshness, timeout);
    }

    /** Returns an idempotent write without fields and body. */
    public static Call write(int code, Duration timeout) {
        return new Call(code, Collections.emptySortedMap(), EncodedBody.EMPTY, Kind.WRITE, Freshness.local(), timeout);
    }

    /** With less time left, a write is not sent for the first time: its response would come too late. */
    Duration minTimeToSend() {
        return timeout.dividedBy(MIN_TIME_DIVISOR);
    }

    /** Whether the call may change any route. */
    boolean mayChangeRoutes() {
        return switch (code) {
            case RequestCode.OPEN_SESSION, RequestCode.CLOSE_SESSION, RequestCode.QUERY_DATA_VERSION -> false;
            case RequestCode.PUT_KV, RequestCode.DELETE_KV ->
                KvNamespace.ORDER_TOPIC_CONFIG.value().equals(fields.get("namespace"));
            default -> kind != Kind.READ;
        };
    }

    /** Returns the code and the fields, for messages. A proxy's call has its caller's signature, which is left out. */
    String describe() {
        return RequestText.of(code)
                + (fields.isEmpty()
                        ? ""
                        : " "
                                + Printable.excerpt(
                                        SignedRequest.withoutProof(fields).toString()));
    }

    public Call with(String field, String value) {
        SortedMap<String, String> more = new TreeMap<>(fields);
        more.put(field, value);
        return new Call(code, more, body, kind, freshness, timeout, touched);
    }

    public Call with(SortedMap<String, String> others) {
        SortedMap<String, String> more = new TreeMap<>(fields);
        more.putAll(others);
        return new Call(code, more, body, kind, freshness, timeout, touched);
    }

    public Call with(EncodedBody other) {
        return new Call(code, fields, other, kind, freshness, timeout, touched);
    }

    public Call within(Duration other) {
        return new Call(code, fields, body, kind, freshness, other, touched);
    }

    /** Returns the topics whose routes the write may change. An empty list means all. */
    @Override
    public List<String> touched() {
        String topic = switch (code) {
            case RequestCode.DELETE_TOPIC, RequestCode.REGISTER_TOPIC -> fields.get("topic");
            // in the order configuration the key is a topic; other items change no route
            case RequestCode.PUT_KV, RequestCode.DELETE_KV -> fields.get("key");
            default -> null;
        };
        return touched.isEmpty() && topic != null ? List.of(topic) : touched;
    }

    public Call touching(List<String> topics) {
        return new Call(code, fields, body, kind, freshness, timeout, topics);
    }
}
