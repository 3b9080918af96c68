package io.github.raftns.namesrv.server.http;

import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Keeps the connections of the HTTP port within their limits by closing those that have waited longest for their
 * clients. A new connection is never refused, so clients that stall cannot lock out a probe. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that is closed on its own loop is closed at once
final class OpenConnections {
    private final HttpLimits limits;
    /** The unsent bytes of each connection that waits for its client, the longest wait first. */
    private final Map<Channel, Integer> waiting = new LinkedHashMap<>();

    private int open;
    private long unsentBytes;

    OpenConnections(HttpLimits limits) {
        this.limits = limits;
    }

    void add(Channel channel) {
        open++;
        channel.closeFuture().addListener(closed -> {
            open--;
            stopWaiting(channel);
        });
        if (open > limits.connections()) {
            waiting.keySet().stream().findFirst().ifPresent(this::drop);
        }
    }

    /** @param unsent the size of the response that the client must take, or 0 if it must send a request */
    void waitForClient(Channel channel, int unsent) {
        stopWaiting(channel);
        while (unsentBytes > 0 && unsentBytes + unsent > limits.unsentBytes() && unsent > 0) {
            drop(waiting.entrySet().stream()
                    .filter(entry -> entry.getValue() > 0)
                    .findFirst()
                    .orElseThrow()
                    .getKey());
        }
        waiting.put(channel, unsent);
        unsentBytes += unsent;
    }

    void stopWaiting(Channel channel) {
        Integer unsent = waiting.remove(channel);
        if (unsent != null) {
            unsentBytes -= unsent;
        }
    }

    private void drop(Channel channel) {
        stopWaiting(channel);
        channel.pipeline().firstContext().close(); // past TLS, which would wait for the client to read
    }
}
