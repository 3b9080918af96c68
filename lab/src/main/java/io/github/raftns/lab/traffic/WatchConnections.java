package io.github.raftns.lab.traffic;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.rpc.codec.RequestDecoder;
import io.github.raftns.rpc.codec.ResponseEncoder;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Serves many connections that each hold a watch, and answers the node's notifications. They share one thread, as they
 * run on the machine of the node they measure. What has come is read from all before any answers: real watchers do not
 * wait for each other. The test thread opens and closes them.
 */
final class WatchConnections implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 30;

    /** So many connect at once; a listening socket has a queue. */
    private static final int CONNECTING = 256;

    /** Receives what arrives on one connection, on the shared thread. An exception ends that thread. */
    interface Listener {
        void notified(Connection connection, RoutesChanged message);

        void replied(Connection connection, Frame reply) throws IOException;
    }

    private record Unsent(Connection connection, ByteBuffer frame) {}

    private final Selector selector = Selector.open();
    private final Semaphore connecting = new Semaphore(CONNECTING);
    private final FrameParser parser = new FrameParser(FrameLimits.defaults());
    private final List<SocketChannel> channels = new ArrayList<>();
    private final List<Unsent> unsent = new ArrayList<>();
    private volatile Throwable fault;

    WatchConnections() throws IOException {
        new Thread(this::run, "watchers").start();
    }

    /** Connects, and sends the frame of a {@code WATCH} request. */
    Connection open(HostPort node, byte[] watch, Listener listener) throws IOException, InterruptedException {
        if (!connecting.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError(CONNECTING + " watchers got no first notification", fault);
        }
        SocketChannel channel = SocketChannel.open(new InetSocketAddress(node.host(), node.port()));
        channels.add(channel);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        Connection connection = new Connection(channel, listener);
        connection.send(watch);
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, connection);
        selector.wakeup();
        return connection;
    }

    /** Waits until every listener has counted down, and fails with what has ended the thread if one does not. */
    void awaitAll(CountDownLatch waiting) throws InterruptedException {
        if (!waiting.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError(
                    waiting.getCount() + " of " + channels.size() + " watchers did not learn of the change", fault);
        }
    }

    private void run() {
        try {
            while (selector.isOpen()) {
                selector.select(WatchConnections::read);
                for (Unsent next : unsent) {
                    next.connection().send(next.frame().array());
                }
                unsent.clear();
            }
        } catch (IOException | UncheckedIOException | ClosedSelectorException ended) {
            fault = ended; // awaitAll reports it
        }
    }

    private static void read(SelectionKey key) {
        try {
            ((Connection) key.attachment()).read();
        } catch (IOException | FrameException broken) {
            throw new UncheckedIOException(new IOException("a watch has ended", broken));
        }
    }

    /** Ends the thread as well. */
    @Override
    public void close() throws IOException {
        selector.close();
        for (SocketChannel channel : channels) {
            channel.close();
        }
    }

    /** Reads and writes the frames of one watcher. */
    final class Connection {
        private static final int READ_BYTES = 4_096;

        private final SocketChannel channel;
        private final Listener listener;
        private final ByteBuf received = Unpooled.buffer(READ_BYTES);
        private boolean watching;

        private Connection(SocketChannel channel, Listener listener) {
            this.channel = channel;
            this.listener = listener;
        }

        /** Sends at once. Any thread. */
        void send(byte[] frame) throws IOException {
            if (channel.write(ByteBuffer.wrap(frame)) < frame.length) {
                throw new IOException("the node has stopped reading");
            }
        }

        /** Sends when all connections have been read. Only a listener may call it. */
        void sendAfterReads(byte[] frame) {
            unsent.add(new Unsent(this, ByteBuffer.wrap(frame)));
        }

        private void read() throws IOException, FrameException {
            if (received.writeBytes(channel, READ_BYTES) < 0) {
                throw new IOException("the node has closed the connection");
            }
            while (received.readableBytes() >= Integer.BYTES) {
                int bytes = received.getInt(received.readerIndex());
                if (received.readableBytes() < Integer.BYTES + bytes) {
                    break;
                }
                Frame frame = parser.parse(received.skipBytes(Integer.BYTES), bytes);
                if (frame.header().isResponse()) {
                    listener.replied(this, frame);
                } else {
                    notified(frame);
                }
                frame.release();
            }
            received.discardReadBytes();
        }

        private void notified(Frame frame) throws IOException {
            if (!watching) {
                watching = true;
                connecting.release();
            }
            RequestHeader request = RequestDecoder.header(frame.header());
            if (!request.oneway()) {
                ByteBuf answer = ResponseEncoder.encode(PooledByteBufAllocator.DEFAULT, request, Response.ok());
                sendAfterReads(ByteBufUtil.getBytes(answer));
                answer.release();
            }
            listener.notified(this, RoutesChanged.parseFrom(frame.body().nioBuffer()));
        }
    }
}
