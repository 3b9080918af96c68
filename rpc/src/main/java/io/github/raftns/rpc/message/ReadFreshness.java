package io.github.raftns.rpc.message;

import java.time.Duration;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Says how fresh the answer to a read must be, and how long the node may wait for that.
 *
 * @param linearizable whether the answer must include all that was committed when the read arrived
 * @param index the log index that the node must have applied; 0 for any
 * @param timeout the node answers {@link ResponseCode#BEHIND} if it is not fresh enough by then; a node may apply a
 *     shorter limit of its own
 */
public record ReadFreshness(boolean linearizable, long index, Duration timeout) {
    /** The timeout of a request that names none. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(1);

    /** Reads the node's applied state without waiting. */
    public static final ReadFreshness LOCAL = new ReadFreshness(false, 0, DEFAULT_TIMEOUT);

    /** The value of {@link ExtensionFields#READ} for a local read. */
    public static final String LOCAL_VALUE = "local";

    public static final String LINEARIZABLE_VALUE = "linearizable";

    /** @throws IllegalArgumentException when a number is negative, or both are asked for */
    public ReadFreshness {
        Objects.requireNonNull(timeout, "timeout");
        if (index < 0 || timeout.isNegative()) {
            throw new IllegalArgumentException("index " + index + " and timeout " + timeout + " must not be negative");
        }
        if (linearizable && index > 0) {
            throw new IllegalArgumentException("a linearizable read names no index");
        }
    }

    public static ReadFreshness linearizable(Duration timeout) {
        return new ReadFreshness(true, 0, timeout);
    }

    public static ReadFreshness atLeast(long index, Duration timeout) {
        return new ReadFreshness(false, index, timeout);
    }

    public boolean isLocal() {
        return !linearizable && index == 0;
    }

    /** Adds this freshness to the ext-fields of a request. */
    public void addTo(SortedMap<String, String> fields) {
        if (!isLocal()) {
            fields.put(ExtensionFields.READ, linearizable ? LINEARIZABLE_VALUE : Long.toString(index));
            fields.put(ExtensionFields.READ_TIMEOUT, Long.toString(timeout.toMillis()));
        }
    }
}
