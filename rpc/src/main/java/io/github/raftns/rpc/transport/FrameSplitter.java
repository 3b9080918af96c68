package io.github.raftns.rpc.transport;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameParser;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Cuts a channel's bytes into frames. Lengths are checked as soon as they arrive, before any of the body is buffered.
 * The first bad frame is passed down the pipeline once, as a {@link FrameException}, and all later bytes are discarded.
 * While auto-read is off, no frame is passed on, not even a complete one; those follow, with a read-complete event of
 * their own, when it is on again.
 *
 * <p>When the channel's {@linkplain ReadQuota turn} is over, its further frames wait in the same way until the event
 * loop has served its other channels. If the channel closes meanwhile, they get one last turn.
 *
 * <p>A large frame that arrives in pieces is copied once, into a buffer of its exact length. The channel is not read
 * while the {@link ReceiveBudget} has no memory for that buffer. Confined to the channel's event loop.
 */
final class FrameSplitter extends ChannelDuplexHandler {
    private static final int HEAD_BYTES = 8;
    /** An unfinished frame counts as large once more than this has arrived. Smaller ones never wait for the budget. */
    private static final int SMALL_BYTES_MAX = 4 << 10;
    /**
     * A large frame must be complete within this time, including its wait for memory. It is longer than any broker
     * waits for the reply, and keeps a slow sender from holding memory for ever.
     */
    static final Duration FRAME_TIMEOUT = Duration.ofSeconds(30);

    private final FrameParser parser;
    private final ReceiveBudget budget;
    private final ReadQuota.Turn turn;
    private ByteBuf received; // not yet part of a frame; null when there is nothing
    private ReceiveBudget.Reservation reservation; // null unless a large frame is unfinished
    private Future<?> deadline; // of the large frame
    private ByteBuf large; // that frame without its length field; null until the reservation is granted
    private boolean splitting;
    private boolean paused; // received bytes wait for auto-read, for the budget or for the next turn
    private Future<?> nextTurn; // null unless they wait for the next turn
    private boolean broken;

