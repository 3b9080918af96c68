package io.github.raftns.rpc.server;

import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.transport.HostShares;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Holds the limits of an {@link RpcServer} on connections, requests in flight, buffers and time.
 *
 * @param frame the size limits of received frames
 * @param connectionsMax accepted connections at a time; for one more, a recent one is closed
 * @param inFlightMax unanswered two-way requests of one channel; at that many the channel is not read
 * @param inFlightResume at that many or fewer it is read again
 * @param writeBufferLowBytes bytes waiting to be sent to one channel: below this it is read again
 * @param writeBufferHighBytes above this it is not read
 * @param unreadBytesMax bytes waiting to be sent to all channels; beyond that, those that have not read for longest
 *     are closed
 * @param readBytesMax bytes of one read, which a channel keeps while it waits for its turn or is not read
 * @param backlog connections the kernel may hold before they are accepted
 * @param idleMax a channel that neither sent nor got a byte for so long is closed
 * @param drainMax how long a channel that is to close after its replies may wait for them
 * @param lingerMax how long a channel that has sent its last reply waits for the other side to close first
 * @param hostSharePercent how much of the connections, and of the memory for unfinished frames, one host may hold
 */
public record ServerLimits(
        FrameLimits frame,
        int connectionsMax,
        int inFlightMax,
        int inFlightResume,
        int writeBufferLowBytes,
        int writeBufferHighBytes,
        long unreadBytesMax,
        int readBytesMax,
        int backlog,
        Duration idleMax,
        Duration drainMax,
        Duration lingerMax,
        int hostSharePercent) {
    private static final ServerLimits DEFAULTS = new ServerLimits(
            FrameLimits.defaults(),
            20_000,
            1_024,
            512,
            256 << 10,
            1 << 20,
            512L << 20,
            64 << 10,
            1_024,
            Duration.ofMinutes(2),
            Duration.ofSeconds(5),
            Duration.ofSeconds(1),
            HostShares.WHOLE_PERCENT);

    /** @throws IllegalArgumentException when two limits contradict each other */
    public ServerLimits {
        Objects.requireNonNull(frame, "frame");
        Objects.requireNonNull(idleMax, "idleMax");
        Objects.requireNonNull(drainMax, "drainMax");
        Objects.requireNonNull(lingerMax, "lingerMax");
        if (connectionsMax < 1 || backlog < 1) {
            throw new IllegalArgumentException("connectionsMax and backlog must be positive");
        }
        if (inFlightResume < 0 || inFlightMax <= inFlightResume) {
            throw new IllegalArgumentException("0 <= inFlightResume < inFlightMax must hold");
        }
        if (writeBufferLowBytes < 0 || writeBufferHighBytes < writeBufferLowBytes) {
            throw new IllegalArgumentException("0 <= writeBufferLowBytes <= writeBufferHighBytes must hold");
        }
    }

    public static ServerLimits defaults() {
        return DEFAULTS;
    }

    public ServerLimits withFrame(FrameLimits limits) {
        return with(copy -> copy.frame = limits);
    }

    public ServerLimits withConnectionsMax(int max) {
        return with(copy -> copy.connectionsMax = max);
    }

    public ServerLimits withInFlight(int max, int resume) {
        return with(copy -> {
            copy.inFlightMax = max;
            copy.inFlightResume = resume;
        });
    }

    public ServerLimits withIdleMax(Duration max) {
        return with(copy -> copy.idleMax = max);
    }

    public ServerLimits withDrainMax(Duration max) {
        return with(copy -> copy.drainMax = max);
    }

    public ServerLimits withBacklog(int connections) {
        return with(copy -> copy.backlog = connections);
    }

    public ServerLimits withWriteBuffer(int lowBytes, int highBytes) {
        return with(copy -> {
            copy.writeBufferLowBytes = lowBytes;
            copy.writeBufferHighBytes = highBytes;
        });
    }

    public ServerLimits withUnreadBytesMax(long bytes) {
        return with(copy -> copy.unreadBytesMax = bytes);
    }

    public ServerLimits withReadBytesMax(int bytes) {
        return with(copy -> copy.readBytesMax = bytes);
    }

    public ServerLimits withHostSharePercent(int percent) {
        return with(copy -> copy.hostSharePercent = percent);
    }

    private ServerLimits with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new ServerLimits(
                copy.frame,
                copy.connectionsMax,
                copy.inFlightMax,
                copy.inFlightResume,
                copy.writeBufferLowBytes,
                copy.writeBufferHighBytes,
                copy.unreadBytesMax,
                copy.readBytesMax,
                copy.backlog,
                copy.idleMax,
                copy.drainMax,
                copy.lingerMax,
                copy.hostSharePercent);
    }

    /** Holds the values of these limits while some are changed. */
    private final class Copy {
        private FrameLimits frame = frame();
        private int connectionsMax = connectionsMax();
        private int inFlightMax = inFlightMax();
        private int inFlightResume = inFlightResume();
        private int writeBufferLowBytes = writeBufferLowBytes();
        private int writeBufferHighBytes = writeBufferHighBytes();
        private long unreadBytesMax = unreadBytesMax();
        private int readBytesMax = readBytesMax();
        private int backlog = backlog();
        private Duration idleMax = idleMax();
        private Duration drainMax = drainMax();
        private final Duration lingerMax = lingerMax();
        private int hostSharePercent = hostSharePercent();
    }
}
