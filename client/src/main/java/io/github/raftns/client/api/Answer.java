package io.github.raftns.client.api;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;

/**
 * Holds the result of a read, with what is needed to judge how fresh it is.
 *
 * @param stamp the node that answered, and the log index at which it read the value
 * @param kept how long the value has been in the client's cache; zero unless no node answered and the cached value was
 *     used
 */
public record Answer<T>(T value, Stamp stamp, Duration kept) {
    public Answer {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(stamp, "stamp");
        Objects.requireNonNull(kept, "kept");
    }

    /** Creates an answer that a node has just given. */
    public Answer(T value, Stamp stamp) {
        this(value, stamp, Duration.ZERO);
    }

    /** Whether the value comes from the client's cache, because no node answered. */
    public boolean isKept() {
        return !kept.isZero();
    }

    /**
     * Returns how stale the value may be: it includes everything that a leader had committed this long ago. The age is
     * {@link Stamp#NEVER} if the node had never had contact with a leader.
     */
    public Duration age() {
        return stamp.age().equals(Stamp.NEVER) ? Stamp.NEVER : stamp.age().plus(kept);
    }

    /** Returns an answer with a converted value and the same stamp and age. */
    public <R> Answer<R> map(Function<? super T, ? extends R> change) {
        return new Answer<>(change.apply(value), stamp, kept);
    }
}
