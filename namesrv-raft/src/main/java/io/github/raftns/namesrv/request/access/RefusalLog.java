package io.github.raftns.namesrv.request.access;

import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts refusals, and logs them at a bounded rate. Within a minute, each caller gets lines for at most
 * {@link #REASONS_MAX} reasons for each kind of request, and all callers together get {@link #LINES_MAX} lines. The
 * lines of the last two minutes are kept for {@code ns status}, since brokers repeat their requests every 30 s.
 * Thread-safe.
 */
public final class RefusalLog {
    static final int LINES_MAX = 100;
    static final Duration WINDOW = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final int SHOWN_MAX = 5;

    /** Limits the lines for each caller. A reason can name a broker or topic, so one caller could fill the log. */
    private static final int REASONS_MAX = 2;

    public enum Result {
        REFUSED,
        /** It was served, because the mode is {@code audit}. */
        AUDITED
    }

    private record Kind(Result result, String caller, String request, String reason) {
        boolean equalsApartFromReason(Kind other) {
            return result == other.result && caller.equals(other.caller) && request.equals(other.request);
        }
    }

    private final MonotonicClock clock;

    // guarded by this
    private final Map<Result, Long> counts = new EnumMap<>(Result.class);
    private Set<Kind> present = new LinkedHashSet<>();
    private Set<Kind> former = Set.of();
    private long windowBegunNanos;
    private long unlogged;

    public RefusalLog(MonotonicClock clock) {
        this.clock = clock;
        windowBegunNanos = clock.nanoTime();
    }

    /** @param caller with its host but without a port, so that new connections do not count as new callers */
    public void record(Result result, String caller, String request, String reason) {
        Kind kind = new Kind(result, caller, request, reason);
        synchronized (this) {
            counts.merge(result, 1L, Long::sum);
            if (present.contains(kind)
                    || present.size() >= LINES_MAX
                    || present.stream().filter(kind::equalsApartFromReason).count() >= REASONS_MAX) {
                unlogged++;
                return;
            }
            present.add(kind);
        }
        LOG.warn(
                "event={} caller={} request={} reason={}",
                result == Result.REFUSED ? "access-refused" : "access-audited",
                Printable.quoted(caller),
                Printable.quoted(request),
                Printable.quoted(reason));
    }

    public synchronized long count(Result result) {
        return counts.getOrDefault(result, 0L);
    }

    /** Begins the next window if it is due, and logs how many refusals got no line. Call it every second or so. */
    public synchronized void tick() {
        if (clock.nanoTime() - windowBegunNanos < WINDOW.toNanos()) {
            return;
        }
        if (unlogged > 0) {
            LOG.warn("event=access-refusals unlogged={} seconds={}", unlogged, WINDOW.toSeconds());
        }
        windowBegunNanos = clock.nanoTime();
        former = present;
        present = new LinkedHashSet<>();
        unlogged = 0;
    }

    /** Returns a few lines about the recent refusals. */
    public synchronized List<String> recent() {
        Set<Kind> all = new LinkedHashSet<>(present);
        all.addAll(former);
        List<String> lines = all.stream()
                .limit(SHOWN_MAX)
                .map(kind -> (kind.result() == Result.REFUSED ? "refused " : "would refuse ") + kind.request()
                        + " from " + kind.caller() + ": " + kind.reason() + " (in the last two minutes)")
                .collect(Collectors.toCollection(ArrayList::new));
        if (all.size() > SHOWN_MAX) {
            lines.add(
                    "the node's log has " + (all.size() - SHOWN_MAX) + " more recent refusals; look for event=access-");
        }
        return lines;
    }
}
