package io.github.raftns.rpc.transport;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameHeader;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.codec.RequestDecoder;
import io.github.raftns.rpc.codec.ResponseDecoder;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.testing.Headers;
import io.github.raftns.testkit.FuzzCorpus;
import io.github.raftns.testkit.RawFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes {@link FrameSplitter}, {@link FrameParser} and {@link RequestDecoder}. However a stream is split into reads,
 * it gives the same frames and the same {@link FrameException}. Every frame is decoded without an exception, and no
 * buffer and no reservation outlives the channel.
 *
 * <p>The first byte of an input holds the flags below, and the next four choose the sizes of the reads, which are used
 * in turn. The rest is the stream.
 */
public final class FrameFuzzTest {
    /** Auto-read is turned off after each frame, and on again after every second read. */
    private static final int PAUSE = 1;

    /** Another channel holds the whole budget until the last read. */
    private static final int NO_MEMORY = 2;

    private static final int READ_SIZES = 4;

    private static final int STREAM_AT = 1 + READ_SIZES;
    private static final FrameLimits LIMITS = new FrameLimits(16 << 10, 1 << 10, 16, 16 << 10);
    private static final FrameParser PARSER = new FrameParser(LIMITS);

    @Test
    void thePropertiesHoldForTheSeedsAndTheSavedFindings() throws Exception {
        FuzzCorpus.inputs(FrameFuzzTest.class)
                .forEach((name, input) -> assertDoesNotThrow(() -> fuzzerTestOneInput(input), name));
    }

