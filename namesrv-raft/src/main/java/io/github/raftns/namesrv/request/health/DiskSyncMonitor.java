package io.github.raftns.namesrv.request.health;

import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Times a small write and its sync in the data directory. An idle cluster syncs nothing by itself, so a disk that is
 * slow or takes no new file would otherwise show only at the next election.
 *
 * <p>{@link #check} runs on one timer thread, which a hung disk may block; the rest is for any thread.
 */
public final class DiskSyncMonitor {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(DiskSyncMonitor.class);

    /** At this sync time, the syncs of an election take about as long as the default election timeout. */
    private static final Duration SLOW = Duration.ofMillis(150);

    /** Only the fastest of this many probes counts, since every disk has a slow sync now and then. */
    private static final int PROBES = 3;

    private final Supplier<Optional<String>> probe;
    private final MonotonicClock clock;
    private final Deque<Duration> latest = new ArrayDeque<>(Collections.nCopies(PROBES, Duration.ZERO));
    private volatile Duration syncTime = Duration.ZERO;
    private volatile Optional<String> failure = Optional.empty();

    /** @param probe writes and syncs a file, and returns why that failed */
    public DiskSyncMonitor(Supplier<Optional<String>> probe, MonotonicClock clock) {
        this.probe = probe;
        this.clock = clock;
    }

    public void check() {
        boolean wasSlow = isSlow();
        long begun = clock.nanoTime();
        Optional<String> result = probe.get();
        if (!result.equals(failure)) {
            LOG.warn(
                    "event=disk-probe result={}",
                    result.map(why -> "failed reason=" + Printable.quoted(why)).orElse("ok"));
        }
        failure = result;
        latest.removeFirst();
        latest.addLast(Duration.ofNanos(clock.nanoTime() - begun));
        syncTime = Collections.min(latest);
        if (isSlow() != wasSlow) {
            LOG.warn("event=slow-disk state={} syncMillis={}", wasSlow ? "off" : "on", syncTime.toMillis());
        }
    }

    /** Returns the time of the fastest of the latest probes, or zero until there are enough of them. */
    public Duration syncTime() {
        return syncTime;
    }

    /** Returns the line for {@code ns status}. */
    public Optional<String> warning() {
        return failure.map(why -> "a probe write to the data directory failed: " + why)
                .or(() -> isSlow()
                        ? Optional.of("the disk is slow: one fsync takes " + syncTime.toMillis()
                                + " ms, and an election needs seven; move raft.dataDir to a faster disk")
                        : Optional.empty());
    }

    private boolean isSlow() {
        return syncTime.compareTo(SLOW) >= 0;
    }
}
