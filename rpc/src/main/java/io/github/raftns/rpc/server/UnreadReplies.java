package io.github.raftns.rpc.server;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the total bytes that wait to be sent to peers that do not read, and picks the connections to close when there
 * are too many. Each connection has its own limit, but a thousand together could still take the memory that all others
 * need. Any event loop; the lock is taken only for peers that are behind.
 */
final class UnreadReplies {
    /** A connection that alone holds more than the limit divided by this is closed before any other. */
    private static final int LARGE_SHARE = 8;

    private final long bytesMax;
    private final Map<ServerConnection, Long> behind = new LinkedHashMap<>();
    private long bytes;

    UnreadReplies(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Records how many bytes wait for a connection. One that was behind already keeps its place in the order of closing.
     *
     * @return the connections to close to get back within the limit: first those with a large share, then those that
     *     have been behind for longest
     */
    synchronized List<ServerConnection> fellBehind(ServerConnection connection, long unsentBytes) {
        Long before = behind.put(connection, unsentBytes);
        bytes += unsentBytes - (before == null ? 0 : before);
        List<ServerConnection> tooMany = new ArrayList<>();
        endThoseAbove(bytesMax / LARGE_SHARE, tooMany);
        endThoseAbove(0, tooMany);
        return tooMany;
    }

    private void endThoseAbove(long ownBytes, List<ServerConnection> ended) {
        Iterator<Map.Entry<ServerConnection, Long>> eldest = behind.entrySet().iterator();
        while (bytes > bytesMax && eldest.hasNext()) {
            Map.Entry<ServerConnection, Long> next = eldest.next();
            if (next.getValue() > ownBytes) {
                bytes -= next.getValue();
                ended.add(next.getKey());
                eldest.remove();
            }
        }
    }

    /** Stops counting a connection that has caught up or closed. */
    synchronized void caughtUp(ServerConnection connection) {
        Long unsentBytes = behind.remove(connection);
        if (unsentBytes != null) {
            bytes -= unsentBytes;
        }
    }
}
