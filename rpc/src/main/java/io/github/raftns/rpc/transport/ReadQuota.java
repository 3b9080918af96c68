package io.github.raftns.rpc.transport;

import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Times and counts the turns that one event loop gives to its connections. In a turn, the loop handles the frames of
 * one connection. A turn is bounded by time and not by frames, because a listing costs as much as hundreds of lookups.
 */
public final class ReadQuota {
    static final Duration TURN = Duration.ofMillis(1);

    /** The clock is read only once in this many frames, so that it does not slow lookups down. */
    static final int FRAMES_PER_CHECK = 4;

    private static final long TURN_NANOS = TURN.toNanos();

    private final MonotonicClock clock;
    private final AtomicLong ended = new AtomicLong();

    ReadQuota(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Returns turns that last as long as there are frames. */
    static ReadQuota unbounded() {
        return new ReadQuota(() -> 0);
    }

    /** Returns how many turns have ended. It rises while the loop is busy, but not while it is stuck. Any thread. */
    public long ended() {
        return ended.get();
    }

    /** The present turn of one connection. Event loop only. */
    final class Turn {
        private int frames;
        private long begunNanos;

        /** Returns whether another frame may be handled. The first call begins the turn. */
        boolean admitsFrame() {
            int earlier = frames++;
            if (earlier == 0) {
                begunNanos = clock.nanoTime();
                return true;
            }
            return earlier % FRAMES_PER_CHECK != 0 || clock.nanoTime() - begunNanos < TURN_NANOS;
        }

        void end() {
            frames = 0;
            ended.incrementAndGet();
        }
    }
}
