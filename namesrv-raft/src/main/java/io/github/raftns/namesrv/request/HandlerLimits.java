package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.session.SessionLimits;
import java.time.Duration;

/**
 * What the handlers go by.
 *
 * @param maxStaleness a node that has heard no leader for longer is not sure that a topic it does not know does not
 *     exist (R5)
 * @param unknownTopicHold how long a lookup of such a topic is held before its connection is closed; below the 3 s a
 *     client waits
 * @param renewalFreshness on a node whose state is known to be no more than this behind a leader's, a registration that
 *     adds nothing is a renewal; on another one the leader says so (design D8)
 * @param cachedFingerprints fingerprints kept of all brokers together
 * @param offeredBytes the registration of an unknown broker with a body of this size or more is offered to the leader
 *     before it is read here and sent there: its broker tells every node
 * @param sessionIdle told to whoever opens a session: unused for so long, it may be evicted
 */
public record HandlerLimits(
        Duration maxStaleness,
        Duration unknownTopicHold,
        Duration renewalFreshness,
        int cachedFingerprints,
        int offeredBytes,
        Duration sessionIdle) {
    /** How many chunks of one broker's split registration a node remembers, and so recognises when they repeat. */
    public static final int CHUNKS_MAX = 128;

    public static final HandlerLimits DEFAULT = new HandlerLimits(
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            262_144,
            64 << 10,
            SessionLimits.DEFAULT.idle());
}
