package io.github.raftns.rpc.transport;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.FrameParser;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Cuts a channel's bytes into frames. Lengths are checked as soon as they arrive, before any of the body is buffered.
 * The first bad frame is passed down the pipeline once, as a {@link FrameException}, and all later bytes are discarded.
 * While auto-read is off, no frame is passed on, not even a complete one; those follow, with a read-complete event of
 * their own, when it is on again.
 *
 * <p>Large frames wait in the socket for {@linkplain LargeFrameTurns their turn}. A large frame that is no longer than
 * an earlier one may be a repeated registration, so its {@linkplain FrameBeginning beginning} is shown to the handler
 * first. Confined to the channel's event loop.
 */
final class FrameSplitter extends ChannelDuplexHandler {
    private static final int HEAD_BYTES = 8;
    /**
     * A buffer up to this size is not charged to the {@link ReceiveBudget}, so that small split requests touch no
     * shared counter.
     */
    private static final int UNCOUNTED_BYTES = 4 << 10;
    /**
     * The buffer of an unfinished frame is at most this many times the bytes received, so it seldom grows, and a length
     * field alone cannot claim memory. The exception is a channel that has sent a frame this long before: if the
     * beginning was not enough and the budget has plenty left, it gets the full size, since copying costs as much as
     * reading.
     */
    private static final int CAPACITY_AHEAD = 4;
    /** From here on a frame is read into its own buffer; about what a socket gives at once. */
    private static final int LARGE_FRAME_BYTES = 64 << 10;
    /**
     * For a frame whose buffer is counted, from its first piece on, however steadily it trickles in: longer than any
     * broker waits for the answer, and short enough that nobody holds the budget for ever.
     */
    static final Duration FRAME_TIMEOUT = Duration.ofSeconds(30);

    private final FrameParser parser;
    private final ReceiveBudget budget;
    private final WakeMark wakeMark = new WakeMark();
    private ChannelHandlerContext own;
    private ByteBuf received; // what no frame was made of yet; null when there is nothing
    private long bytesTaken;
    private int longestBytes; // of the frames that came whole
    private int unwantedBytes; // still to come of a frame whose beginning was enough
    private boolean shown; // the beginning of the unfinished frame
    private boolean splitting;
    private boolean paused; // frames may wait for auto-read
    private boolean broken;
    private Future<?> deadline; // of the unfinished frame; null while none is counted
    private LargeFrameTurns.Turn turn; // of the unfinished frame; null while it is not known to be large

    FrameSplitter(FrameParser parser, ReceiveBudget budget) {
        this.parser = parser;
        this.budget = budget;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        own = context;
        context.channel().config().setRecvByteBufAllocator(new ReadBuffers(this));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the very buffer that was given out to be read into
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (broken || !bytes.isReadable()) {
            bytes.release();
            return;
        }
        int unwanted = Math.min(unwantedBytes, bytes.readableBytes());
        unwantedBytes -= unwanted;
        bytes.skipBytes(unwanted);
        if (!bytes.isReadable()) {
            bytes.release();
        } else if (bytes == received) {
            bytes.release(); // the count of whoever read into it
        } else {
            received = received == null ? bytes : joined(context.alloc(), received, bytes);
        }
        split(context);
    }

    /**
     * The buffer of a large frame that is not there whole, with a count for whoever reads into it; null when there is
     * none with free space, when its beginning may be enough, or when what is read is not yet what is received. It
     * grows when more has come, and never because more may: whoever sends nothing else would have memory that nobody
     * counts.
     */
    ByteBuf unfinished() {
        return received != null && received.isWritable() && missingOfLarge() > 0 && !isToBeShown()
                ? received.retain()
                : null;
    }

    /**
     * Bytes that a large frame lacks; not above 0 when there is none, or when the bytes of the socket are not those of the
     * frames.
     */
    private int missingOfLarge() {
        if (received.readableBytes() < HEAD_BYTES) {
            return 0;
        }
        int frameBytes = received.getInt(received.readerIndex());
        return frameBytes < LARGE_FRAME_BYTES || isEncrypted()
                ? 0
                : frameBytes + Integer.BYTES - received.readableBytes();
    }

