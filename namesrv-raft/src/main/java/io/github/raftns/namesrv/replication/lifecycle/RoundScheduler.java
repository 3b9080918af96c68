package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.rpc.time.Timers;
import java.time.Duration;

/** Starts the next round after the last has ended: after a long pause, or a short one once woken. Thread-safe. */
final class RoundScheduler {
    interface Round {
        /** @param woken whether it was asked for, and is not merely due */
        void begin(boolean woken);
    }

    private final Timers timers;
    private final Duration interval;
    private final Duration shortInterval;
    private final Round round;
    private boolean inRound = true; // the first round is started by the owner
    private boolean woken;

    /** Counts the pauses, so that of two timers for the same pause only the first starts a round. */
    private long pause;

    RoundScheduler(Timers timers, Duration interval, Duration shortInterval, Round round) {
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
        timers.after(delay, () -> endPause(scheduledIn));
    }

    private void endPause(long which) {
        boolean wasWoken;
        synchronized (this) {
            if (which != pause) {
                return;
            }
            pause++;
            inRound = true;
            wasWoken = woken;
            woken = false;
        }
        round.begin(wasWoken);
    }
}
