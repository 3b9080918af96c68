package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsDetector;
import io.github.raftns.rpc.tls.TlsMode;
import io.netty.channel.ChannelHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Puts mutual TLS in front of bolt at both ends of every Raft connection, and tracks which connections are plain. Bolt's
 * own TLS checks no names and cannot mix with plain connections.
 *
 * <p>A permissive node accepts both kinds and dials TLS. If that fails, it dials plain until a plain connection to
 * that address ends, none can be made, or the peer's host dials in with TLS. A peer that restarts causes all three.
 * Thread-safe.
 */
public final class PeerTls {
    /** Receives each connection that was refused because of TLS. */
    @FunctionalInterface
    public interface Refusals {
        /** @param dialled whether this node had dialled */
        void refused(String host, boolean dialled, String reason);
    }

    private final ServerTls tls;
    private final Refusals refusals;
    private final Set<PeerConnection> open = ConcurrentHashMap.newKeySet();
    private final Set<InetSocketAddress> dialPlain = ConcurrentHashMap.newKeySet();

    /** @param tls from {@link ServerTls#loadMutual}, or disabled */
    public PeerTls(ServerTls tls, Refusals refusals) {
        this.tls = tls;
        this.refusals = refusals;
    }

    public static PeerTls disabled() {
        return new PeerTls(ServerTls.disabled(), (host, dialled, reason) -> {});
    }

    /** Returns the handlers that come first in an accepted connection. */
    List<ChannelHandler> accepting() {
        return tls.mode() == TlsMode.DISABLED ? List.of() : List.of(new TlsDetector(tls, tls.mode()), newConnection());
    }

    /** Returns the handlers that come first in a dialled connection. */
    List<ChannelHandler> dialling() {
        return tls.mode() == TlsMode.DISABLED ? List.of() : List.of(newConnection());
    }

    private PeerConnection newConnection() {
        return new PeerConnection(tls, refusals, open, dialPlain);
    }

    /** Describes the plain connections, once for each address and direction. None count while TLS is disabled. */
    public List<String> plainConnections() {
        return open.stream()
                .filter(PeerConnection::isPlain)
                .map(PeerConnection::toString)
                .distinct()
                .sorted()
                .toList();
    }

    /** Closes the connections whose certificates would be refused now. */
    public void closeUntrusted() {
        open.forEach(PeerConnection::closeIfUntrusted);
    }
}