    private boolean isEncrypted() {
        return own.pipeline().get(SslHandler.class) != null;
    }

    /** Of a large frame like one that came before, while it is timed; else 1, as nobody knows whether more will come. */
    private int expectedBytes() {
        int missing = deadline == null || !shown ? 0 : missingOfLarge();
        return Math.max(1, missing);
    }

    /** Asked for by the channel after each batch of reads, and when auto-read is turned on. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (awaitsTurn()) {
            return; // it is read when that comes
        }
        if (paused) {
            // later, since whoever turned auto-read on may be in the middle of a reply
            context.executor().execute(() -> goOn(context));
        } else {
            context.read();
        }
    }

    private void goOn(ChannelHandlerContext context) {
        if (paused) {
            split(context);
            context.fireChannelReadComplete();
        }
        if (!paused && context.channel().config().isAutoRead()) {
            context.read();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        drop();
        context.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        drop();
    }

    private void split(ChannelHandlerContext context) {
        if (splitting) {
            return; // it takes what has come as well
        }
        splitting = true;
        paused = false;
        boolean another = false;
        try {
            while (received != null) {
                if (!context.channel().config().isAutoRead()) {
                    paused = true;
                    return; // what waits whole is not unfinished, so nothing of it is counted
                }
                Frame frame = next();
                if (frame == null) {
                    if (endsWithItsBeginning(context)) {
                        break;
                    }
                    hold(received.capacity()); // a few bytes can keep a big buffer
                    timeFrame(context, another);
                    wakeMark.set(context.channel(), expectedBytes());
                    takeTurn(context);
                    return;
                }
                another = true;
                context.fireChannelRead(frame);
            }
            hold(0);
            timeFrame(context, true);
            discardUnwanted(context.channel());
        } catch (FrameException | IOException bad) {
            refuse(context, bad);
        } finally {
            splitting = false;
        }
    }

    /** Only a frame that may be a repeat has its beginning shown; any other is needed whole. */
    private boolean isToBeShown() {
        if (shown || received.readableBytes() < HEAD_BYTES) {
            return false;
        }
        int frameBytes = received.getInt(received.readerIndex());
        return frameBytes >= LARGE_FRAME_BYTES && frameBytes <= longestBytes;
    }

    /** Shows the beginning of the unfinished frame, once; true when nothing of it is kept any more. */
    private boolean endsWithItsBeginning(ChannelHandlerContext context) throws FrameException {
        if (!isToBeShown()) {
            return false;
        }
        ByteBuf there = received.slice();
        int missing = there.readInt() - there.readableBytes();
        int bodyBytes = received.readableBytes() - HEAD_BYTES - FrameParser.headerBytes(there.getInt(Integer.BYTES));
        if (bodyBytes < RegistrationFingerprint.BEGINNING_BYTES) {
            return false;
        }
        FrameBeginning beginning = new FrameBeginning(parser.parse(there), missing);
        context.fireUserEventTriggered(beginning);
        beginning.frame().release();
        if (beginning.isEnough()) {
            unwantedBytes = missing;
            drop();
        } else {
            shown = true;
        }
        return received == null; // also when the channel has ended meanwhile
    }

    /** Those that wait in the socket, which is then left alone until the others have come. */
    private void discardUnwanted(Channel channel) throws IOException {
        int expected = 1;
        if (unwantedBytes > 0 && !isEncrypted()) {
            unwantedBytes -= SocketDrain.discard(channel, unwantedBytes);
            expected = Math.max(1, unwantedBytes);
        }
        wakeMark.set(channel, expected);
    }

    /** Not for a frame like one that came before: a broker's table that is repeated costs little but to read it. */
    private void takeTurn(ChannelHandlerContext context) {
        if (turn != null || received.readableBytes() < Integer.BYTES) {
            return;
        }
        int frameBytes = received.getInt(received.readerIndex());
        if (frameBytes < LARGE_FRAME_BYTES || frameBytes <= longestBytes) {
            return;
        }
        turn = budget.turns().ask(context.channel().eventLoop(), () -> {
            if (context.channel().config().isAutoRead()) {
                context.read();
            }
        });
        if (turn.isAwaited()) {
            // the channel forgets that it wants to read, and what it says now is not heard until the turn comes
            context.channel().config().setAutoRead(false);
            context.channel().config().setAutoRead(true);
        }
    }