    public static List<byte[]> seeds() {
        String broker = "{\"clusterName\":\"c\",\"brokerName\":\"b\",\"brokerId\":\"0\",\"brokerAddr\":\"127.0.0.1:1\","
                + "\"bodyCrc32\":\"0\",\"heartbeatTimeoutMillis\":\"9000\",\"enableActingMaster\":\"true\"}";
        String extended = "{\"topic\":\"T\",\"raftns\":\"1\",\"raftnsRead\":\"17\",\"raftnsPatience\":\"100\","
                + "\"raftnsTag\":\"t\",\"raftnsEpoch\":\"3\",\"raftnsTopics\":\"2\",\"raftnsTimestamp\":\"5\","
                + "\"raftnsCluster\":\"c\",\"__ZONE_MODE\":\"true\",\"__ZONE_NAME\":\"z\"}";
        String write = "{\"namespace\":\"n\",\"key\":\"k\",\"value\":\"v\",\"raftns\":\"1\",\"raftnsSession\":\"4\","
                + "\"raftnsSequence\":\"2\",\"raftnsLowest\":\"1\"}";
        String version = "{\"counter\":1,\"stateVersion\":0,\"timestamp\":1000}";
        String queues = "{\"queueDatas\":[{\"brokerName\":\"b\",\"perm\":6,\"readQueueNums\":4,\"writeQueueNums\":4}]}";
        String binaryLookup = "0069" + "00" + "01df" + "00000007" + "00000000" + "00000000" + "0000000c"
                + "0005746f706963" + "0000000154";
        RawFrame binary = new RawFrame(1, HexFormat.of().parseHex(binaryLookup), new byte[0]);
        RawFrame large = request(RequestCode.REGISTER_BROKER, broker, "x".repeat(6000));
        return List.of(
                seed(0, binary, binary),
                seed(PAUSE, binary, request(RequestCode.LOOKUP_ROUTE, extended, ""), binary),
                seed(0, request(RequestCode.PUT_KV, write, "")),
                seed(0, request(RequestCode.REGISTER_BROKER, broker, "{\"mappingDataVersion\":" + version + "}")),
                seed(0, request(RequestCode.QUERY_DATA_VERSION, broker, version)),
                seed(0, request(RequestCode.REGISTER_TOPIC, "{\"topic\":\"T\"}", queues)),
                seed(0, request(RequestCode.UPDATE_CONFIG, "{}", "orderMessageEnable=true\n#c\na:\\u0041\\\n b\n")),
                seed(0, request(RequestCode.CLUSTER_TOPICS, "{\"cluster\":\"c\"}", "")),
                seed(0, request(RequestCode.NODE_STATUS, "{}", "\b\1")),
                seed(0, large, binary),
                seed(PAUSE | NO_MEMORY, binary, large, binary));
    }

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length < STREAM_AT) {
            return;
        }
        UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false, true);
        ReceiveBudget budget = new ReceiveBudget(LIMITS);
        ReceiveBudget.Reservation other =
                budget.reserve("another host", (input[0] & NO_MEMORY) == 0 ? 0 : LIMITS.frameBytesMax(), () -> {});
        Receiver receiver = new Receiver((input[0] & PAUSE) != 0);
        EmbeddedChannel channel =
                new EmbeddedChannel(new FrameSplitter(PARSER, budget, ReadQuota.unbounded()), receiver);
        channel.config().setAllocator(allocator);
        channel.freezeTime();

        int at = STREAM_AT;
        for (int read = 0; at < input.length; read++) {
            int choice = Byte.toUnsignedInt(input[1 + read % READ_SIZES]);
            int bytes = Math.min(1 + choice * choice / 4, input.length - at);
            channel.writeInbound(allocator.heapBuffer(bytes).writeBytes(input, at, bytes));
            at += bytes;
            if (read % 2 == 1) {
                resume(channel);
            }
        }
        budget.release(other);
        do {
            resume(channel);
        } while (!channel.config().isAutoRead());
        assertFalse(channel.finish(), "a message went past the receiver");

        // The frames are looked at only now, so that a later read that overwrote a body is noticed.
        List<Object> received = new ArrayList<>();
        for (Object event : receiver.events) {
            if (event instanceof Frame frame) {
                decode(frame);
                received.add(describeAndRelease(frame));
            } else if (event instanceof FrameException refused) {
                received.add(refused.getMessage());
            } else {
                throw new AssertionError("the splitter passed on an undeclared exception", (Throwable) event);
            }
        }
        assertEquals(unsplit(Unpooled.wrappedBuffer(input).skipBytes(STREAM_AT)), received);
        assertEquals(0, budget.bytesHeld(), "bytes still reserved");
        assertEquals(0, allocator.metric().usedHeapMemory(), "bytes of leaked heap buffers");
        assertEquals(0, allocator.metric().usedDirectMemory(), "bytes of leaked direct buffers");
    }

    private static void resume(EmbeddedChannel channel) {
        channel.config().setAutoRead(true);
        channel.runPendingTasks();
    }

    private static void decode(Frame frame) {
        int bodyBytes = frame.body().readableBytes();
        assertEquals(
                frame.header().code(), RequestDecoder.header(frame.header()).code());
        Request request = RequestDecoder.request(frame);
        assertNotNull(request);
        if (request instanceof RegisterBrokerRequest registration) {
            assertNotNull(
                    RegistrationFingerprint.of(registration, frame.header().version()));
        }
        assertNotNull(RequestDecoder.asSent(frame));
        assertNotNull(ResponseDecoder.response(frame));
        assertEquals(bodyBytes, frame.body().readableBytes(), "bytes of the body after decoding");
    }

    /** Returns the frames and the refusal of a stream that is parsed in one piece, without the splitter. */
    private static List<Object> unsplit(ByteBuf stream) {
        List<Object> events = new ArrayList<>();
        try {
            while (stream.isReadable(Integer.BYTES)) {
                int frameBytes = stream.readInt();
                PARSER.checkLength(frameBytes);
                if (stream.isReadable(Integer.BYTES)) {
                    PARSER.checkHead(stream.getInt(stream.readerIndex()), frameBytes);
                }
                if (!stream.isReadable(frameBytes)) {
                    break;
                }
                events.add(describeAndRelease(PARSER.parse(stream.readSlice(frameBytes))));
            }
        } catch (FrameException refused) {
            events.add(refused.getMessage());
        }
        assertEquals(1, stream.refCnt(), "references to the stream");
        return events;
    }

    private static List<Object> describeAndRelease(Frame frame) {
        FrameHeader header = frame.header();
        ByteBuffer body = ByteBuffer.wrap(ByteBufUtil.getBytes(frame.body()));
        frame.release();
        return List.of(Headers.values(header), body);
    }

    private static RawFrame request(int code, String extFields, String body) {
        return RawFrame.request(code, 7, 0, extFields, body);
    }

    private static byte[] seed(int flags, RawFrame... frames) {
        ByteArrayOutputStream input = new ByteArrayOutputStream();
        input.writeBytes(new byte[] {(byte) flags, 0, 4, 20, 60});
        for (RawFrame frame : frames) {
            input.writeBytes(frame.bytes());
        }
        return input.toByteArray();
    }

    /** Keeps the frames and exceptions that the splitter passes on, in order. */
    private static final class Receiver extends ChannelInboundHandlerAdapter {
        private final List<Object> events = new ArrayList<>();
        private final boolean pauses;

        Receiver(boolean pauses) {
            this.pauses = pauses;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            events.add(frame);
            assertTrue(context.channel().config().isAutoRead(), "a frame was passed on while auto-read was off");
            context.channel().config().setAutoRead(!pauses);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            events.add(failure);
        }
    }
}
