package io.github.raftns.namesrv.it;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.rpc.codec.RequestEncoder;
import io.github.raftns.rpc.codec.ResponseDecoder;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Sends requests from a chosen loopback address, several in one write, and reads the first reply. One thread. */
final class RawConnection implements AutoCloseable {
    private final Socket socket;
    private final HeaderForm form;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();

    RawConnection(String from, HostPort node, HeaderForm form) throws IOException {
        this.form = form;
        socket = new Socket(node.host(), node.port(), InetAddress.getByName(from), 0);
        socket.setSoTimeout((int) Cluster.PATIENCE.toMillis());
    }

    RawConnection add(byte[] bytes) {
        unsent.writeBytes(bytes);
        return this;
    }

    RawConnection add(OutgoingRequest request) {
        ByteBuf frame = RequestEncoder.encode(UnpooledByteBufAllocator.DEFAULT, form, request, 1);
        try {
            return add(ByteBufUtil.getBytes(frame));
        } finally {
            frame.release();
        }
    }

    /** Returns the next reply, or nothing if the node ends the connection instead. It skips the node's own requests. */
    Optional<IncomingResponse> send() throws IOException, FrameException {
        try {
            unsent.writeTo(socket.getOutputStream());
            unsent.reset();
            InputStream in = socket.getInputStream();
            for (byte[] length = in.readNBytes(Integer.BYTES);
                    length.length > 0;
                    length = in.readNBytes(Integer.BYTES)) {
                Frame frame = new FrameParser(FrameLimits.defaults())
                        .parse(Unpooled.wrappedBuffer(
                                in.readNBytes(ByteBuffer.wrap(length).getInt())));
                if (frame.header().isResponse()) {
                    return Optional.of(ResponseDecoder.response(frame));
                }
            }
            return Optional.empty();
        } catch (SocketException reset) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
