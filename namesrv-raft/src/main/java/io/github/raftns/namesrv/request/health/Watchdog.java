package io.github.raftns.namesrv.request.health;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.NodeMetrics.Progress;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the essential parts of a node at intervals, and reports those that have made no progress within a timeout.
 *
 * <p>It counts only time in which it ran itself: a late check counts as two intervals at most. So a process that was
 * frozen as a whole has no stuck part when it resumes, and a part that is stuck is found one pause later.
 *
 * <p>Checks run on the timer thread, which should have nothing else to do; {@link #health} on any thread.
 */
public final class Watchdog {
    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
    private static final int CHECKS = 10; // rounds of checks per timeout

    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final long timeoutNanos;
    private final Duration tick;
    private final List<Watched> parts = new CopyOnWriteArrayList<>();
    private final List<Consumer<Health>> listeners = new CopyOnWriteArrayList<>();
    private long lastCheckNanos; // timer thread
    private volatile Health health = Health.LIVE;

    /** @param timeout how long a part may make no progress */
    public Watchdog(MonotonicClock clock, NodeMetrics metrics, Duration timeout) {
        this.clock = clock;
        this.metrics = metrics;
        this.timeoutNanos = timeout.toNanos();
        this.tick = timeout.dividedBy(CHECKS);
    }

    public void watch(String part, HealthCheck healthCheck) {
        parts.add(new Watched(part, healthCheck));
    }

    /**
     * The listener is called after each round, on the timer thread, and so also learns that checks still run. It must
     * not block.
     */
    public void onCheck(Consumer<Health> listener) {
        listeners.add(listener);
    }

    /** Starts checking; the handle stops it. Called once. */
    public Timers.Timer start(Timers timers) {
        lastCheckNanos = clock.nanoTime();
        return timers.every(tick, this::check);
    }

    /** Returns the result of the last round of checks. */
    public Health health() {
        return health;
    }

    private void check() {
        long now = clock.nanoTime();
        long passed = Math.min(now - lastCheckNanos, 2 * tick.toNanos());
        lastCheckNanos = now;
        List<Health.Stuck> stuck = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        for (Watched part : parts) {
            part.check(passed, timeoutNanos).ifPresent(changes::add);
            if (part.stuck) {
                stuck.add(new Health.Stuck(part.name, TimeUnit.NANOSECONDS.toMillis(part.stalledNanos)));
            }
        }
        health = new Health(stuck);
        for (Consumer<Health> listener : listeners) {
            listener.accept(health);
        }
        changes.forEach(this::report); // comes last, because a blocked log may be what is stuck
    }

    private void report(Change change) {
        metrics.progress(change.to);
        LOG.warn(
                "event={} part=\"{}\" millis={}",
                change.to == Progress.STUCK ? "stuck" : "moving",
                change.part,
                TimeUnit.NANOSECONDS.toMillis(change.stalledNanos));
    }

    /** Records that a part became stuck or resumed, and for how long it had stalled. */
    private record Change(String part, Progress to, long stalledNanos) {}

    /** Tracks how long one part has been stalled. Only the timer thread uses it. */
    private static final class Watched {
        private final String name;
        private final HealthCheck healthCheck;
        private long stalledNanos;
        private boolean stuck;

        Watched(String name, HealthCheck healthCheck) {
            this.name = name;
            this.healthCheck = healthCheck;
        }

        Optional<Change> check(long passedNanos, long timeoutNanos) {
            boolean wasStuck = stuck;
            boolean stalled = healthCheck.isStalled();
            if (stalled) {
                stalledNanos += passedNanos;
            }
            stuck = stalled && stalledNanos >= timeoutNanos;
            Optional<Change> change = stuck == wasStuck
                    ? Optional.empty()
                    : Optional.of(new Change(name, stuck ? Progress.STUCK : Progress.MOVING, stalledNanos));
            if (!stalled) {
                stalledNanos = 0;
            }
            return change;
        }
    }
}
