package io.github.raftns.bench.outage;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.lab.process.DueTime;
import java.time.Duration;

/**
 * Spreads the starts of a side's applications evenly over the cycle of the client's timers. They start at multiples of
 * one step of the wall clock, so those of all sides poll at the same moments.
 */
record Phases(int applications, Duration cycle) {
    /** A consumer polls every 30 s and rebalances every 20 s, so its phases repeat after this time. */
    private static final Duration CONSUMER_CYCLE = Duration.ofSeconds(60);

    /** A new broker registers at another moment on each side, so its consumers need closer phases. */
    private static final int CONSUMERS_FACTOR = 4;

    private static final int RACING_PRODUCERS = 10;

    /** Tells whether a race in the client's avoidance of slow brokers decides how many sends of a producer fail. */
    static boolean races(ApplicationKind kind, Event event) {
        return event.isFault() && kind.side().isAtItsBest() && kind.client().equals(Outage.OLD_CLIENT);
    }

    static Phases of(ApplicationKind kind, Event event, int applications) {
        Side side = kind.side();
        if (applications == 1 || side.hasAgent()) {
            return new Phases(1, Duration.ofMillis(1));
        }
        return event.isAddition()
                ? new Phases(CONSUMERS_FACTOR * applications, CONSUMER_CYCLE)
                : new Phases(races(kind, event) ? RACING_PRODUCERS : applications, side.poll());
    }

    Duration step() {
        return cycle.dividedBy(applications);
    }

    boolean takesLong() {
        return cycle.compareTo(Side.DEFAULT_POLL) >= 0;
    }

    /** Waits until 7 s before a poll, for steps of 10 s. So no poll races a fence after 5 or 10 s, or a fault's end. */
    void awaitMomentOfEvent() {
        long step = step().toMillis();
        DueTime.after(Duration.ofMillis(Math.floorMod(step * 3 / 10 - System.currentTimeMillis(), step)));
    }
}
