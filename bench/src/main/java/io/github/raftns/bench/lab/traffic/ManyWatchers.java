package io.github.raftns.bench.lab.traffic;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.rpc.codec.RequestDecoder;
import io.github.raftns.rpc.codec.ResponseEncoder;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.TopicChange;
import io.github.raftns.rpc.wire.WatchRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Runs many watchers of one node, each on its own connection, and records when each is notified of a change. They are
 * as light as can be, and share one thread, as they run on the machine of the node they measure. What has come is read
 * from all before any answers: real watchers do not wait for each other.
 *
 * <p>Owned by the test thread, which hands a round over with {@link #listen} and takes it back with {@link #awaitAll}.
 */
public final class ManyWatchers implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 30;

    /** So many connect at once; a listening socket has a queue. */
    private static final int CONNECTING = 256;

    private final Selector selector = Selector.open();
    private final Semaphore connecting = new Semaphore(CONNECTING);
    private final FrameParser parser = new FrameParser(FrameLimits.defaults());
    private final List<Watcher> watchers = new ArrayList<>();
    private final List<Answer> answers = new ArrayList<>();
    private final Thread thread = new Thread(this::run, "watchers");
    private final String topic;
    private volatile CountDownLatch deaf;
    private volatile Throwable fault;

    private ManyWatchers(int count, String topic) throws IOException {
        this.topic = topic;
        this.deaf = new CountDownLatch(count);
    }

    /**
     * Connects all, and waits until each was told the first time.
     *
     * @param topic that all of them watch
     * @param others what each watches beside it; empty = it watches all topics
     */
    public static ManyWatchers of(HostPort node, int count, String topic, IntFunction<List<String>> others)
            throws IOException, InterruptedException {
        ManyWatchers watchers = new ManyWatchers(count, topic);
        boolean begun = false;
        try {
            watchers.thread.start();
            for (int i = 0; i < count; i++) {
                watchers.begin(node, others.apply(i));
            }
            watchers.awaitAll();
            begun = true;
            return watchers;
        } finally {
            if (!begun) {
                watchers.close();
            }
        }
    }

    private void begin(HostPort node, List<String> others) throws IOException, InterruptedException {
        WatchRequest.Builder request = WatchRequest.newBuilder().setWatch(1);
        if (!others.isEmpty()) {
            request.addTopics(topic).addAllTopics(others);
        }
        if (!connecting.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError(CONNECTING + " watchers got no first notification", fault);
        }
        SocketChannel channel = SocketChannel.open(new InetSocketAddress(node.host(), node.port()));
        Watcher watcher = new Watcher(channel);
        watchers.add(watcher);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.write(ByteBuffer.wrap(
                RawClient.frame(RequestCode.WATCH, Map.of(), request.build().toByteArray())));
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, watcher);
        selector.wakeup();
    }

    /** The next change of the topic is to come; all have heard of the last one. */
    public void listen() {
        deaf = new CountDownLatch(watchers.size());
    }

    /** Until every one has heard of it; an error when one does not. */
    public void awaitAll() throws InterruptedException {
        if (!deaf.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError(
                    deaf.getCount() + " of " + watchers.size() + " watchers got no notification", fault);
        }
    }

    /** How many milliseconds after a moment of {@link System#nanoTime} each heard of the last change. */
    public List<Long> heardAfter(long nanos) {
        return watchers.stream()
                .map(watcher -> TimeUnit.NANOSECONDS.toMillis(watcher.heardNanos - nanos))
                .toList();
    }

    /** Watches that had to begin anew. */
    public long begunAnew() {
        return watchers.stream().filter(watcher -> watcher.pictures > 1).count();
    }

    // --- the thread of the watchers

    private void run() {
        try {
            while (selector.isOpen()) {
                selector.select(this::read);
                for (Answer answer : answers) {
                    answer.send();
                }
                answers.clear();
            }
        } catch (IOException | UncheckedIOException ended) {
            fault = ended; // told by whoever waits for one that hears nothing
        }
    }

    private void read(SelectionKey key) {
        try {
            ((Watcher) key.attachment()).read();
        } catch (IOException | FrameException broken) {
            throw new UncheckedIOException(new IOException("a watch has ended", broken));
        }
    }

    /** Ends the thread as well. */
    @Override
    public void close() throws IOException {
        selector.close();
        for (Watcher watcher : watchers) {
            watcher.channel.close();
        }
    }

    /** Read by the test thread only while all have heard, and none is about to. */
    private final class Watcher {
        private static final int READ_BYTES = 4_096;

        private final SocketChannel channel;
        private final ByteBuf received = Unpooled.buffer(READ_BYTES);
        private int tagHash; // a new text for each would have the collector work on the time of others
        private int pictures;
        private long heardNanos;

        Watcher(SocketChannel channel) {
            this.channel = channel;
        }

        void read() throws IOException, FrameException {
            if (received.writeBytes(channel, READ_BYTES) < 0) {
                throw new IOException("the node has closed the connection");
            }
            while (received.readableBytes() >= Integer.BYTES) {
                int bytes = received.getInt(received.readerIndex());
                if (received.readableBytes() < Integer.BYTES + bytes) {
                    break;
                }
                Frame frame = parser.parse(received.skipBytes(Integer.BYTES), bytes);
                take(frame);
                frame.release();
            }
            received.discardReadBytes();
        }

        private void take(Frame frame) throws IOException {
            if (!frame.header().isResponse()) {
                hear(RoutesChanged.parseFrom(frame.body().nioBuffer()));
                RequestHeader request = RequestDecoder.header(frame.header());
                if (!request.oneway()) {
                    ByteBuf answer = ResponseEncoder.encode(PooledByteBufAllocator.DEFAULT, request, Response.ok());
                    answers.add(new Answer(channel, answer));
                }
            } else if (frame.header().code() != ResponseCode.SUCCESS) {
                throw new IOException("a watch was refused: " + frame.header());
            }
        }

        private void hear(RoutesChanged message) throws InvalidProtocolBufferException {
            if (message.getReset()) {
                pictures++;
                if (pictures == 1) {
                    connecting.release();
                    deaf.countDown();
                }
            }
            for (TopicChange change : message.getChangesList()) {
                if (change.getTopic().equals(topic) && change.getTag().hashCode() != tagHash) {
                    tagHash = change.getTag().hashCode();
                    if (!message.getReset()) {
                        heardNanos = System.nanoTime();
                        deaf.countDown();
                    }
                }
            }
        }
    }

    private record Answer(SocketChannel watcher, ByteBuf bytes) {
        void send() throws IOException {
            bytes.readBytes(watcher, bytes.readableBytes()); // so little always fits
            bytes.release();
        }
    }
}
