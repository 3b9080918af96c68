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
 * <p>What waits here is not among the channel's unsent bytes yet. It is less than a batch of {@link #BATCH_BYTES_MAX}
 * and one small reply. Event loop of the channel only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // whoever made this is told of every write that fails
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
     * @param flushLater has the event loop call {@link #flushAsPlanned} after what it has to do already
     * @param flushed told after each flush, when the socket has taken what it can
     * @param written told of the end of every write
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

    /** Requests come; {@link #readingEnds} follows. */
    void readingBegins() {
        reading = true;
    }

    void readingEnds() {
        reading = false;
        flush();
    }

    /** @throws RuntimeException when it cannot be encoded; what was given before is not lost */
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

    /** Sends it at once, behind all that was given before. */
    ChannelFuture send(ByteBuf bytes) {
        writeBatch();
        ChannelFuture sent = write(bytes);
        flush();
        return sent;
    }

    /** Whatever waits goes out now. */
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
        ChannelPromise promise = channel.newPromise(); // listened to before anything can happen
        promise.addListener(written);
        unflushed = true;
        return channel.write(bytes, promise);
    }
}
