package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.rpc.time.Timers;
import java.time.Duration;

/** Starts the next round after the last has ended: after a long pause, or a short one once woken. Thread-safe. */
final class RoundScheduler {
    private final Timers timers;
    private final Duration interval;
    private final Duration shortInterval;
    private final Runnable round;
    private boolean inRound = true; // the first round is started by the owner
    private boolean woken;

    /** Counts the pauses, so that of two timers for the same pause only the first starts a round. */
    private long pause;

    RoundScheduler(Timers timers, Duration interval, Duration shortInterval, Runnable round) {
        this.timers = timers;
        this.interval = interval;
        this.shortInterval = shortInterval;
        this.round = round;
    }

    synchronized void wake() {
        if (!woken && !inRound) {
            schedule(shortInterval);
        }
        woken = true;
    }

    synchronized void ended() {
        inRound = false;
        schedule(woken ? shortInterval : interval);
    }

    private void schedule(Duration delay) {
        long scheduledIn = pause;
        timers.after(delay, () -> {
            if (endPause(scheduledIn)) {
                round.run();
            }
        });
    }

    private synchronized boolean endPause(long which) {
        if (which != pause) {
            return false;
        }
        pause++;
        inRound = true;
        woken = false;
        return true;
    }
}
