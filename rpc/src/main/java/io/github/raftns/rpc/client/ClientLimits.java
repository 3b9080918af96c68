package io.github.raftns.rpc.client;

import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.message.HeaderForm;
import java.time.Duration;
import java.util.Objects;

/**
 * Holds the limits of a client.
 *
 * @param frame the size limits of received frames
 * @param form the header format of outgoing requests
 * @param pendingMax the most unanswered calls on one connection; a further call fails at once
 * @param unsentBytesMax the most unsent bytes on one connection; above it, calls fail at once
 * @param idleMax a connection without any traffic for this long is closed
 * @param resolvingMax the most host names that wait for a DNS lookup; a further one fails at once
 */
public record ClientLimits(
        FrameLimits frame, HeaderForm form, int pendingMax, int unsentBytesMax, Duration idleMax, int resolvingMax) {
    private static final ClientLimits DEFAULTS =
            new ClientLimits(FrameLimits.defaults(), HeaderForm.JSON, 4_096, 64 << 20, Duration.ofMinutes(2), 256);

    /** @throws IllegalArgumentException when a number is not positive */
    public ClientLimits {
        Objects.requireNonNull(frame, "frame");
        Objects.requireNonNull(form, "form");
        Objects.requireNonNull(idleMax, "idleMax");
        if (pendingMax < 1 || unsentBytesMax < 1 || resolvingMax < 1) {
            throw new IllegalArgumentException("pendingMax, unsentBytesMax and resolvingMax must be positive");
        }
    }

    public static ClientLimits defaults() {
        return DEFAULTS;
    }

    public ClientLimits withFrame(FrameLimits other) {
        return new ClientLimits(other, form, pendingMax, unsentBytesMax, idleMax, resolvingMax);
    }

    public ClientLimits withForm(HeaderForm other) {
        return new ClientLimits(frame, other, pendingMax, unsentBytesMax, idleMax, resolvingMax);
    }

    public ClientLimits withPendingMax(int max) {
        return new ClientLimits(frame, form, max, unsentBytesMax, idleMax, resolvingMax);
    }

    public ClientLimits withIdleMax(Duration max) {
        return new ClientLimits(frame, form, pendingMax, unsentBytesMax, max, resolvingMax);
    }
}