    FrameSplitter(FrameParser parser, ReceiveBudget budget, ReadQuota quota) {
        this.parser = parser;
        this.budget = budget;
        this.turn = quota.new Turn();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (broken || !bytes.isReadable()) {
            bytes.release();
            return;
        }
        received = received == null
                ? bytes
                : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), received, bytes);
        split(context);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        turn.end();
        context.fireChannelReadComplete();
    }

    /** Netty calls this after each batch of reads, and when auto-read is turned on. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (!paused) {
            context.read();
        } else if (!holdsReadingBack()) {
            resumeLater(context); // the code that turned auto-read on may be in the middle of a reply
        }
    }

    /** May be called on any thread. */
    private void resumeLater(ChannelHandlerContext context) {
        if (!context.executor().isShuttingDown()) {
            context.executor().execute(() -> resume(context));
        }
    }

    private void resume(ChannelHandlerContext context) {
        if (paused) {
            split(context);
            channelReadComplete(context);
        }
        if (!paused && context.channel().config().isAutoRead()) {
            context.read();
        }
    }

    /** A scheduled task runs after the loop has polled its channels, whereas a queued one may run before. */
    private void awaitNextTurn(ChannelHandlerContext context) {
        nextTurn = context.executor().schedule(() -> takeTurn(context), 1, TimeUnit.NANOSECONDS);
        stopReading(context);
    }

    private void takeTurn(ChannelHandlerContext context) {
        nextTurn = null;
        resume(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (nextTurn != null) {
            nextTurn.cancel(false);
            takeTurn(context);
        }
        drop();
        context.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        drop();
    }

    private void split(ChannelHandlerContext context) {
        if (splitting) {
            return; // the outer call takes the new bytes too
        }
        if (nextTurn != null) {
            return;
        }
        splitting = true;
        paused = false;
        try {
            while (received != null) {
                if (!context.channel().config().isAutoRead()) {
                    paused = true;
                    return;
                }
                if (!turn.admitsFrame()) {
                    awaitNextTurn(context);
                    return;
                }
                Frame frame = large == null ? next(context) : continueLarge();
                if (!received.isReadable()) {
                    received.release(); // the frame keeps what it needs
                    received = null;
                }
                if (frame == null) {
                    awaitMore(context);
                    return;
                }
                context.fireChannelRead(frame);
            }
        } catch (FrameException | OutOfMemoryError failure) {
            refuse(context, failure);
        } finally {
            splitting = false;
        }
    }

    /** Returns the frame at the start of the received bytes, or null if it is incomplete. */
    private Frame next(ChannelHandlerContext context) throws FrameException {
        int available = received.readableBytes();
        if (available < Integer.BYTES) {
            return null;
        }
        int start = received.readerIndex();
        int frameBytes = received.getInt(start);
        parser.checkLength(frameBytes);
        if (available < HEAD_BYTES) {
            return null;
        }
        parser.checkHead(received.getInt(start + Integer.BYTES), frameBytes);
        if (available - Integer.BYTES >= frameBytes) {
            endLarge(); // it may have been completed by the last read before its wait for memory
            return parser.parse(received.skipBytes(Integer.BYTES), frameBytes);
        }
        if (available <= SMALL_BYTES_MAX) {
            return null;
        }
        if (reservation == null) {
            reservation = budget.reserve(HostShares.hostOf(context.channel()), frameBytes, () -> resumeLater(context));
            scheduleDeadline(context);
        }
        if (reservation.isGranted()) {
            large = context.alloc().ioBuffer(frameBytes, frameBytes).writeBytes(received.skipBytes(Integer.BYTES));
        }
        return null;
    }

    /** Returns the large frame if the received bytes complete it, else null. */
    private Frame continueLarge() throws FrameException {
        large.writeBytes(received, Math.min(received.readableBytes(), large.writableBytes()));
        if (large.isWritable()) {
            return null;
        }
        Frame frame = parser.parse(large);
        endLarge();
        return frame;
    }

    private void awaitMore(ChannelHandlerContext context) {
        if (reservation != null && large == null) {
            stopReading(context);
        } else if (received != null && received.capacity() > SMALL_BYTES_MAX) {
            ByteBuf rest = received.copy(); // a few bytes must not retain a large buffer outside the budget
            received.release();
            received = rest;
        }
    }

    private void stopReading(ChannelHandlerContext context) {
        paused = true;
        // Turning auto-read off clears the channel's interest in reads. Turning it on again calls read(), which holds
        // the read back. Netty's current read loop sees auto-read on, and may still read once more.
        context.channel().config().setAutoRead(false).setAutoRead(true);
    }

    /** Returns whether the channel is not read, even if auto-read is on. */
    boolean holdsReadingBack() {
        return nextTurn != null || waitsForMemory();
    }

    private boolean waitsForMemory() {
        return reservation != null && !reservation.isGranted();
    }

    private void scheduleDeadline(ChannelHandlerContext context) {
        deadline = context.executor().schedule(() -> timedOut(context), FRAME_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void timedOut(ChannelHandlerContext context) {
        if (!context.channel().config().isAutoRead()) {
            scheduleDeadline(context); // this side has stopped reading, so the peer is not at fault
            return;
        }
        String problem = waitsForMemory()
                ? "the unfinished frames of other connections left no memory for a frame"
                : "a frame did not arrive completely";
        refuse(context, new FrameException(problem + " within " + FRAME_TIMEOUT.toSeconds() + " s"));
    }

    private void refuse(ChannelHandlerContext context, Throwable failure) {
        broken = true;
        drop();
        context.fireExceptionCaught(failure);
    }

    private void endLarge() {
        if (large != null) {
            large.release();
            large = null;
        }
        if (reservation != null) {
            deadline.cancel(false);
            budget.release(reservation);
            reservation = null;
        }
    }

    private void drop() {
        endLarge();
        paused = false;
        if (nextTurn != null) {
            nextTurn.cancel(false);
            nextTurn = null;
        }
        if (received != null) {
            received.release();
            received = null;
        }
    }
}
