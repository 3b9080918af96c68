package io.github.raftns.rpc.server;

import io.github.raftns.rpc.codec.ReplyBatch;
import io.github.raftns.rpc.codec.ResponseEncoder;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GenericFutureListener;

/**
 * Writes the outgoing frames of one connection in order, batching small replies. A reply given while the channel is
 * being read waits until the read ends; any other waits until the event loop has run its queued tasks. The small ones
 * then go out in one buffer by one write, since for them a write costs more than the bytes; large ones go as they are.
 *
 * <p>Batched replies do not yet count as the channel's unsent bytes. They are less than a batch of
 * {@link #BATCH_BYTES_MAX} and one small reply. Event loop of the channel only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the listener "written" gets every failed write
final class Outbox {
    private static final int BATCH_BYTES_MAX = 64 << 10;
    private static final int SMALL_BYTES_MAX = 16 << 10;

    private final Channel channel;
    private final Runnable flushLater;
    private final Runnable flushed;
    private final GenericFutureListener<Future<? super Void>> written;
    private final ReplyBatch batch = new ReplyBatch();
    private boolean reading;
    private boolean flushComes;
    private boolean unflushed; // something was written since the last flush

    /**
     * @param flushLater makes the event loop call {@link #flushAsPlanned} after its queued tasks
     * @param flushed runs after each flush, when the socket has taken what it can
     * @param written is notified when each write succeeds or fails
     */
    Outbox(
            Channel channel,
            Runnable flushLater,
            Runnable flushed,
            GenericFutureListener<Future<? super Void>> written) {
        this.channel = channel;
        this.flushLater = flushLater;
        this.flushed = flushed;
        this.written = written;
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
        if (ReplyBatch.takes(response) && response.body().length() <= SMALL_BYTES_MAX) {
            batch.add(request, response.body());
            if (batch.bytes() >= BATCH_BYTES_MAX) {
                flush();
            }
        } else {
            writeBatch();
            write(ResponseEncoder.encode(channel.alloc(), request, response));
        }
        if (!reading && !flushComes) {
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
        if (unflushed) {
            unflushed = false;
            channel.flush();
            flushed.run();
        }
    }

    private void writeBatch() {
        if (batch.bytes() > 0) {
            write(batch.take(channel.alloc()));
        }
    }

    private ChannelFuture write(ByteBuf bytes) {
        ChannelPromise promise = channel.newPromise(); // the listener is added before the write can complete
        promise.addListener(written);
        unflushed = true;
        return channel.write(bytes, promise);
    }
}
