package io.github.raftns.bench.outage;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Puts an event at a fixed point of a proxy's cycle. A proxy refreshes a route at its first use 20 s after the last
 * lookup, so a side without the agent would otherwise be up to 20 s better or worse by chance. A pause in the use of a
 * route shifts the cycle, so the point is read from the proxy's cache.
 */
final class ProxyCacheCycle {
    static final Duration PERIOD = Duration.ofSeconds(20);

    /** The next refresh then comes after a fence, and within a pause of 25 s. */
    private static final long AGE_AT_EVENT_SECONDS = 5;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

    private ProxyCacheCycle() {}

    /**
     * @param ages gives the whole seconds since the proxy's last lookup of each topic
     * @throws IllegalStateException if the routes do not reach that point together
     */
    static void awaitTimeForEvent(Callable<List<Long>> ages) {
        await("the proxy to refresh a route")
                .atMost(PERIOD.multipliedBy(2))
                .pollInterval(CHECK_INTERVAL)
                .until(ages, all -> Collections.min(all) < AGE_AT_EVENT_SECONDS);
        List<Long> atEvent = await("the time for the event")
                .atMost(PERIOD)
                .pollInterval(CHECK_INTERVAL)
                .until(ages, all -> Collections.min(all) >= AGE_AT_EVENT_SECONDS);
        if (Collections.max(atEvent) > AGE_AT_EVENT_SECONDS) {
            throw new IllegalStateException("the proxy's routes are " + atEvent + " s old instead of "
                    + AGE_AT_EVENT_SECONDS + " s, so the sides cannot be compared; run this again on an idle machine");
        }
    }
}
