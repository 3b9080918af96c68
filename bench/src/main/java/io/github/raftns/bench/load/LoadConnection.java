package io.github.raftns.bench.load;

import io.github.raftns.rpc.codec.ResponseEncoder;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * One connection under load: counts answers and steps over their bodies. To a question of the server it answers that it
 * does not know its code, as brokers do. Lives on the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails says so by closing, which ends the run
final class LoadConnection extends ChannelInboundHandlerAdapter {
    private static final int HEADER_LENGTH_MASK = 0xFF_FFFF;

    private final Bootstrap bootstrap;
    private ChannelHandlerContext context;
    private LoadRun run;
    private RequestSource source;
    /** The begin of a frame whose header is not complete yet; null when there is none. */
    private ByteBuf rest;
    /** Bytes of the current answer that are still to come. */
    private int toSkip;

    /** Null until the connection is lost. */
    private String lossReason;

    private boolean answering;
    private int opaque;
    private int code;
    private int answered;

    /** @param bootstrap has the server's address */
    LoadConnection(Bootstrap bootstrap) {
        this.bootstrap = bootstrap;
    }

    /** Call it once. Any thread. */
    ChannelFuture connect() {
        return bootstrap.clone().handler(this).connect();
    }

    /** Returns a connection to the same server with the same run and source, not yet connected. */
    LoadConnection successor() {
        LoadConnection next = new LoadConnection(bootstrap);
        next.begin(run, source);
        return next;
    }

    /** Tells the current run if this connection is lost, which may have happened before that run. */
    void reportLoss() {
        if (lossReason != null && run != null) {
            run.lost(this, lossReason);
        }
    }

    void begin(LoadRun other, RequestSource own) {
        run = other;
        source = own;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    /** The next so many requests, all with the same opaque. */
    void send(int count, int due) {
        context.writeAndFlush(source.next(count, due, context.alloc()), context.voidPromise());
    }

    @Override
    public void channelRead(ChannelHandlerContext from, Object message) {
        ByteBuf in = (ByteBuf) message;
        if (rest != null) {
            in = from.alloc()
                    .buffer(rest.readableBytes() + in.readableBytes())
                    .writeBytes(rest)
                    .writeBytes(in);
            rest.release();
            rest = null;
            ((ByteBuf) message).release();
        }
        try {
            read(in);
            if (in.isReadable()) {
                rest = in.readBytes(in.readableBytes());
            }
        } finally {
            in.release();
        }
    }

    private void read(ByteBuf in) {
        while (true) {
            int skipped = Math.min(toSkip, in.readableBytes());
            in.skipBytes(skipped);
            toSkip -= skipped;
            if (toSkip > 0) {
                return;
            }
            if (answering) {
                answering = false;
                answered++;
                run.answered(this, opaque, code);
            }
            if (in.readableBytes() < Header.PREFIX_BYTES) {
                return;
            }
            int start = in.readerIndex();
            int typeAndLength = in.getInt(start + Integer.BYTES);
            int headerBytes = typeAndLength & HEADER_LENGTH_MASK;
            if (in.readableBytes() < Header.PREFIX_BYTES + headerBytes) {
                return;
            }
            boolean binary = typeAndLength >>> 24 != 0;
            int at = start + Header.PREFIX_BYTES;
            int flags = Header.flags(in, at, headerBytes, binary);
            if (Header.isResponse(flags)) {
                answering = true;
                opaque = Header.opaque(in, at, headerBytes, binary);
                code = Header.code(in, at, headerBytes, binary);
            } else if (!Header.isOneway(flags)) {
                refuse(new RequestHeader(
                        Header.code(in, at, headerBytes, binary),
                        0,
                        Header.opaque(in, at, headerBytes, binary),
                        false,
                        binary ? HeaderForm.BINARY : HeaderForm.JSON,
                        null));
            }
            toSkip = Integer.BYTES + in.getInt(start);
        }
    }

    private void refuse(RequestHeader question) {
        Response answer = FrameworkReplies.notSupported(question.code());
        context.writeAndFlush(ResponseEncoder.encode(context.alloc(), question, answer), context.voidPromise());
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext from) {
        int fresh = answered;
        answered = 0;
        if (fresh > 0) {
            run.more(this, fresh);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext from) {
        if (rest != null) {
            rest.release();
            rest = null;
        }
        lost("the server closed a connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
        lost(cause.toString());
        from.close();
    }

    private void lost(String reason) {
        if (lossReason == null) {
            lossReason = reason;
            reportLoss();
        }
    }
}
