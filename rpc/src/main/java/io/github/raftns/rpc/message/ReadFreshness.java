package io.github.raftns.rpc.message;

import java.time.Duration;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Says how fresh the answer to a read must be, and how long the node may wait for that.
 *
 * @param linearizable it must show all that was committed when the read came
 * @param index it must show this entry of the log; 0 = whatever the node has applied
 * @param timeout the node answers {@link ResponseCode#BEHIND} when it cannot do it within this time; nodes wait no
 *     longer than they see fit, whatever is said here
 */
public record ReadFreshness(boolean linearizable, long index, Duration timeout) {
    /** The timeout of a request that names none. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(1);

    /** Whatever the node has applied, at once. */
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

    /** Puts it into the ext-fields of a request. */
    public void addTo(SortedMap<String, String> fields) {
        if (!isLocal()) {
            fields.put(ExtensionFields.READ, linearizable ? LINEARIZABLE_VALUE : Long.toString(index));
            fields.put(ExtensionFields.PATIENCE, Long.toString(timeout.toMillis()));
        }
    }
}
