package io.github.raftns.rpc.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.ProtocolDetectionState;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import java.util.List;

/**
 * Checks whether a connection begins with a PROXY protocol header, installs its decoder if so, and removes itself from
 * the pipeline. One channel's event loop.
 *
 * <p>A frame begins with its length, and cannot be mistaken for a PROXY header. Version 1 begins with {@code P}, which
 * would mean 1.25 GiB, more than any limit allows. Version 2 begins with a carriage return, which would mean at least
 * 208 MiB, so waiting for its signature of twelve bytes delays no frame. That signature also has a {@code U} where a
 * frame's JSON header would have its opening brace. Any other first byte decides at once, so a small frame never waits.
 */
final class ProxyDetector extends ByteToMessageDecoder {
    private static final byte VERSION_1_START = 'P';
    private static final byte VERSION_2_START = '\r';

    /** The most bytes of extensions that a load balancer may add after the addresses. A longer header is refused. */
    private static final int EXTENSION_BYTES_MAX = 4 << 10;

    private final ServerConnection connection;

    ProxyDetector(ServerConnection connection) {
        this.connection = connection;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        byte first = in.getByte(in.readerIndex());
        if (first == VERSION_1_START || first == VERSION_2_START) {
            ProtocolDetectionState state =
                    HAProxyMessageDecoder.detectProtocol(in).state();
            if (state == ProtocolDetectionState.NEEDS_MORE_DATA) {
                return;
            }
            if (state == ProtocolDetectionState.DETECTED) {
                context.pipeline()
                        .addAfter(context.name(), null, new ProxyHeaderHandler(connection, first == VERSION_1_START));
                context.pipeline().addAfter(context.name(), null, new HAProxyMessageDecoder(EXTENSION_BYTES_MAX));
            }
        }
        context.pipeline().remove(this); // what was read goes to the next handler
    }
}
