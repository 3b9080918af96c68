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
 * <p>A frame begins with its length. One that began with {@code P} would have 1.25 GiB, which no limit allows. One that
 * begins with a carriage return has at least 208 MiB, so it is there whole only long after the twelve bytes that tell a
 * header; and it cannot go on as a header does, for the second four of those bytes, as the length of a frame's JSON
 * header, are followed by a {@code U} where that header begins with a brace. All other first bytes decide at once, and
 * a small frame waits for no more bytes.
 */
final class ProxyDetector extends ByteToMessageDecoder {
    private static final byte VERSION_1_START = 'P';
    private static final byte VERSION_2_START = '\r';

    /** What a load balancer adds to the addresses; a header that goes on after that many bytes is refused. */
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
