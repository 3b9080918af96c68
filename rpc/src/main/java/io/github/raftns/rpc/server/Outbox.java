package io.github.raftns.rpc.server;

import io.github.raftns.rpc.codec.ReplyBatch;
import io.github.raftns.rpc.codec.ResponseEncoder;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GenericFutureListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Writes the outgoing frames of one connection in order, batching small replies. A reply given while the channel is
 * being read waits until the read ends; any other waits until the event loop has run its queued tasks. The small ones
 * then go out in one buffer by one write, since for them a write costs more than the bytes.
 *
 * <p>Batched replies do not yet count as the channel's unsent bytes. They are less than a batch of
 * {@link #BATCH_BYTES_MAX} and one small reply.
 *
 * <p>A large body is copied for the socket one slice at a time, because hundreds of connections may share it and not
 * read it. Netty's {@code ChunkedWriteHandler} would copy up to each channel's high water mark. Later frames wait behind
 * that body, and with it they make the channel unwritable as its own unsent bytes would.
 *
 * <p>Event loop of the channel only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the listener "written" gets every failed write
final class Outbox {
    private static final int BATCH_BYTES_MAX = 64 << 10;
    private static final int SMALL_BYTES_MAX = 16 << 10;
    private static final int WHOLE_BYTES_MAX = 64 << 10;
    private static final int SLICE_BYTES = 32 << 10;

    /** Tells this class from other parties that make a channel unwritable. */
    private static final int WRITABILITY_INDEX = 2;

    /**
     * Holds a frame that has not been passed to the channel whole.
     *
     * @param largeBody the part of it that other connections may share; empty if there is none
     * @param sent completes when the socket has taken the last slice
     */
    private record Queued(EncodedBody frame, EncodedBody largeBody, ChannelPromise sent) {}

    private final Channel channel;
    private final Runnable flushLater;
    private final Runnable flushed;
    private final GenericFutureListener<Future<? super Void>> written;
    private final Consumer<EncodedBody> released;
    private final ReplyBatch batch = new ReplyBatch();
    private final Deque<Queued> queue = new ArrayDeque<>(0);
    private long queuedBytes; // of all frames in the queue, with what has been sent of the first
    private long queuedOwnBytes; // the same without their large bodies
    private int firstOffset; // how much of the first frame has been passed to the channel
    private boolean sliceUnsent;
    private boolean reading;
    private boolean flushComes;
    private boolean unflushed; // something was written since the last flush

    /**
     * @param flushLater makes the event loop call {@link #flushAsPlanned} after its queued tasks
     * @param flushed runs after each flush, when the socket has taken what it can
     * @param written is notified when each write succeeds or fails
     * @param released gets each large body once its last slice has been copied
     */
    Outbox(
            Channel channel,
            Runnable flushLater,
            Runnable flushed,
            GenericFutureListener<Future<? super Void>> written,
            Consumer<EncodedBody> released) {
        this.channel = channel;
        this.flushLater = flushLater;
        this.flushed = flushed;
        this.written = written;
        this.released = released;
    }

    static boolean isLarge(EncodedBody body) {
        return body.length() > WHOLE_BYTES_MAX;
    }

    /** Holds back flushes while requests are being read. {@link #readingEnds} must follow. */
    void readingBegins() {
        reading = true;
    }

    void readingEnds() {
        reading = false;
        flush();
    }

    /** @throws RuntimeException if the response cannot be encoded; earlier replies are still sent */
    void reply(RequestHeader request, Response response) {
        if (isLarge(response.body())) {
            writeBatch();
            enqueue(ResponseEncoder.encodeSharingBody(channel.alloc(), request, response), response.body());
        } else if (ReplyBatch.takes(response) && response.body().length() <= SMALL_BYTES_MAX) {
            batch.add(request, response.body());
            if (batch.bytes() >= BATCH_BYTES_MAX) {
                flush();
            }
        } else {
            writeBatch();
            write(ResponseEncoder.encode(channel.alloc(), request, response));
        }
        if (!reading) {
            planFlush();
        }
    }

    private void planFlush() {
        if (!flushComes) {
            flushComes = true;
            flushLater.run();
        }
    }

    void flushAsPlanned() {
        flushComes = false;
        flush();
    }

    /** Writes and flushes the bytes, after all earlier replies. */
    ChannelFuture send(ByteBuf bytes) {
        writeBatch();
        ChannelFuture sent = write(bytes);
        flush();
        return sent;
    }

    void flush() {
        writeBatch();
        if (!unflushed && queue.isEmpty()) {
            return;
        }
        do {
            if (mayWriteSlice()) {
                writeSlice();
            }
            unflushed = false;
            channel.flush();
        } while (mayWriteSlice());
        flushed.run();
    }

    /** Returns the bytes that wait here, other than those of large bodies. */
    long ownBytes() {
        return queuedOwnBytes;
    }

    /** Drops the frames that wait, since the channel has closed. */
    void discard() {
        queue.clear();
    }

    private void writeBatch() {
        if (batch.bytes() > 0) {
            write(batch.take(channel.alloc()));
        }
    }

    private ChannelFuture write(ByteBuf bytes) {
        if (queue.isEmpty()) {
            unflushed = true;
            return channel.write(bytes, newPromise());
        }
        try {
            return enqueue(EncodedBody.copyOf(bytes.nioBuffer()), EncodedBody.EMPTY);
        } finally {
            bytes.release();
        }
    }

    private ChannelFuture enqueue(EncodedBody frame, EncodedBody largeBody) {
        Queued queued = new Queued(frame, largeBody, newPromise());
        queue.add(queued);
        count(queued, 1);
        return queued.sent();
    }

    private boolean mayWriteSlice() {
        return !queue.isEmpty() && !sliceUnsent && channel.isActive();
    }

    private void writeSlice() {
        Queued first = queue.element();
        int bytes = Math.min(SLICE_BYTES, first.frame().length() - firstOffset);
        ByteBuf slice = channel.alloc().ioBuffer(bytes);
        first.frame().copyTo(slice.internalNioBuffer(0, bytes), firstOffset);
        firstOffset += bytes;
        boolean last = firstOffset == first.frame().length();
        if (last) {
            firstOffset = 0;
            count(queue.remove(), -1);
            if (isLarge(first.largeBody())) {
                released.accept(first.largeBody());
            }
        }
        sliceUnsent = true;
        ChannelPromise promise = last ? first.sent() : newPromise();
        promise.addListener(done -> {
            sliceUnsent = false;
            if (!done.isSuccess()) {
                channel.close(); // no other frame may follow a part of this one
            } else if (!queue.isEmpty()) {
                planFlush();
            }
        });
        channel.write(slice.writerIndex(bytes), promise);
    }

    /** @param sign 1 for a frame that enters the queue, and -1 for one that leaves it */
    private void count(Queued queued, int sign) {
        queuedBytes += sign * (long) queued.frame().length();
        queuedOwnBytes +=
                sign * (long) (queued.frame().length() - queued.largeBody().length());
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        if (unsent == null) {
            return;
        }
        // Netty fires the event of such a change later, so it does not lead back here.
        if (queuedBytes <= channel.config().getWriteBufferLowWaterMark()) {
            unsent.setUserDefinedWritability(WRITABILITY_INDEX, true);
        } else if (queuedBytes + unsent.totalPendingWriteBytes()
                > channel.config().getWriteBufferHighWaterMark()) {
            unsent.setUserDefinedWritability(WRITABILITY_INDEX, false);
        }
    }

    private ChannelPromise newPromise() {
        return channel.newPromise().addListener(written); // the listener is added before the write can complete
    }
}
