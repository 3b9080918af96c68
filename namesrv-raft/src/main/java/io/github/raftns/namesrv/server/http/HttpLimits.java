package io.github.raftns.namesrv.server.http;

import java.time.Duration;

/**
 * Limits the connections, memory and time that the clients of the HTTP port can use.
 *
 * @param connections open connections; one more closes the connection that has waited longest for its client
 * @param inFlight unanswered requests of one worker; one more gets 503. Those of all workers together must stay well
 *     below {@code connections}, because their connections are never closed to make room
 * @param unsentBytes the size of all responses that clients have not read yet; beyond it the oldest is dropped
 * @param clientTimeout the time to send a whole request, idle time included, and again to read the response
 */
public record HttpLimits(int connections, int inFlight, long unsentBytes, Duration clientTimeout) {
    public static final HttpLimits DEFAULT = new HttpLimits(512, 64, 16 << 20, Duration.ofSeconds(30));

    /** The request line has room for two of the longest names, percent-encoded. */
    static final int REQUEST_LINE_BYTES = 32 << 10;

    /** The limit is generous, because browsers also send the cookies of other programs on the same host. */
    static final int HEADER_BYTES = 32 << 10;

    /** Limits a request's header and trailer fields, since even the shortest takes over a hundred bytes of heap. */
    static final int FIELDS = 128;

    static final int BODY_BYTES = 64 << 10;

    /** Returns these limits for another number of connections. Each worker may use at most half of them. */
    public HttpLimits withConnections(int max) {
        return new HttpLimits(max, Math.max(1, Math.min(inFlight, max / 2)), unsentBytes, clientTimeout);
    }
}
