package io.github.raftns.bench.outage;

import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.rocketmq.StockProxy;
import java.time.Duration;
import java.util.List;

/**
 * Puts an event at the same point of every proxy's cycle. A proxy refreshes a route that is in use 20 s after its last
 * lookup, so a side without the agent would otherwise be up to 20 s better or worse by chance.
 */
final class ProxyCacheCycle {
    static final Duration PERIOD = Duration.ofSeconds(20);

    /** The next refresh then comes after a fence, and within a pause of 25 s. */
    private static final Duration EVENT_AFTER_REFRESH = Duration.ofSeconds(5);

    private long beginNanos;

    /** Begins the cycle of these routes. Applications must use them before the period has passed. */
    void include(StockProxy proxy, List<String> topics) {
        topics.forEach(proxy::route);
        beginNanos = System.nanoTime();
    }

    void awaitTimeForEvent() {
        DueTime.after(Timeline.LEAD_IN);
        long now = System.nanoTime();
        DueTime.await(now + Math.floorMod(beginNanos + EVENT_AFTER_REFRESH.toNanos() - now, PERIOD.toNanos()));
    }
}
