package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.testkit.RawFrame;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks the batching of replies, and which side counts as having ended a failed connection. {@link RpcServerIT} uses
 * real sockets.
 */
class ServerConnectionTest {
    private final RecordingHandler handler = new RecordingHandler();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ServerConnection connection = new ServerConnection(
            1,
            channel,
            new ServerConnections(ServerLimits.defaults(), ConnectionBound.byOpenFiles("the port", () -> 1)),
            handler,
            ServerLimits.defaults(),
            ServerTls.disabled());

    private void open() {
        channel.pipeline().addLast(connection);
        channel.pipeline().fireChannelActive();
    }

    @Test
    void aResetIsThePeersDoing() {
        open();
        channel.pipeline().fireExceptionCaught(new IOException("Connection reset by peer"));

        assertThat(handler.closed).containsExactly(true);
    }

    @Test
    void aConnectionThatTheNetworkLostIsNobodysDoing() {
        open();
        channel.pipeline().fireExceptionCaught(new IOException("No route to host"));

        assertThat(handler.closed).containsExactly(false);
    }

    @Test
    void noMoreIsOneThatWasLostWhileSomethingWasSent() {
        channel.pipeline().addLast(new Failing(new IOException("Connection timed out")));
        open();
        connection.answer(header(1), Response.ok(EncodedBody.EMPTY));
        channel.runPendingTasks();

        assertThat(handler.closed).containsExactly(false);
    }

    @Test
    void aPeerThatTakesNothingMoreHasEndedIt() {
        channel.pipeline().addLast(new Failing(new IOException("Broken pipe")));
        open();
        connection.answer(header(1), Response.ok(EncodedBody.EMPTY));
        channel.runPendingTasks();

        assertThat(handler.closed).containsExactly(true);
    }

    @Test
    void repliesToWhatWasReadTogetherAreWrittenTogether() {
        open();
        handler.inlineReply = Response.ok(EncodedBody.utf8("route"));
        channel.writeInbound(request(1), request(2), request(3));

        assertThat(sent()).containsExactly(List.of(1, 2, 3));
    }

    @Test
    void repliesThatComeLaterAreWrittenTogetherOnceTheLoopHasDoneWhatItHadToDo() {
        open();
        channel.writeInbound(request(1), request(2), request(3));
        handler.calls.get(2).reply(Response.ok());
        handler.calls.get(0).reply(Response.ok());
        assertThat(sent()).isEmpty();

        channel.runPendingTasks();
        assertThat(sent()).containsExactly(List.of(3, 1));
    }

    @Test
    void unbatchedRepliesKeepTheirOrderAmongBatchedOnes() {
        open();
        channel.writeInbound(request(1), request(2), request(3), request(4));
        handler.calls.get(0).reply(Response.ok());
        handler.calls.get(1).reply(Response.error(17, "no route"));
        handler.calls.get(2).reply(Response.ok(EncodedBody.owning(new byte[40_000])));
        handler.calls.get(3).reply(Response.ok());
        channel.runPendingTasks();

        assertThat(sent()).containsExactly(List.of(1), List.of(2), List.of(3), List.of(4));
    }

    @Test
    void aBatchThatIsLargeIsSentBeforeTheRestIsHandled() {
        open();
        handler.inlineReply = Response.ok(EncodedBody.owning(new byte[10_000]));
        Object[] requests = IntStream.rangeClosed(1, 10)
                .mapToObj(ServerConnectionTest::request)
                .toArray();
        channel.writeInbound(requests);

        assertThat(sent()).containsExactly(List.of(1, 2, 3, 4, 5, 6, 7), List.of(8, 9, 10));
    }

    @Test
    void pendingRepliesAreFlushedBeforeTheConnectionIsClosed() {
        open();
        channel.writeInbound(request(1), request(2));
        handler.calls.get(0).reply(Response.ok());
        connection.closeNow();

        assertThat(sent()).containsExactly(List.of(1));
        assertThat(handler.closed).containsExactly(false);
    }

    @Test
    void repliesThatGetNoBufferCostTheirConnection() {
        open();
        channel.writeInbound(request(1));
        channel.config().setAllocator(new Exhausted());
        handler.calls.get(0).reply(Response.ok());
        channel.runPendingTasks();

        assertThat(sent()).isEmpty();
        assertThat(handler.closed).containsExactly(false);
    }

    private static Frame request(int opaque) {
        try {
            return new FrameParser(FrameLimits.defaults())
                    .parse(Unpooled.wrappedBuffer(RawFrame.request(105, opaque, 0, "{\"topic\":\"T\"}", "")
                                    .bytes())
                            .skipBytes(Integer.BYTES));
        } catch (FrameException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** The opaques of the frames in each buffer that was written. */
    private List<List<Integer>> sent() {
        List<List<Integer>> buffers = new ArrayList<>();
        for (ByteBuf buffer = channel.readOutbound(); buffer != null; buffer = channel.readOutbound()) {
            List<Integer> opaques = new ArrayList<>();
            while (buffer.isReadable()) {
                opaques.add(opaque(buffer.readSlice(buffer.readInt())));
            }
            buffers.add(opaques);
            buffer.release();
        }
        return buffers;
    }

    private static int opaque(ByteBuf frame) {
        try {
            Frame parsed = new FrameParser(FrameLimits.defaults()).parse(frame);
            parsed.release();
            return parsed.header().opaque();
        } catch (FrameException notOurs) {
            throw new AssertionError(notOurs);
        }
    }

    private static RequestHeader header(int opaque) {
        return new RequestHeader(105, 1, opaque, false, HeaderForm.JSON, null);
    }

    private static final class Exhausted extends AbstractByteBufAllocator {
        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }

        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            throw new OutOfMemoryError("no buffer is left");
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            throw new OutOfMemoryError("no buffer is left");
        }
    }

    /** Fails each write and then closes the channel without a further event, as a socket does. */
    private static final class Failing extends ChannelOutboundHandlerAdapter {
        private final IOException failure;

        Failing(IOException failure) {
            this.failure = failure;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // the close needs no callback
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            ReferenceCountUtil.release(message);
            promise.setFailure(failure);
            context.close();
        }
    }
}
