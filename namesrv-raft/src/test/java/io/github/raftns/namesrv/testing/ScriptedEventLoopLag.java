package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.request.health.EventLoopLag;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.OptionalLong;

/** Fakes event loops that have no lag unless the test sets one. For one thread. */
public final class ScriptedEventLoopLag implements EventLoopLag {
    private final MonotonicClock clock;
    private OptionalLong unreadSince = OptionalLong.empty();
    private OptionalLong caughtUp = OptionalLong.empty();

    public ScriptedEventLoopLag(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Nothing is read from now on. */
    public void fallBehind() {
        unreadSince = OptionalLong.of(clock.nanoTime());
    }

    public void catchUp() {
        unreadSince = OptionalLong.empty();
        caughtUp = OptionalLong.of(clock.nanoTime());
    }

    @Override
    public long behindNanos() {
        return clock.nanoTime() - unreadSince.orElseGet(clock::nanoTime);
    }

    @Override
    public boolean wasBehindSince(long nanos) {
        return unreadSince.isPresent() || caughtUp.orElse(nanos) - nanos > 0;
    }
}
