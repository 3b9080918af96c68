package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.request.session.SessionLimits;
import java.time.Duration;

/**
 * Holds the timeouts and size limits of the request handlers.
 *
 * @param maxStaleness after this long without leader contact, a node no longer claims that an unknown topic does not
 *     exist
 * @param unknownTopicWait how long such a node parks a lookup of an unknown topic before it closes the connection; less
 *     than the client's timeout of 3 s
 * @param renewalFreshness a node that is at most this far behind the leader may acknowledge an unchanged registration
 *     itself; any other node asks the leader
 * @param offeredBytesMin for a body of at least this size, a follower sends an offer to the leader before it parses the
 *     body
 * @param sessionIdle how long a session may stay unused before it can be evicted; reported to the client that opens one
 * @param hostSharePercent how many of the sessions one host may hold
 */
public record HandlerLimits(
        Duration maxStaleness,
        Duration unknownTopicWait,
        Duration renewalFreshness,
        int offeredBytesMin,
        Duration sessionIdle,
        int hostSharePercent) {

    public static final HandlerLimits DEFAULT = new HandlerLimits(
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            64 << 10,
            SessionLimits.DEFAULT.idle(),
            100);

    /** Returns the defaults with the two limits that a node's configuration sets. */
    public static HandlerLimits of(Duration maxStaleness, int hostSharePercent) {
        return new HandlerLimits(
                maxStaleness,
                DEFAULT.unknownTopicWait,
                DEFAULT.renewalFreshness,
                DEFAULT.offeredBytesMin,
                DEFAULT.sessionIdle,
                hostSharePercent);
    }
}
