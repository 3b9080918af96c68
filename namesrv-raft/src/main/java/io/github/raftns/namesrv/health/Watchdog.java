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
    private static final int LOOKS = 10; // within the patience

    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final long patienceNanos;
    private final Duration tick;
    private final List<Watched> parts = new CopyOnWriteArrayList<>();
    private final List<Consumer<Health>> listeners = new CopyOnWriteArrayList<>();
    private long lastLookNanos; // timer thread
    private volatile Health health = Health.LIVE;

    /** @param patience how long a part may stand still */
    public Watchdog(MonotonicClock clock, NodeMetrics metrics, Duration patience) {
        this.clock = clock;
        this.metrics = metrics;
        this.patienceNanos = patience.toNanos();
        this.tick = patience.dividedBy(LOOKS);
    }

    /** From now on this part is looked at. */
    public void watch(String part, HealthCheck vital) {
        parts.add(new Watched(part, vital));
    }

    /** Told after each look, on the timer thread; must not block. Looks that end are a sign, too. */
    public void onLook(Consumer<Health> listener) {
        listeners.add(listener);
    }

    /** Starts looking; the handle ends it. Once. */
    public Timers.Timer start(Timers timers) {
        lastLookNanos = clock.nanoTime();
        return timers.every(tick, this::look);
    }

    /** What the last look found. */
    public Health health() {
        return health;
    }

    private void look() {
        long now = clock.nanoTime();
        long passed = Math.min(now - lastLookNanos, 2 * tick.toNanos());
        lastLookNanos = now;
        List<Health.Stuck> stuck = new ArrayList<>();
        List<Turn> turns = new ArrayList<>();
        for (Watched part : parts) {
            part.look(passed, patienceNanos).ifPresent(turns::add);
            if (part.stuck) {
                stuck.add(new Health.Stuck(part.name, TimeUnit.NANOSECONDS.toMillis(part.stillNanos)));
            }
        }
        health = new Health(stuck);
        for (Consumer<Health> listener : listeners) {
            listener.accept(health);
        }
        turns.forEach(this::tell); // last: where nobody reads the log any more, writing it may be what is stuck
    }

    private void tell(Turn turn) {
        metrics.progress(turn.to);
        LOG.warn(
                "event={} part=\"{}\" millis={}",
                turn.to == Progress.STUCK ? "stuck" : "moving",
                turn.part,
                TimeUnit.NANOSECONDS.toMillis(turn.stillNanos));
    }

    /** A part got stuck, or goes on after that long. */
    private record Turn(String part, Progress to, long stillNanos) {}

    /** One part and how long it has stood still. Timer thread. */
    private static final class Watched {
        private final String name;
        private final HealthCheck vital;
        private long stillNanos;
        private boolean stuck;

        Watched(String name, HealthCheck vital) {
            this.name = name;
            this.vital = vital;
        }

        Optional<Turn> look(long passedNanos, long patienceNanos) {
            boolean wasStuck = stuck;
            boolean still = vital.standsStill();
            if (still) {
                stillNanos += passedNanos;
            }
            stuck = still && stillNanos >= patienceNanos;
            Optional<Turn> turn = stuck == wasStuck
                    ? Optional.empty()
                    : Optional.of(new Turn(name, stuck ? Progress.STUCK : Progress.MOVING, stillNanos));
            if (!still) {
                stillNanos = 0;
            }
            return turn;
        }
    }
}