    /** Whether the socket must be left alone for the moment. */
    boolean awaitsTurn() {
        return turn != null && turn.isAwaited();
    }

    private void endTurn() {
        if (turn != null) {
            turn.end();
            turn = null;
        }
    }

    private void refuse(ChannelHandlerContext context, Exception bad) {
        broken = true;
        drop();
        context.fireExceptionCaught(bad);
    }

    /** @param another whether the one that was timed until now is there whole */
    private void timeFrame(ChannelHandlerContext context, boolean another) {
        if (another && deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
        if (bytesTaken > 0 && deadline == null) {
            deadline =
                    context.executor().schedule(() -> timeIsUp(context), FRAME_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void timeIsUp(ChannelHandlerContext context) {
        deadline = null;
        if (bytesTaken == 0) {
            return;
        }
        if (paused || awaitsTurn() || !context.channel().config().isAutoRead()) {
            timeFrame(context, false); // it is this side that does not read
        } else {
            refuse(
                    context,
                    new FrameException("a frame did not arrive completely within " + FRAME_TIMEOUT.toSeconds() + " s"));
        }
    }

    /** Returns null if the frame is incomplete. */
    private Frame next() throws FrameException {
        int bytesThere = received.readableBytes();
        if (bytesThere < Integer.BYTES) {
            return null;
        }
        int start = received.readerIndex();
        int frameBytes = received.getInt(start);
        parser.checkLength(frameBytes);
        if (bytesThere < HEAD_BYTES) {
            return null;
        }
        parser.checkHead(received.getInt(start + Integer.BYTES), frameBytes);
        if (bytesThere - Integer.BYTES < frameBytes) {
            return null;
        }
        endTurn();
        shown = false;
        received.skipBytes(Integer.BYTES);
        longestBytes = Math.max(longestBytes, frameBytes);
        Frame frame = parser.parse(received, frameBytes);
        if (!received.isReadable()) {
            received.release(); // the frame keeps what it needs
            received = null;
        }
        return frame;
    }

    private ByteBuf joined(ByteBufAllocator allocator, ByteBuf first, ByteBuf more) {
        try {
            return withCapacity(allocator, first, more.readableBytes()).writeBytes(more);
        } finally {
            more.release();
        }
    }

    /** The same bytes with space for so many more; in another buffer where the first has none. */
    private ByteBuf withCapacity(ByteBufAllocator allocator, ByteBuf first, int more) {
        if (first.writableBytes() >= more) {
            return first;
        }
        ByteBuf all = allocator.ioBuffer(capacity(first, first.readableBytes() + more));
        all.writeBytes(first);
        first.release();
        return all;
    }

    /** For so many bytes that are there: the whole frame, or a part of it when most of it is only promised. */
    private int capacity(ByteBuf first, int bytesThere) {
        if (first.readableBytes() < Integer.BYTES) {
            return bytesThere;
        }
        int frameBytes = first.getInt(first.readerIndex());
        int capacity = frameBytes + Integer.BYTES;
        boolean believed = frameBytes <= longestBytes && budget.isPlenty() && !isToBeShown();
        while (!believed && capacity / CAPACITY_AHEAD >= bytesThere) {
            capacity /= CAPACITY_AHEAD;
        }
        return Math.max(capacity, bytesThere);
    }

    private void hold(int bytes) throws FrameException {
        long wanted = bytes <= UNCOUNTED_BYTES ? 0 : bytes;
        if (wanted == bytesTaken) {
            return; // the budget is one counter for all connections
        }
        if (wanted < bytesTaken) {
            budget.give(bytesTaken - wanted);
        } else if (!budget.take(wanted - bytesTaken)) {
            throw new FrameException(
                    "the unfinished frames of all connections hold the " + budget.bytesMax() + " bytes allowed");
        }
        bytesTaken = wanted;
    }

    private void drop() {
        endTurn();
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
        budget.give(bytesTaken);
        bytesTaken = 0;
        if (received != null) {
            received.release();
            received = null;
        }
    }
}
