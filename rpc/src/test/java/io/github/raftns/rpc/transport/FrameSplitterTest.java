package io.github.raftns.rpc.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.testkit.RawFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FrameSplitterTest {
    private static final FrameLimits LIMITS = new FrameLimits(1 << 20, 1 << 10, 16, 1 << 20);
    private static final int BEGUN_BYTES = 10_000;

    private final ReceiveBudget budget = new ReceiveBudget(LIMITS);
    private final AtomicLong nanos = new AtomicLong();
    private final ReadQuota turns = new ReadQuota(nanos::get);

    @Test
    void joinedFramesAreSplitAndSplitOnesAreJoined() {
        EmbeddedChannel channel = channel();
        byte[] one = frame(1, 10);
        byte[] two = frame(2, 20);
        byte[] both = Arrays.copyOf(one, one.length + two.length);
        System.arraycopy(two, 0, both, one.length, two.length);
        for (int cut = 0; cut <= both.length; cut++) {
            channel.writeInbound(Unpooled.copiedBuffer(both, 0, cut));
            channel.writeInbound(Unpooled.copiedBuffer(both, cut, both.length - cut));

            for (int opaque = 1; opaque <= 2; opaque++) {
                Frame frame = channel.readInbound();
                assertThat(frame.header().opaque()).isEqualTo(opaque);
                assertThat(frame.body().readableBytes()).isEqualTo(10 * opaque);
                frame.release();
            }
        }
        assertThat(channel.<Object>readInbound()).isNull();
        channel.finish();
    }

    @Test
    void badLengthIsRefusedBeforeAnyOfTheFrameArrives() {
        EmbeddedChannel tooLong = channel();
        assertThatThrownBy(() -> tooLong.writeInbound(ints((1 << 20) + 1))).isInstanceOf(FrameException.class);

        EmbeddedChannel badHead = channel();
        assertThatThrownBy(() -> badHead.writeInbound(ints(1000, 2000))).isInstanceOf(FrameException.class);
    }

    @Test
    void nothingAfterABadFrameIsLookedAt() {
        EmbeddedChannel channel = channel();
        assertThatThrownBy(() -> channel.writeInbound(ints(-1))).isInstanceOf(FrameException.class);

        channel.writeInbound(Unpooled.wrappedBuffer(frame(1, 10)));
        channel.writeInbound(ints(-1));

        assertThat(channel.<Object>readInbound()).isNull();
        channel.checkException();
        channel.finish();
    }

    @Test
    void aLargeFrameWaitsUntilOthersGiveTheirMemoryBack() {
        byte[] big = frame(1, 700_000);
        EmbeddedChannel first = begun(big);
        EmbeddedChannel second = begun(big);
        EmbeddedChannel gone = begun(big);
        EmbeddedChannel last = begun(big);
        assertThat(budget.bytesHeld()).isEqualTo(big.length - Integer.BYTES);
        gone.close().syncUninterruptibly();

        for (EmbeddedChannel channel : List.of(first, second)) {
            channel.runPendingTasks();
            assertThat(budget.bytesHeld()).isEqualTo(big.length - Integer.BYTES);
            channel.writeInbound(Unpooled.copiedBuffer(big, BEGUN_BYTES, big.length - BEGUN_BYTES));
            Frame frame = channel.readInbound();
            assertThat(frame.body().readableBytes()).isEqualTo(700_000);
            frame.release();
        }
        last.close().syncUninterruptibly();
        assertThat(budget.bytesHeld()).isZero();
    }

    @Test
    void aChannelIsNotReadWhileItWaitsForMemory() {
        byte[] big = frame(1, 700_000);
        EmbeddedChannel holder = begun(big);
        EmbeddedChannel waiter = channel();
        AtomicInteger reads = new AtomicInteger();
        waiter.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext context) {
                reads.incrementAndGet();
            }
        });

        waiter.writeInbound(Unpooled.copiedBuffer(big, 0, BEGUN_BYTES));
        waiter.read();
        waiter.runPendingTasks();
        assertThat(reads).hasValue(0);
        assertThat(FramePipeline.isReading(waiter)).isFalse();

        holder.finish();
        waiter.runPendingTasks();
        assertThat(FramePipeline.isReading(waiter)).isTrue();
        assertThat(reads).hasPositiveValue();
        waiter.finish();
    }

    @Test
    void aWaitForMemoryEndsAtTheFrameTimeout() {
        byte[] big = frame(1, 700_000);
        EmbeddedChannel holder = begun(big);
        EmbeddedChannel waiter = begun(big);

        waiter.advanceTimeBy(FrameSplitter.FRAME_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        waiter.runScheduledPendingTasks();

        assertThatThrownBy(waiter::checkException).hasMessageContaining("no memory");
        holder.finish();
        assertThat(budget.bytesHeld()).isZero();
    }

    @Test
    void aLengthFieldAloneReservesNothing() {
        EmbeddedChannel channel = channel();
        channel.writeInbound(Unpooled.copiedBuffer(frame(1, 700_000), 0, 100));

        assertThat(budget.bytesHeld()).isZero();
        channel.finish();
    }

    @Test
    void aLargeFrameThatNeverEndsIsGivenUpHoweverItTricklesIn() {
        EmbeddedChannel channel = channel();
        channel.freezeTime();
        byte[] big = frame(1, 700_000);
        long half = FrameSplitter.FRAME_TIMEOUT.toMillis() / 2;
        channel.writeInbound(Unpooled.copiedBuffer(big, 0, 600_000));
        channel.advanceTimeBy(half, TimeUnit.MILLISECONDS);
        channel.writeInbound(Unpooled.copiedBuffer(big, 600_000, big.length - 600_000));
        channel.<Frame>readInbound().release();
        channel.writeInbound(Unpooled.copiedBuffer(big, 0, 600_000)); // the next one has its own time
        channel.advanceTimeBy(half + 1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.checkException();

        channel.writeInbound(Unpooled.copiedBuffer(big, 600_000, 1));
        channel.advanceTimeBy(half, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();

        assertThatThrownBy(channel::checkException).isInstanceOf(FrameException.class);
        assertThat(budget.bytesHeld()).isZero();
    }

    @Test
    void framesWaitWhileAutoReadIsOffAndFollowWhenItIsOnAgain() {
        List<Object> seen = new ArrayList<>();
        EmbeddedChannel channel = channel();
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object frame) {
                seen.add(((Frame) frame).header().opaque());
                ((Frame) frame).release();
                context.channel().config().setAutoRead(false);
            }

            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                seen.add("end");
            }
        });
        ByteBuf bytes = Unpooled.wrappedBuffer(frame(1, 10), frame(2, 10), frame(3, 10));
        ByteBuf rest = bytes.readRetainedSlice(bytes.readableBytes() - 5);
        channel.writeInbound(rest);
        assertThat(seen).containsExactly(1, "end");

        channel.writeInbound(bytes); // had been read already
        assertThat(seen).containsExactly(1, "end", "end");

        seen.clear();
        channel.config().setAutoRead(true);
        channel.runPendingTasks();
        assertThat(seen).containsExactly(2, "end");

        channel.config().setAutoRead(true);
        channel.runPendingTasks();
        assertThat(seen).containsExactly(2, "end", 3, "end");
        channel.finish();
    }

    @Test
    void slowFramesWaitForTheNextTurnAndTheChannelIsNotReadMeanwhile() {
        EmbeddedChannel channel = channel();
        List<Object> seen = handleEachIn(ReadQuota.TURN, channel);

        channel.pipeline().fireChannelRead(frames(0, 6));
        channel.pipeline().fireChannelRead(frames(6, 10)); // had been read already
        channel.pipeline().fireChannelReadComplete();
        assertThat(seen).containsExactly(0, 1, 2, 3, "end");
        assertThat(FramePipeline.isReading(channel)).isFalse();

        runNextTurn(channel);
        runNextTurn(channel);
        assertThat(seen).containsExactly(0, 1, 2, 3, "end", 4, 5, 6, 7, "end", 8, 9, "end", "read");
        assertThat(FramePipeline.isReading(channel)).isTrue();
        assertThat(turns.ended()).isEqualTo(3);
        channel.finish();
    }

    @Test
    void manyQuickFramesTakeOneTurn() {
        EmbeddedChannel channel = channel();
        List<Object> seen = handleEachIn(ReadQuota.TURN.dividedBy(1_000), channel);

        channel.pipeline().fireChannelRead(frames(0, 1_000));

        assertThat(seen).hasSize(1_000);
        channel.finish();
    }

    @Test
    void framesThatWaitGetOneLastTurnWhenTheChannelCloses() {
        EmbeddedChannel channel = channel();
        List<Object> seen = handleEachIn(ReadQuota.TURN, channel);
        ByteBuf bytes = frames(0, 10);

        channel.pipeline().fireChannelRead(bytes).fireChannelReadComplete().fireChannelInactive();
        runNextTurn(channel);

        assertThat(seen).containsExactly(0, 1, 2, 3, "end", 4, 5, 6, 7, "end");
        assertThat(bytes.refCnt()).isZero();
        channel.finish();
    }

    /** Returns a list that gets each frame's opaque, the ends of reads, and the requests to read. */
    private List<Object> handleEachIn(Duration time, EmbeddedChannel channel) {
        channel.freezeTime();
        List<Object> seen = new ArrayList<>();
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext context) {
                seen.add("read");
            }
        });
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object frame) {
                seen.add(((Frame) frame).header().opaque());
                ((Frame) frame).release();
                nanos.addAndGet(time.toNanos());
            }

            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                seen.add("end");
            }
        });
        return seen;
    }

    private static void runNextTurn(EmbeddedChannel channel) {
        channel.advanceTimeBy(1, TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
    }

    private static ByteBuf frames(int from, int to) {
        ByteBuf bytes = Unpooled.buffer();
        IntStream.range(from, to).forEach(opaque -> bytes.writeBytes(frame(opaque, 0)));
        return bytes;
    }

    private EmbeddedChannel begun(byte[] frame) {
        EmbeddedChannel channel = channel();
        channel.writeInbound(Unpooled.copiedBuffer(frame, 0, BEGUN_BYTES));
        return channel;
    }

    private EmbeddedChannel channel() {
        return new EmbeddedChannel(new FrameSplitter(new FrameParser(LIMITS), budget, turns));
    }

    private static byte[] frame(int opaque, int bodyBytes) {
        return RawFrame.json("{\"code\":105,\"opaque\":" + opaque + "}", "b".repeat(bodyBytes))
                .bytes();
    }

    private static ByteBuf ints(int... values) {
        ByteBuffer bytes = ByteBuffer.allocate(4 * values.length);
        bytes.asIntBuffer().put(values);
        return Unpooled.wrappedBuffer(bytes);
    }
}
