package io.github.raftns.namesrv.health;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.Progress;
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
 * Looks at the vital parts of a node again and again, and says which of them have stood still for longer than the
 * patience.
 *
 * <p>Counts only time in which it was awake itself: a look that comes late counts as one or two, however late. So a
 * process that was frozen as a whole has no stuck part when it goes on, and a part that is stuck is found a pause
 * later.
 *
 * <p>Looks run on the timer thread, which should have nothing else to do; {@link #health} on any thread.
 */
public final class Watchdog {
    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
    private static final int CHECKS = 10; // within the patience

    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final long timeoutNanos;
    private final Duration tick;
    private final List<Watched> parts = new CopyOnWriteArrayList<>();
    private final List<Consumer<Health>> listeners = new CopyOnWriteArrayList<>();
    private long lastCheckNanos; // timer thread
    private volatile Health health = Health.LIVE;

    /** @param patience how long a part may stand still */
    public Watchdog(MonotonicClock clock, NodeMetrics metrics, Duration patience) {
        this.clock = clock;
        this.metrics = metrics;
        this.timeoutNanos = patience.toNanos();
        this.tick = patience.dividedBy(CHECKS);
    }

    /** From now on this part is looked at. */
    public void watch(String part, HealthCheck vital) {
        parts.add(new Watched(part, vital));
    }

    /** Told after each look, on the timer thread; must not block. Looks that end are a sign, too. */
    public void onCheck(Consumer<Health> listener) {
        listeners.add(listener);
    }

    /** Starts looking; the handle ends it. Once. */
    public Timers.Timer start(Timers timers) {
        lastCheckNanos = clock.nanoTime();
        return timers.every(tick, this::check);
    }

    /** What the last look found. */
    public Health health() {
        return health;
    }

    private void check() {
        long now = clock.nanoTime();
        long passed = Math.min(now - lastCheckNanos, 2 * tick.toNanos());
        lastCheckNanos = now;
        List<Health.Stuck> stuck = new ArrayList<>();
        List<Change> turns = new ArrayList<>();
        for (Watched part : parts) {
            part.check(passed, timeoutNanos).ifPresent(turns::add);
            if (part.stuck) {
                stuck.add(new Health.Stuck(part.name, TimeUnit.NANOSECONDS.toMillis(part.stalledNanos)));
            }
        }
        health = new Health(stuck);
        for (Consumer<Health> listener : listeners) {
            listener.accept(health);
        }
        turns.forEach(this::report); // last: where nobody reads the log any more, writing it may be what is stuck
    }

    private void report(Change turn) {
        metrics.progress(turn.to);
        LOG.warn(
                "event={} part=\"{}\" millis={}",
                turn.to == Progress.STUCK ? "stuck" : "moving",
                turn.part,
                TimeUnit.NANOSECONDS.toMillis(turn.stalledNanos));
    }

    /** A part got stuck, or goes on after that long. */
    private record Change(String part, Progress to, long stalledNanos) {}

    /** One part and how long it has stood still. Timer thread. */
    private static final class Watched {
        private final String name;
        private final HealthCheck healthCheck;
        private long stalledNanos;
        private boolean stuck;

        Watched(String name, HealthCheck vital) {
            this.name = name;
            this.healthCheck = vital;
        }

        Optional<Change> check(long passedNanos, long patienceNanos) {
            boolean wasStuck = stuck;
            boolean still = healthCheck.isStalled();
            if (still) {
                stalledNanos += passedNanos;
            }
            stuck = still && stalledNanos >= patienceNanos;
            Optional<Change> turn = stuck == wasStuck
                    ? Optional.empty()
                    : Optional.of(new Change(name, stuck ? Progress.STUCK : Progress.MOVING, stalledNanos));
            if (!still) {
                stalledNanos = 0;
            }
            return turn;
        }
    }
}
