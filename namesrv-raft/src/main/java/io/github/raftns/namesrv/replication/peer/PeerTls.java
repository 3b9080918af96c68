package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsDetector;
import io.github.raftns.rpc.tls.TlsMode;
import io.netty.channel.ChannelHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Puts mutual TLS in front of bolt at both ends of every Raft connection, and tracks which connections are plain. Bolt's
 * own TLS checks no names and cannot mix with plain connections.
 *
 * <p>While a cluster is upgraded from 0.7.0, a node accepts both kinds and dials TLS. If that fails, it dials plain
 * until a plain connection to that address ends, none can be made, or the peer's host dials in with TLS. A peer that
 * restarts causes all three. Thread-safe.
 */
public final class PeerTls {
    /** Says what a node does with a peer that speaks no TLS. */
    public enum PlainPeers {
        ACCEPTED,
        REFUSED,
        /** The node has not read its data yet. It closes the connection, but reports no refusal. */
        UNDECIDED
    }

    /** Receives each connection that was refused because of TLS. */
    @FunctionalInterface
    public interface Refusals {
        /** @param dialled whether this node had dialled */
        void refused(String host, boolean dialled, String reason);
    }

    final ServerTls certificates;
    final Refusals refusals;
    final FailedHandshakes failedHandshakes;
    final Set<PeerConnection> open = ConcurrentHashMap.newKeySet();
    final Set<InetSocketAddress> dialPlain = ConcurrentHashMap.newKeySet();
    private final Supplier<PlainPeers> plainPeers;

    /** @param plainPeers asked for each connection, on its event loop */
    public PeerTls(ServerTls certificates, Supplier<PlainPeers> plainPeers, Refusals refusals, MonotonicClock clock) {
        this.certificates = certificates;
        this.plainPeers = plainPeers;
        this.refusals = refusals;
        failedHandshakes = new FailedHandshakes(clock, dialPlain::contains);
    }

    /** Returns an instance that neither speaks nor demands TLS. Only tests and benchmarks use it. */
    public static PeerTls disabled() {
        return new PeerTls(ServerTls.disabled(), () -> PlainPeers.ACCEPTED, (host, dialled, reason) -> {}, () -> 0);
    }

    PlainPeers plainPeers() {
        return plainPeers.get();
    }

    public boolean acceptsPlain() {
        return plainPeers() == PlainPeers.ACCEPTED;
    }

    /** Returns the handlers that come first in an accepted connection. */
    List<ChannelHandler> accepting() {
        return List.of(new TlsDetector(certificates, TlsMode.PERMISSIVE), new PeerConnection(this));
    }

    /** Returns the handlers that come first in a dialled connection. */
    List<ChannelHandler> dialling() {
        return List.of(new PeerConnection(this));
    }

    /** Counts the plain connections, once for each address and direction. */
    public long plainLinks() {
        return open.stream()
                .filter(PeerConnection::isPlain)
                .map(PeerConnection::toString)
                .distinct()
                .count();
    }

    /** Returns a line for each peer with which this node cannot agree on a certificate. */
    public List<String> certificateProblems() {
        return failedHandshakes.overCertificates();
    }

    /** Returns a line for each peer that this node cannot talk to because it speaks no TLS. */
    public List<String> peersWithoutTls() {
        return acceptsPlain() ? List.of() : failedHandshakes.withoutTls();
    }

    /** Closes the connections that would be refused now. */
    public void closeUntrusted() {
        open.forEach(PeerConnection::closeIfUntrusted);
    }

    /** Closes the plain connections, so that both ends try TLS again. Call it when the certificates have changed. */
    public void redialWithTls() {
        open.stream().filter(PeerConnection::isPlain).forEach(PeerConnection::close);
    }
}
