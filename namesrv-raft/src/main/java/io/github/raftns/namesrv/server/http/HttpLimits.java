package io.github.raftns.namesrv.server.http;

import java.time.Duration;

/**
 * Bounds what the clients of the HTTP port can hold.
 *
 * @param connections one more closes the connection that has waited longest for its client
 * @param inFlight unanswered requests of one worker; one more gets 503. Those of all workers together must stay well
 *     below {@code connections}, because their connections are never closed to make room
 * @param unsentBytes of all responses that clients have not taken yet; beyond it the oldest is dropped
 * @param clientTimeout for a client to send a whole request, idle time included, and again to take the response
 */
public record HttpLimits(int connections, int inFlight, long unsentBytes, Duration clientTimeout) {
    public static final HttpLimits DEFAULT = new HttpLimits(512, 64, 16 << 20, Duration.ofSeconds(30));

    /** Enough for two of the longest names, percent-encoded. */
    static final int REQUEST_LINE_BYTES = 32 << 10;

    /** Browsers also send the cookies of other programs on the same host. */
    static final int HEADER_BYTES = 32 << 10;

    /** Of the headers and trailers of a request. Even the shortest field takes over a hundred bytes of heap. */
    static final int FIELDS = 128;

    static final int BODY_BYTES = 64 << 10;

    /** Returns these limits for another number of connections, of which at most half have a request in flight. */
    public HttpLimits withConnections(int max) {
        return new HttpLimits(max, Math.max(1, Math.min(inFlight, max / 2)), unsentBytes, clientTimeout);
    }
}
