package io.github.raftns.rpc.client;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.codec.RequestEncoder;
import io.github.raftns.rpc.codec.ResponseDecoder;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.tls.TlsFailures;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the requests of one {@link RpcConnection} and matches the responses to them. Pending calls and the opaque
 * counter belong to the channel's event loop; calls from other threads are passed to that loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed channel closes, and the close is handled
final class ClientChannel extends SimpleChannelInboundHandler<Frame> {
    private static final Logger LOG = LoggerFactory.getLogger(ClientChannel.class);

    private final HostPort remote;
    private final Channel channel;
    private final Timers timers;
    private final ClientLimits limits;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    private final Map<Integer, PendingCall> pending = new HashMap<>();
    private final InboundRequests askedOfUs;
    private int lastOpaque;
    private boolean closing;
    private volatile RpcException failure; // null unless the handshake has failed or a frame was refused
    private volatile boolean hasRead;

    ClientChannel(HostPort remote, Channel channel, Timers timers, ClientLimits limits) {
        this.remote = remote;
        this.channel = channel;
        this.timers = timers;
        this.limits = limits;
        this.askedOfUs = new InboundRequests(channel);
    }

    HostPort remote() {
        return remote;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    boolean hasRead() {
        return hasRead;
    }

    CompletableFuture<Void> onClose() {
        return closed.copy();
    }

    void close() {
        channel.close();
    }

    // --- sending; any thread ---

    CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout) {
        CompletableFuture<IncomingResponse> answer = new CompletableFuture<>();
        onLoop(answer, () -> {
            RpcException obstacle = obstacle();
            if (obstacle != null) {
                answer.completeExceptionally(obstacle);
                return;
            }
            int opaque = nextOpaque();
            Timers.Timer deadline = timers.after(timeout, () -> onLoop(answer, () -> expire(opaque, timeout)));
            pending.put(opaque, new PendingCall(answer, deadline));
            write(request, opaque).addListener(written -> {
                if (!written.isSuccess()) {
                    // Some bytes may have been sent, so the call fails as CLOSED, like the others on this channel.
                    LOG.debug("write to {} failed", remote, written.cause());
                    channel.close();
                }
            });
        });
        return answer;
    }

    CompletableFuture<Void> sendOneway(OutgoingRequest request) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        onLoop(sent, () -> {
            RpcException obstacle = obstacle();
            if (obstacle != null) {
                sent.completeExceptionally(obstacle);
                return;
            }
            write(request, nextOpaque()).addListener(written -> {
                if (written.isSuccess()) {
                    sent.complete(null);
                } else {
                    sent.completeExceptionally(new RpcException(
                            RpcException.Kind.CLOSED,
                            "connection to " + remote + " ended while sending",
                            written.cause()));
                }
            });
        });
        return sent;
    }

    void answerBy(int code, RequestAnswerer answerer) {
        onLoop(new CompletableFuture<>(), () -> askedOfUs.answerBy(code, answerer));
    }

    private void onLoop(CompletableFuture<?> result, Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
            return;
        }
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException loopHasEnded) {
            result.completeExceptionally(alreadyClosed());
        }
    }

    // --- event loop ---

    private RpcException obstacle() {
        if (!channel.isActive()) {
            return alreadyClosed();
        }
        if (pending.size() >= limits.pendingMax()) {
            return new RpcException(
                    RpcException.Kind.BACKLOGGED, pending.size() + " calls to " + remote + " are unanswered");
        }
        if (!channel.isWritable()) {
            return new RpcException(
                    RpcException.Kind.BACKLOGGED,
                    "more than " + limits.unsentBytesMax() + " bytes to " + remote + " are unsent");
        }
        return null;
    }

    private int nextOpaque() {
        do {
            lastOpaque++;
        } while (pending.containsKey(lastOpaque));
        return lastOpaque;
    }

    private ChannelFuture write(OutgoingRequest request, int opaque) {
        return channel.writeAndFlush(RequestEncoder.encode(channel.alloc(), limits.form(), request, opaque));
    }

    private void expire(int opaque, Duration timeout) {
        PendingCall call = pending.remove(opaque);
        if (call != null) {
            call.fail(new RpcException(
                    RpcException.Kind.TIMED_OUT, "no answer from " + remote + " within " + timeout.toMillis() + " ms"));
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Frame frame) {
        if (!hasRead) {
            hasRead = true;
        }
        if (!frame.header().isResponse()) {
            askedOfUs.take(frame);
            return;
        }
        PendingCall call = pending.remove(frame.header().opaque());
        if (call != null) {
            call.complete(ResponseDecoder.response(frame));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        List<PendingCall> orphans = new ArrayList<>(pending.values());
        pending.clear();
        for (PendingCall orphan : orphans) {
            orphan.fail(
                    failure != null
                            ? failure
                            : new RpcException(
                                    RpcException.Kind.CLOSED,
                                    "connection to " + remote + " ended before the answer came"));
        }
        closed.complete(null);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            LOG.debug("closing connection to {}: nothing was sent or received for {}", remote, limits.idleMax());
            context.close();
        } else if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            tlsFailed(
                    RpcException.Kind.NOT_CONNECTED,
                    TlsFailures.reason(handshake.cause())
                            .orElse("it closed the connection, perhaps because it has no TLS"));
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Optional<String> ofTls = TlsFailures.reason(cause);
        if (ofTls.isPresent() && !hasRead) {
            // In TLS 1.3 a server refuses the client's certificate only after the client has begun to send.
            tlsFailed(RpcException.Kind.CLOSED, ofTls.get());
        } else if (cause instanceof IOException || ofTls.isPresent() || closing) {
            LOG.debug("connection to {} failed", remote, cause);
        } else if (cause instanceof FrameException) {
            LOG.warn("closing connection to {}: frame refused: {}", remote, cause.getMessage());
            failure = new RpcException(
                    RpcException.Kind.CLOSED, "connection to " + remote + " was closed: " + cause.getMessage(), cause);
        } else {
            LOG.error("closing connection to {}: unexpected fault", remote, cause);
        }
        closing = true;
        context.close();
    }

    private void tlsFailed(RpcException.Kind kind, String reason) {
        if (failure == null) {
            failure = new RpcException(kind, "TLS with " + remote + " failed: " + reason, new SSLException(reason));
        }
    }

    private RpcException alreadyClosed() {
        return failure != null
                ? new RpcException(RpcException.Kind.ALREADY_CLOSED, failure.getMessage(), failure.getCause())
                : new RpcException(RpcException.Kind.ALREADY_CLOSED, "connection to " + remote + " is closed");
    }

    /** Holds the future of a request in flight, and the timer of its timeout. */
    private record PendingCall(CompletableFuture<IncomingResponse> answer, Timers.Timer deadline) {
        void complete(IncomingResponse response) {
            deadline.cancel();
            answer.complete(response);
        }

        void fail(RpcException problem) {
            deadline.cancel();
            answer.completeExceptionally(problem);
        }
    }
}
