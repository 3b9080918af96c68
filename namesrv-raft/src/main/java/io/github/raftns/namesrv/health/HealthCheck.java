package io.github.raftns.namesrv.health;

import io.github.raftns.namesrv.metrics.StallDetector;
import io.github.raftns.namesrv.metrics.WatchedSection;
import java.util.concurrent.Executor;

/** Something without which a node is dead. */
public interface HealthCheck {
    /**
     * Looks at it. Called by the watchdog's thread alone, look by look; never blocks.
     *
     * @return true when it had something to do at the last look, has still, and has got nowhere meanwhile
     */
    boolean isStalled();

    /** Work that must end. Nothing to do is no standstill. */
    static HealthCheck of(WatchedSection section) {
        return new StallDetector(section)::standsStill;
    }

    /** A thread that must take the task it is given, whatever else it does. One that has ended is not stuck. */
    static HealthCheck echo(Executor thread) {
        return new ExecutorHealthCheck(thread);
    }
}
