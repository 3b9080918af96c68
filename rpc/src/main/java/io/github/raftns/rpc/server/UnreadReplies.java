package io.github.raftns.rpc.server;

import io.github.raftns.rpc.model.EncodedBody;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits the total bytes that wait to be sent to peers that do not read, and picks the connections to close when there
 * are too many. Each connection has its own limit, but a thousand together could still take the memory that all others
 * need. A large body counts once, however many connections wait for it.
 *
 * <p>Any event loop; the lock is taken only for peers that are behind.
 */
final class UnreadReplies {
    /** A connection that alone holds more than the limit divided by this is closed before any other. */
    private static final int LARGE_SHARE = 8;

    /** Holds what waits for one connection. */
    private record Backlog(long ownBytes, List<EncodedBody> largeBodies) {
        long bytes() {
            return ownBytes
                    + largeBodies.stream().mapToLong(EncodedBody::length).sum();
        }
    }

    private final long bytesMax;
    private final Map<ServerConnection, Backlog> behind = new LinkedHashMap<>();
    private final IdentityHashMap<EncodedBody, Integer> uses = new IdentityHashMap<>();
    private final Set<ServerConnection> picked = new LinkedHashSet<>();
    private long bytes;

    UnreadReplies(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Records what waits for a connection. One that was behind already keeps its place in the order of closing.
     *
     * @return the connections to close to get back within the limit: first those with a large share, then those that
     *     have been behind for longest
     */
    synchronized List<ServerConnection> fellBehind(
            ServerConnection connection, long ownBytes, List<EncodedBody> largeBodies) {
        Backlog now = new Backlog(ownBytes, largeBodies);
        add(now);
        subtract(behind.put(connection, now));
        List<ServerConnection> tooMany = new ArrayList<>();
        pickThoseAbove(bytesMax / LARGE_SHARE, tooMany);
        pickThoseAbove(0, tooMany);
        picked.addAll(tooMany);
        return tooMany;
    }

    private void pickThoseAbove(long backlogBytes, List<ServerConnection> tooMany) {
        Iterator<Map.Entry<ServerConnection, Backlog>> eldest =
                behind.entrySet().iterator();
        while (bytes > bytesMax && eldest.hasNext()) {
            Map.Entry<ServerConnection, Backlog> next = eldest.next();
            if (next.getValue().bytes() > backlogBytes) {
                subtract(next.getValue());
                tooMany.add(next.getKey());
                eldest.remove();
            }
        }
    }

    /** Returns the connections that were picked and are still open, so that their bytes are still held. */
    synchronized List<ServerConnection> stillToClose() {
        return List.copyOf(picked);
    }

    /** Stops counting a connection whose peer has read. If it falls behind again, it is the last to be closed. */
    synchronized void caughtUp(ServerConnection connection) {
        subtract(behind.remove(connection));
    }

    synchronized void closed(ServerConnection connection) {
        picked.remove(connection);
        caughtUp(connection);
    }

    private void add(Backlog backlog) {
        bytes += backlog.ownBytes();
        for (EncodedBody body : backlog.largeBodies()) {
            if (uses.merge(body, 1, Integer::sum) == 1) {
                bytes += body.length();
            }
        }
    }

    /** @param backlog null if the connection was not behind */
    private void subtract(Backlog backlog) {
        if (backlog == null) {
            return;
        }
        bytes -= backlog.ownBytes();
        for (EncodedBody body : backlog.largeBodies()) {
            if (uses.compute(body, (same, count) -> count == 1 ? null : count - 1) == null) {
                bytes -= body.length();
            }
        }
    }
}
