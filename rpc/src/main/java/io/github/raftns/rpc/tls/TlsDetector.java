package io.github.raftns.rpc.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Checks whether a connection begins with a TLS handshake, installs TLS if so, and removes itself from the pipeline. It
 * refuses a connection that the TLS mode does not allow. One channel's event loop.
 *
 * <p>As in the stock server, the first byte alone decides: 22, the type of a handshake record. A frame that began with
 * it would have at least 352 MiB; a node's configuration allows less.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failures in a pipeline are passed to its handlers
public final class TlsDetector extends ByteToMessageDecoder {
    private static final byte HANDSHAKE_RECORD = 22;
    private static final String DISABLED = "a TLS handshake, and TLS is disabled on this server";
    /** The most bytes that are buffered while the certificate is made. A ClientHello is far smaller. */
    private static final int HELLO_BYTES_MAX = 64 << 10;

    private final ServerTls tls;
    private final TlsMode mode;
    private boolean refused;
    private boolean waiting;

    /** @param mode which kinds of connection this port accepts */
    public TlsDetector(ServerTls tls, TlsMode mode) {
        this.tls = tls;
        this.mode = mode;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (refused) {
            in.skipBytes(in.readableBytes());
        } else if (in.getByte(in.readerIndex()) == HANDSHAKE_RECORD && mode == TlsMode.DISABLED) {
            refuse(context, in, DISABLED);
        } else if (in.getByte(in.readerIndex()) == HANDSHAKE_RECORD) {
            CompletableFuture<Void> prepared = tls.prepared();
            if (prepared.isDone()) {
                shakeHands(context, in);
            } else if (in.readableBytes() > HELLO_BYTES_MAX) {
                refuse(context, in, "more bytes than a TLS handshake needs");
            } else if (!waiting) {
                waiting = true;
                prepared.whenCompleteAsync((done, fault) -> decodeAgain(context), context.executor());
            }
        } else if (mode == TlsMode.ENFORCING) {
            refuse(context, in, "no TLS handshake, and this server requires TLS");
        } else {
            context.pipeline().remove(this);
        }
    }

    private void shakeHands(ChannelHandlerContext context, ByteBuf in) {
        Optional<SslHandler> handler = tls.newHandler();
        if (handler.isPresent()) {
            context.pipeline().addAfter(context.name(), null, handler.get());
            context.pipeline().remove(this); // what was read goes to the next handler
        } else {
            refuse(context, in, DISABLED);
        }
    }

    /** Decodes the buffered bytes again, unless the connection has ended meanwhile. */
    private void decodeAgain(ChannelHandlerContext context) {
        if (!context.isRemoved()) {
            context.pipeline().fireChannelRead(Unpooled.EMPTY_BUFFER);
        }
    }

    private void refuse(ChannelHandlerContext context, ByteBuf in, String why) {
        refused = true;
        in.skipBytes(in.readableBytes());
        context.fireExceptionCaught(new PreambleRefused("it begins with " + why));
    }
}
