package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsFailures;
import io.github.raftns.rpc.tls.TlsMode;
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
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the TLS state of one Raft connection for {@link PeerTls}. It starts TLS on a dialled connection, drops the
 * data of a refused peer, and reports the reason. It runs on the event loop, except where a method says otherwise.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed channel closes, which channelInactive handles
final class PeerConnection extends ChannelDuplexHandler {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

    private final ServerTls tls;
    private final PeerTls.Refusals refusals;
    private final Set<PeerConnection> open;
    private final Set<InetSocketAddress> dialPlain;

    // These fields are written before the connection is added to the set of open ones.
    private Channel channel;
    private String host;
    private InetSocketAddress dialled; // null if the peer has dialled

    private volatile SslHandler encryption; // null if plain, or not known yet
    private volatile boolean hasRead;
    private volatile boolean refused;
    /** Whether the connection ends for a reason that says nothing about the peer's TLS. */
    private boolean givenUp;

    PeerConnection(
            ServerTls tls, PeerTls.Refusals refusals, Set<PeerConnection> open, Set<InetSocketAddress> dialPlain) {
        this.tls = tls;
        this.refusals = refusals;
        this.open = open;
        this.dialPlain = dialPlain;
    }

    @Override
    public void connect(
            ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        dialled = (InetSocketAddress) remote;
        if (!dialPlain.contains(dialled)) {
            encryption = tls.newClientHandler(context.alloc()).orElseThrow();
            context.pipeline().addFirst(encryption);
        }
        context.connect(remote, local, promise).addListener(done -> {
            if (!done.isSuccess()) {
                dialPlain.remove(dialled);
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
        open.add(this);
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!hasRead) {
            encryption = context.pipeline().get(SslHandler.class);
            hasRead = true;
            whyUntrusted().ifPresent(this::refuse); // a handshake that resumes a session verifies no certificate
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
            TlsFailures.reason(handshake.cause()).ifPresent(this::refuse);
        } else if (event instanceof SslHandshakeCompletionEvent && dialled == null) {
            redialWithTls();
        }
        context.fireUserEventTriggered(event);
    }

    /** Closes the plain connections that this node dialled to the peer's host, which has just shown that it has TLS. */
    private void redialWithTls() {
        dialPlain.removeIf(address -> address.getAddress().getHostAddress().equals(host));
        open.stream()
                .filter(other -> other.dialled != null && other.isPlain() && other.host.equals(host))
                .forEach(other -> other.channel.close());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Optional<String> reason = TlsFailures.reason(cause);
        if (reason.isPresent()) {
            refuse(reason.get());
        } else if (encryption != null && !hasRead && cause instanceof IOException) {
            context.close(); // a peer without TLS resets the connection
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        open.remove(this);
        if (dialled != null && encryption == null) {
            dialPlain.remove(dialled);
        } else if (dialled != null && !hasRead && !givenUp && tls.mode() == TlsMode.PERMISSIVE) {
            dialPlain.add(dialled);
        }
        context.fireChannelInactive();
    }

    /** Returns whether the connection is known to be plain. An accepted one is unknown until read. Any thread. */
    boolean isPlain() {
        return (dialled != null || hasRead) && encryption == null;
    }

    /**
     * Ends a connection whose certificate is no longer trusted. That is no refusal, since the peer may have a new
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

    private Optional<String> whyUntrusted() {
        SslHandler handler = encryption;
        return handler != null && (hasRead || handler.handshakeFuture().isSuccess())
                ? tls.whyNoLongerTrusted(handler)
                : Optional.empty();
    }

    private void refuse(String reason) {
        if (!refused) {
            refused = true;
            refusals.refused(host, dialled != null, Printable.of(reason));
        }
        channel.close();
    }

    @Override
    public String toString() {
        return dialled == null ? "from " + host : "to " + new HostPort(host, dialled.getPort());
    }
}
