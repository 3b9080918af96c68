package io.github.raftns.namesrv.request.health;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.NodeMetrics.SpaceLevel;
import io.github.raftns.rpc.time.MonotonicClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the free space of the data directory. A node with too little transfers its leadership before the disk is
 * full, and reports that it is not ready. Transfers back off exponentially, so that when all nodes are short one of
 * them still leads, and long enough for leases to expire.
 *
 * <p>{@link #check} runs on one timer thread, which a hung disk may block; the rest is for any thread.
 */
public final class DiskSpaceMonitor {
    /** Space is reported as low below this multiple of {@code leastBytes}. */
    public static final int LOW_FACTOR = 4;

    /** The initial backoff between leadership transfers. It doubles after each attempt. */
    static final Duration TRANSFER_BACKOFF = Duration.ofSeconds(30);

    private static final Duration TRANSFER_BACKOFF_MAX = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);

    /** To leave a level, free space must exceed its bound by an eighth, so that small files cause no flapping. */
    private static final int MARGIN_SHARE = 8;

    /** Measures the file system of the data directory. */
    @FunctionalInterface
    public interface Disk {
        /** @throws IOException if the free space cannot be determined */
        long usableBytes() throws IOException;
    }

    /** @param transferLeadership hands the leadership to another node if one takes it; returns at once */
    public record Ports(
            Disk disk,
            BooleanSupplier leading,
            Runnable transferLeadership,
            MonotonicClock clock,
            NodeMetrics metrics) {}

    private final Ports ports;
    private final long leastBytes;
    private long backoffNanos; // timer thread only, like the next two; 0 = no transfer since space became short
    private long transferredAtNanos;
    private boolean failureLogged;
    private volatile SpaceLevel level = SpaceLevel.ENOUGH;
    private volatile long freeBytes = -1;

    /** @param leastBytes the node is short of space below this; 0 turns the check off */
    public DiskSpaceMonitor(Ports ports, long leastBytes) {
        this.ports = ports;
        this.leastBytes = leastBytes;
    }

    /** Measures the free space, logs a change of level, and transfers the leadership if space is short. */
    public void check() {
        long free;
        try {
            free = ports.disk().usableBytes();
        } catch (IOException unknown) {
            if (!failureLogged) {
                LOG.warn("the free space of the data directory is unknown: {}", unknown.getMessage());
                failureLogged = true;
            }
            return;
        }
        failureLogged = false;
        freeBytes = free;
        SpaceLevel now = levelOf(free);
        if (now != level) {
            level = now;
            ports.metrics().space(now);
            LOG.warn("event=free-space level={} bytes={} least={}", now, free, leastBytes);
        }
        if (now != SpaceLevel.SHORT) {
            backoffNanos = 0;
        } else if (ports.leading().getAsBoolean()) {
            transferWithBackoff();
        }
    }

    public SpaceLevel level() {
        return level;
    }

    /** Returns the free space at the last check, or -1 before the first. */
    public long freeBytes() {
        return freeBytes;
    }

    /** Returns the reason if a lack of space makes the node not ready. */
    public Optional<String> whyNotReady() {
        return level == SpaceLevel.SHORT
                ? Optional.of("the data directory has " + freeBytes + " bytes free, less than raft.minFreeBytes="
                        + leastBytes + "; lookups are served")
                : Optional.empty();
    }

    private SpaceLevel levelOf(long free) {
        if (free < bound(leastBytes, level == SpaceLevel.SHORT)) {
            return SpaceLevel.SHORT;
        }
        return free < bound(leastBytes * LOW_FACTOR, level != SpaceLevel.ENOUGH) ? SpaceLevel.LOW : SpaceLevel.ENOUGH;
    }

    private static long bound(long bytes, boolean leaving) {
        return leaving ? bytes + bytes / MARGIN_SHARE : bytes;
    }

    private void transferWithBackoff() {
        long now = ports.clock().nanoTime();
        if (backoffNanos > 0 && now - transferredAtNanos < backoffNanos) {
            return;
        }
        backoffNanos = backoffNanos == 0
                ? TRANSFER_BACKOFF.toNanos()
                : Math.min(2 * backoffNanos, TRANSFER_BACKOFF_MAX.toNanos());
        transferredAtNanos = now;
        ports.transferLeadership().run();
    }
}
