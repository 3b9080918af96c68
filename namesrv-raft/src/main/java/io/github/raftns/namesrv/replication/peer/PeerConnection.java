package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.tls.ClusterKey;
import io.github.raftns.rpc.tls.TlsFailures;
import io.github.raftns.rpc.transport.HostShares;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the TLS state of one Raft connection for {@link PeerTls}. It starts TLS on a dialled connection, drops the
 * data of a refused peer, and reports the reason. It runs on the event loop, except where a method says otherwise.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed channel closes, which channelInactive handles
final class PeerConnection extends ChannelDuplexHandler {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

    private static final String WRONG_KEY =
            "it has another cluster key; all nodes need the same " + ClusterKey.FILE_NAME;

    private final PeerTls tls;

    // These fields are written before the connection is added to the set of open ones.
    private Channel channel;
    private String host;
    private InetSocketAddress dialled; // null if the peer has dialled

    private volatile SslHandler encryption; // null if plain, or not known yet
    private volatile boolean hasRead;
    private volatile boolean refused;
    /** Whether the connection ends for a reason that says nothing about the peer's TLS. */
    private boolean givenUp;

    private Optional<String> certificateProblem = Optional.empty();

    PeerConnection(PeerTls tls) {
        this.tls = tls;
    }

    @Override
    public void connect(
            ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        dialled = (InetSocketAddress) remote;
        boolean acceptsPlain = tls.acceptsPlain();
        if (!acceptsPlain || !tls.dialPlain.contains(dialled)) {
            encryption = tls.certificates.newClientHandler().orElse(null);
        }
        if (encryption != null) {
            context.pipeline().addFirst(encryption);
        } else if (!acceptsPlain) {
            promise.setFailure(new ConnectException("this node has no cluster key"));
            return;
        }
        context.connect(remote, local, promise).addListener(done -> {
            if (!done.isSuccess()) {
                tls.dialPlain.remove(dialled);
                tls.failedHandshakes.remove(dialled);
            }
        });
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        givenUp |= !refused && context.channel().isActive();
        context.close(promise);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        channel = context.channel();
        host = HostShares.hostOf(channel);
        tls.open.add(this);
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!hasRead) {
            encryption = context.pipeline().get(SslHandler.class);
            hasRead = true;
            if (encryption == null && tls.plainPeers() == PeerTls.PlainPeers.UNDECIDED) {
                refused = true;
                channel.close();
            }
            if (encryption != null && dialled == null) {
                closeIfUntrusted(); // it was checked at its handshake, and the certificates may have changed since
            } else {
                whyUntrusted().ifPresent(this::refuse);
            }
            if (dialled != null && encryption != null && !refused) {
                tls.failedHandshakes.remove(dialled);
            }
        }
        if (refused) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            givenUp |= handshake.cause() instanceof SslHandshakeTimeoutException;
            endAfter(handshake.cause());
        } else if (event instanceof SslHandshakeCompletionEvent && dialled == null) {
            encryption = context.pipeline().get(SslHandler.class);
            whyUntrusted().ifPresent(this::refuse); // a handshake that resumes a session verifies no certificate
            redialWithTls();
        }
        context.fireUserEventTriggered(event);
    }

    /** Closes the plain connections that this node dialled to the peer's host, which has just shown that it has TLS. */
    private void redialWithTls() {
        tls.dialPlain.removeIf(address -> address.getAddress().getHostAddress().equals(host));
        tls.open.stream()
                .filter(other -> other.dialled != null && other.isPlain() && other.host.equals(host))
                .forEach(other -> other.channel.close());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (TlsFailures.reason(cause).isPresent()) {
            endAfter(cause);
        } else if (encryption != null && !hasRead && cause instanceof IOException) {
            context.close(); // a peer without TLS resets the connection
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    /** Ends a connection whose TLS has failed. A timeout or a broken stream is no refusal. */
    private void endAfter(Throwable failure) {
        Optional<String> reason = TlsFailures.reason(failure);
        if (TlsFailures.isAboutCertificate(failure)) {
            certificateProblem = tls.certificates.isOfClusterKey() ? Optional.of(WRONG_KEY) : reason;
            certificateProblem.ifPresent(this::refuse);
        } else if (reason.isPresent() && dialled == null && !hasRead && !givenUp) {
            refuse(tls.certificates.hasCertificate() ? reason.get() : "this node has no cluster key");
        } else if (reason.isPresent()) {
            LOG.debug("TLS has failed on the connection {}", this, failure);
            refused = true;
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        tls.open.remove(this);
        if (dialled != null && encryption == null) {
            tls.dialPlain.remove(dialled);
        } else if (dialled != null && !hasRead && !givenUp) {
            tls.failedHandshakes.add(dialled, certificateProblem.map(Printable::of));
            if (tls.acceptsPlain()) {
                tls.dialPlain.add(dialled);
            }
        }
        context.fireChannelInactive();
    }

    /** Returns whether the connection is known to be plain. An accepted one is unknown until read. Any thread. */
    boolean isPlain() {
        return (dialled != null || hasRead) && encryption == null;
    }

    /**
     * Ends a connection that would not be accepted now. That is no refusal, since the peer may have a new
     * certificate for its next connection. Any thread.
     */
    void closeIfUntrusted() {
        whyUntrusted().filter(reason -> !refused).ifPresent(reason -> {
            refused = true;
            LOG.info(
                    "event=tls-closed connection={} reason={}", Printable.quoted(toString()), Printable.quoted(reason));
            channel.close();
        });
    }

    /** Any thread. */
    void close() {
        channel.close();
    }

    private Optional<String> whyUntrusted() {
        if (isPlain() && !tls.acceptsPlain()) {
            return Optional.of("it begins with no TLS handshake, and this server requires TLS");
        }
        SslHandler handler = encryption;
        return handler != null && (hasRead || handler.handshakeFuture().isSuccess())
                ? tls.certificates.whyNoLongerTrusted(handler)
                : Optional.empty();
    }

    private void refuse(String reason) {
        if (!refused) {
            refused = true;
            tls.refusals.refused(host, dialled != null, Printable.of(reason));
        }
        channel.close();
    }

    @Override
    public String toString() {
        return dialled == null ? "from " + host : "to " + new HostPort(host, dialled.getPort());
    }
}
