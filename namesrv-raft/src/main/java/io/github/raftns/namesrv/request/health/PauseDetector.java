package io.github.raftns.namesrv.request.health;

import io.github.raftns.namesrv.request.ReplyHistory;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;

/**
 * Tells the request handlers whether the process has just paused: stopped, suspended, or in a long garbage collection.
 * Requests read after a pause are old, and a broker that closed its connection meanwhile may only have timed out on
 * this node, although by this node's clock it was answered at once.
 *
 * <p>A pause shows as a timer task that runs late. Any thread.
 */
public final class PauseDetector {
    /** How often the timer task runs. */
    public static final Duration TICK = Duration.ofMillis(500);

    private final MonotonicClock clock;
    private final ThreadPauseDetector timerThread;

    public PauseDetector(MonotonicClock clock) {
        this.clock = clock;
        // No broker times out in a shorter pause.
        this.timerThread = new ThreadPauseDetector(TICK, ReplyHistory.LATE, clock.nanoTime());
    }

    /** Starts the timer task. A slow start before this call is no pause, since no request was accepted yet. */
    public Timers.Timer start(Timers timers) {
        timerThread.reset(clock.nanoTime());
        return timers.every(TICK, this::tick);
    }

    /** Records a run of the timer task. Only one thread may call it. */
    public void tick() {
        timerThread.onRun(clock.nanoTime(), gapNanos -> {});
    }

    /** Returns whether a pause ended within {@link ReplyHistory#MEMORY}, even before the timer task notices. */
    public boolean isRecent() {
        return timerThread.nanosSincePause(clock.nanoTime()) <= ReplyHistory.MEMORY.toNanos();
    }

    /** Returns a time within the last pause or at its end. Valid only while {@link #isRecent} is true. */
    public long endedNanos() {
        return timerThread.pauseEndNanos(clock.nanoTime());
    }
}
