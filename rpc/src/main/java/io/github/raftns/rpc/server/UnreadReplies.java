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
 * <p>Any event loop; the lock is taken only for large bodies, and for peers that are behind.
 */
final class UnreadReplies {
    /** A connection that alone holds more than the limit divided by this is closed before any other. */
    private static final int LARGE_SHARE = 8;

    /** Holds what waits for one connection. */
    private static final class Backlog {
        /** How many of the connection's replies have each large body. */
        private final IdentityHashMap<EncodedBody, Integer> largeBodies = new IdentityHashMap<>(1);

        private long ownBytes;
    }

    private final long bytesMax;

    /** In the order of closing. */
    private final LinkedHashMap<ServerConnection, Backlog> behind = new LinkedHashMap<>();

    /** How many connections wait for each large body. */
    private final IdentityHashMap<EncodedBody, Integer> waiters = new IdentityHashMap<>();

    /** The connections that are to be closed, and no longer count. */
    private final Set<ServerConnection> picked = new LinkedHashSet<>();

    private long bytes;

    UnreadReplies(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Counts the large body of a reply, until {@link #release}. */
    synchronized void hold(ServerConnection connection, EncodedBody body) {
        if (!picked.contains(connection) && addUse(backlogOf(connection).largeBodies, body) && addUse(waiters, body)) {
            bytes += body.length();
        }
    }

    synchronized void release(ServerConnection connection, EncodedBody body) {
        Backlog backlog = behind.get(connection);
        if (backlog != null && removeUse(backlog.largeBodies, body)) {
            stopWaiting(body);
            forgetIfEmpty(connection, backlog);
        }
    }

    /**
     * Records how many bytes wait for a connection besides its large bodies. One that was behind already keeps its
     * place in the order of closing.
     *
     * @return the connections to close to get back within the limit: first those with a large share, then those that
     *     have not read for longest
     */
    synchronized List<ServerConnection> count(ServerConnection connection, long ownBytes) {
        if (picked.contains(connection)) {
            return List.of();
        }
        Backlog backlog = backlogOf(connection);
        bytes += ownBytes - backlog.ownBytes;
        backlog.ownBytes = ownBytes;
        forgetIfEmpty(connection, backlog);
        List<ServerConnection> tooMany = new ArrayList<>();
        pickThoseAbove(bytesMax / LARGE_SHARE, tooMany);
        pickThoseAbove(0, tooMany);
        return tooMany;
    }

    /** Makes a connection whose peer has read the last to be closed. */
    synchronized void hasRead(ServerConnection connection) {
        Backlog backlog = behind.get(connection);
        if (backlog != null) {
            behind.putLast(connection, backlog);
        }
    }

    /** Returns the connections that were picked and are still open, so that their bytes are still held. */
    synchronized List<ServerConnection> stillToClose() {
        return List.copyOf(picked);
    }

    synchronized void closed(ServerConnection connection) {
        picked.remove(connection);
        Backlog backlog = behind.remove(connection);
        if (backlog != null) {
            subtract(backlog);
        }
    }

    private void pickThoseAbove(long share, List<ServerConnection> tooMany) {
        Iterator<Map.Entry<ServerConnection, Backlog>> eldest =
                behind.entrySet().iterator();
        while (bytes > bytesMax && eldest.hasNext()) {
            Map.Entry<ServerConnection, Backlog> next = eldest.next();
            if (shareOf(next.getValue()) > share) {
                subtract(next.getValue());
                picked.add(next.getKey());
                tooMany.add(next.getKey());
                eldest.remove();
            }
        }
    }

    /** Returns the bytes that closing the connection would free. */
    private long shareOf(Backlog backlog) {
        return backlog.ownBytes
                + backlog.largeBodies.keySet().stream()
                        .filter(body -> waiters.get(body) == 1)
                        .mapToLong(EncodedBody::length)
                        .sum();
    }

    private Backlog backlogOf(ServerConnection connection) {
        return behind.computeIfAbsent(connection, first -> new Backlog());
    }

    private void forgetIfEmpty(ServerConnection connection, Backlog backlog) {
        if (backlog.ownBytes == 0 && backlog.largeBodies.isEmpty()) {
            behind.remove(connection);
        }
    }

    private void subtract(Backlog backlog) {
        bytes -= backlog.ownBytes;
        backlog.largeBodies.keySet().forEach(this::stopWaiting);
    }

    private void stopWaiting(EncodedBody body) {
        if (removeUse(waiters, body)) {
            bytes -= body.length();
        }
    }

    /** Returns whether this is the first use of the body. */
    private static boolean addUse(IdentityHashMap<EncodedBody, Integer> uses, EncodedBody body) {
        return uses.merge(body, 1, Integer::sum) == 1;
    }

    /** Returns whether that was the last use of the body. */
    private static boolean removeUse(IdentityHashMap<EncodedBody, Integer> uses, EncodedBody body) {
        return uses.compute(body, (same, count) -> count == 1 ? null : count - 1) == null;
    }
}
