package io.github.raftns.namesrv.it;

import io.github.raftns.rpc.codec.RequestEncoder;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.RawPeer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;

/** Sends requests from a chosen loopback address, several in one write, and reads the first reply. One thread. */
final class RawConnection implements AutoCloseable {
    private final RawPeer peer;
    private final HeaderForm form;
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();

    RawConnection(String from, HostPort node, HeaderForm form) throws IOException {
        this.form = form;
        peer = new RawPeer(new Socket(node.host(), node.port(), InetAddress.getByName(from), 0), Cluster.WAIT_LIMIT);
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

    /** Returns the next reply, or nothing if the node ends the connection instead. */
    Optional<IncomingResponse> send() throws IOException {
        try {
            peer.send(unsent.toByteArray());
            unsent.reset();
            return Optional.of(StockConnection.decode(peer.readReply()));
        } catch (EOFException | SocketException closed) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        peer.close();
    }
}
