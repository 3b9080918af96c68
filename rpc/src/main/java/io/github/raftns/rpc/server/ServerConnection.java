package io.github.raftns.rpc.server;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.HeapBytes;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.tls.PreambleRefused;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.transport.HostShares;
import io.github.raftns.rpc.transport.LocalSockets;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.unix.Errors;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one accepted connection: it passes requests to the handler, sends the replies, and stops reading while too
 * many requests are unanswered or the peer reads too slowly. All its state belongs to its channel's event loop; calls
 * from other threads are passed to that loop.
 *
 * <pre>
 * phase      frames are                 leaves when                                to
 * SERVING    dispatched, unless paused  a close after replies is asked for         DRAINING
 * DRAINING   not read                   nothing is unanswered and all is written   LINGERING
 * LINGERING  read and thrown away       the peer closes, or after lingerMax        (closed)
 * any        -                          the peer closes; bad frame; idle; deadline (closed)
 * </pre>
 *
 * <p>Lingering exists because a socket that is closed with unread bytes in it sends a reset, and a reset can make the
 * peer discard the replies just sent.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed channel closes, and the close is handled
final class ServerConnection extends SimpleChannelInboundHandler<Frame> implements Peer {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConnection.class);

    private static final String REPLY_TO_HTTP = """
            HTTP/1.1 400 Bad Request\r
            Content-Type: text/plain\r
            Connection: close\r
            \r
            This port speaks RocketMQ's remoting protocol, not HTTP.
            The console, the metrics and the health checks are on a node's raft.httpPort, such as 29876.
            """;

    private record Answer(RequestHeader header, Response response) {
        private static final int OBJECT_BYTES = 256;

        /** Leaves out a large body, which {@link UnreadReplies} counts once for all connections. */
        long ownBytes() {
            return OBJECT_BYTES
                    + header.retainedBytes()
                    + HeapBytes.ofText(response.remark())
                    + (Outbox.isLarge(response.body()) ? 0L : response.body().length());
        }
    }

    private enum Phase {
        SERVING,
        DRAINING,
        LINGERING
    }

    private final long id;
    private final Channel channel;
    private final ServerConnections connections;
    private final RequestHandler handler;
    private final ServerLimits limits;
    private final ServerTls tls;
    private final String host;
    private final String socketAddress;
    private volatile String remoteAddress; // written on the event loop
    private volatile String announcedHost; // written on the event loop
    private volatile boolean proxied; // written on the event loop
    private final OutboundRequests outbound;
    private final Outbox outbox;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    /**
     * Replies held back while the peer reads too slowly. Many may complete at once, when their requests waited for the
     * same event. They are kept unencoded because most share their bodies, which encoded frames would not.
     */
    private final Deque<Answer> waiting = new ArrayDeque<>(0);

    private long waitingBytes;
    private boolean hasUnread; // whether UnreadReplies counts this connection

    private Phase phase = Phase.SERVING;
    private boolean opened;
    private boolean closeIsOurs;
    private boolean networkFailed;
    private boolean overInFlight;
    private int inFlight;
    private Object attachment;
    private volatile boolean keptAtLimit;
    private boolean hasBeenAnswered;
    private volatile boolean awaitsFirstReply; // written on the event loop
    private List<String> certificateNames; // null until they are asked for

    ServerConnection(
            long id,
            Channel channel,
            ServerConnections connections,
            RequestHandler handler,
            ServerLimits limits,
            ServerTls tls) {
        this.id = id;
        this.channel = channel;
        this.outbox = new Outbox(
                channel,
                this::flushLater,
                this::countUnread,
                this::written,
                body -> connections.unread().release(this, body));
        this.outbound = new OutboundRequests(channel, outbox::send);
        this.connections = connections;
        this.handler = handler;
        this.limits = limits;
        this.tls = tls;
        this.host = HostShares.hostOf(channel);
        this.socketAddress = String.valueOf(channel.remoteAddress()).replaceFirst("^.*/", "");
        this.remoteAddress = socketAddress;
        this.announcedHost = host;
    }

    // --- the peer ---

    @Override
    public long connectionId() {
        return id;
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String host() {
        return host;
    }

    @Override
    public String announcedHost() {
        return announcedHost;
    }

    @Override
    public boolean isTls() {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    @Override
    public List<String> certificateNames() {
        if (certificateNames == null) {
            certificateNames = isTls() ? tls.verifiedNames(channel.pipeline().get(SslHandler.class)) : List.of();
        }
        return certificateNames;
    }

    @Override
    public boolean isLocal() {
        return !proxied && LocalSockets.isLocal(channel);
    }

    @Override
    public Object attachment() {
        return attachment;
    }

    @Override
    public void attach(Object newAttachment) {
        attachment = newAttachment;
    }

    @Override
    public void keepAtConnectionLimit() {
        keptAtLimit = true;
    }

    boolean isKeptAtLimit() {
        return keptAtLimit;
    }

    boolean awaitsFirstReply() {
        return awaitsFirstReply;
    }

    /** Closes this connection for a newer one. It waits for one more read, as the first request may be unread. */
    void closeAtLimit() {
        Runnable close = () -> {
            if (awaitsFirstReply) {
                drain();
            } else {
                closeOurselves();
            }
        };
        execute(() -> channel.eventLoop().schedule(close, 1, TimeUnit.MILLISECONDS));
    }

    @Override
    public void execute(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException loopHasEnded) {
            LOG.debug("a task for {} was dropped: its event loop has ended", remoteAddress);
        }
    }

    @Override
    public CompletionStage<PeerAnswer> ask(OutgoingRequest request, Duration timeout) {
        if (request.oneway()) {
            throw new IllegalArgumentException("a oneway request has no answer");
        }
        CompletableFuture<PeerAnswer> result = new CompletableFuture<>();
        try {
            channel.eventLoop().execute(() -> {
                if (phase == Phase.SERVING) {
                    outbound.ask(request, timeout, result);
                } else {
                    result.complete(PeerAnswer.UNKNOWN);
                }
            });
        } catch (RejectedExecutionException loopHasEnded) {
            result.complete(PeerAnswer.UNKNOWN);
        }
        return result;
    }

    @Override
    public void sendOneway(OutgoingRequest request) {
        if (!request.oneway()) {
            throw new IllegalArgumentException("the request is not oneway; use ask");
        }
        execute(() -> {
            if (phase == Phase.SERVING) {
                outbound.sendOneway(request);
            }
        });
    }

    @Override
    public void closeAfterReplies() {
        onLoop(this::drain);
    }

    /** Closes without waiting for anything. Any thread. */
    void closeNow() {
        onLoop(this::closeOurselves);
    }

    /** Completes when the connection has ended and the handler was told. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Records that the connection began with a PROXY header, whatever that names. Event loop only. */
    void markProxied() {
        proxied = true;
    }

    /** Sets the peer's address from a PROXY header. Event loop only. */
    void announced(String address, int port) {
        String announced = address.indexOf(':') < 0 ? address : "[" + address + "]";
        remoteAddress = announced + ":" + port + " via " + socketAddress;
        announcedHost = address;
    }

    // --- settling calls; any thread ---

    void answer(RequestHeader header, Response response) {
        if (header.oneway()) {
            return;
        }
        if (channel.eventLoop().inEventLoop()) {
            answerOnLoop(header, response);
        } else {
            execute(() -> answerOnLoop(header, response));
        }
    }

    private void answerOnLoop(RequestHeader header, Response response) {
        if (Outbox.isLarge(response.body()) && channel.isActive()) {
            connections.unread().hold(this, response.body());
        }
        boolean canWrite = waiting.isEmpty() && channel.isWritable();
        if (canWrite || !channel.isActive()) {
            send(header, response);
        } else {
            Answer held = new Answer(header, response);
            waiting.add(held);
            waitingBytes += held.ownBytes();
            regulateReading(); // under TLS, Netty reports that the channel is full only after this read
            countUnread();
        }
    }

    private void sendWaiting() {
        while (!waiting.isEmpty() && channel.isWritable()) {
            Answer next = waiting.remove();
            waitingBytes -= next.ownBytes();
            send(next.header, next.response);
        }
        countUnread();
        regulateReading();
    }

    @SuppressWarnings("IllegalCatch") // a response that cannot be encoded must close only its own channel
    private void send(RequestHeader header, Response response) {
        try {
            if (channel.isActive() && phase != Phase.LINGERING) {
                outbox.reply(header, response);
            }
        } catch (RuntimeException fault) {
            LOG.error("the answer to {} from {} cannot be encoded; closing", header, remoteAddress, fault);
            closeOurselves();
        } catch (OutOfMemoryError noBuffers) {
            failed(noBuffers);
        } finally {
            settled();
        }
    }

    private void flushLater() {
        execute(() -> {
            try {
                outbox.flushAsPlanned();
            } catch (OutOfMemoryError noBuffers) {
                failed(noBuffers);
            }
        });
    }

    /** Passes the error to the pipeline, which closes the channel. Replies are lost, so logging is not enough. */
    private void failed(OutOfMemoryError noBuffers) {
        channel.pipeline().fireExceptionCaught(noBuffers);
    }

    void giveUp(RequestHeader header) {
        onLoop(() -> {
            drain();
            if (!header.oneway()) {
                settled();
            }
        });
    }

    private void onLoop(Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
        } else {
            execute(task);
        }
    }

    // --- the channel; event loop ---

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (!connections.admit(this, channel.eventLoop())) {
            closeOurselves();
            return;
        }
        opened = true;
        guarded("opened", () -> handler.opened(this));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (opened) {
            opened = false;
            connections.leave(this);
            connections.unread().closed(this);
            waiting.clear();
            outbox.discard();
            outbound.ended();
            guarded("closed", () -> handler.closed(this, new Ending(!closeIsOurs && !networkFailed)));
            ended.complete(null);
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Frame frame) {
        if (phase != Phase.SERVING) {
            return;
        }
        if (frame.header().isResponse()) {
            outbound.answered(frame.header().opaque());
            return;
        }
        outbox.readingBegins();
        outbound.onPeerRequest();
        connections.countRequest();
        ServerCall call = new ServerCall(this, frame);
        if (!call.header().oneway()) {
            inFlight++;
            awaitsFirstReply = !hasBeenAnswered;
        }
        dispatch(call);
        call.releaseFrame();
        if (inFlight >= limits.inFlightMax()) {
            regulateReading();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        outbox.readingEnds();
        context.fireChannelReadComplete();
    }

    @SuppressWarnings("IllegalCatch") // a failed request gets an error reply and must not close the channel
    private void dispatch(ServerCall call) {
        try {
            handler.handle(call);
        } catch (RuntimeException fault) {
            LOG.error("the handler failed on {} from {}", call.header(), remoteAddress, fault);
            if (call.trySettle()) {
                answer(call.header(), FrameworkReplies.failed(fault));
            }
        }
    }

    @SuppressWarnings("IllegalCatch") // a failure in the handler must not skip this connection's cleanup
    private void guarded(String what, Runnable notice) {
        try {
            notice.run();
        } catch (RuntimeException fault) {
            LOG.error("the handler's {} failed for {}", what, remoteAddress, fault);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        regulateReading();
        if (channel.isWritable()) {
            execute(this::sendWaiting); // later, as this may be in the middle of a write
        } else {
            countUnread();
        }
        context.fireChannelWritabilityChanged();
    }

    /** Reports what the socket has not taken, however little, since many connections may each hold a little. */
    private void countUnread() {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        if (unsent == null || !channel.isActive()) {
            return; // the waiting replies will not be sent
        }
        long ownBytes = unsent.totalPendingWriteBytes() + outbox.ownBytes() + waitingBytes;
        if (hasUnread || ownBytes > 0) {
            hasUnread = ownBytes > 0;
            closeUnread(connections.unread().count(this, ownBytes));
        }
    }

    /**
     * Closes the connections that hold too much. Those of this event loop are closed at once, whoever has picked them,
     * since the loop may serve thousands of others before it runs a task. This one may be in the middle of a reply.
     */
    private void closeUnread(List<ServerConnection> newlyPicked) {
        newlyPicked.forEach(picked -> picked.execute(picked::endUnread));
        for (ServerConnection picked : connections.unread().stillToClose()) {
            if (picked.id != id && picked.channel.eventLoop().inEventLoop()) {
                picked.endUnread();
            }
        }
    }

    private void endUnread() {
        connections.unread().closed(this);
        if (!channel.isOpen()) {
            return;
        }
        if (shouldLog(ClosingLog.Kind.UNREAD)) {
            LOG.warn(
                    "closing connection from {}: {}, and all such hold over {} bytes",
                    remoteAddress,
                    ClosingLog.Kind.UNREAD,
                    limits.unreadBytesMax());
        }
        closeIsOurs = true;
        channel.pipeline().firstContext().close(); // past TLS, which would wait for the peer to read its last record
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            if (shouldLog(ClosingLog.Kind.IDLE)) {
                LOG.info(
                        "closing connection from {}: {} for {}", remoteAddress, ClosingLog.Kind.IDLE, limits.idleMax());
            }
            closeOurselves();
        } else if (event instanceof SslCloseCompletionEvent close && close.isSuccess()) {
            close(); // TLS close_notify: the peer's end of the stream
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        Throwable cause = thrown.getCause() instanceof SSLException ? thrown.getCause() : thrown;
        if (cause instanceof PreambleRefused) {
            refuse(ClosingLog.Kind.PREAMBLE, cause);
        } else if (cause instanceof SSLException) {
            refuse(ClosingLog.Kind.TLS, cause);
        } else if (cause instanceof IOException) {
            LOG.debug("connection from {} failed: {}", remoteAddress, cause.toString());
            networkFailed |= !Resets.isReset(cause);
            close();
        } else if (closeIsOurs) {
            LOG.debug("after the decision to close the connection from {}", remoteAddress, cause);
            close();
        } else if (cause instanceof FrameException frame && frame.isHttp()) {
            logRefusal(ClosingLog.Kind.FRAME, cause);
            outbox.send(Unpooled.copiedBuffer(REPLY_TO_HTTP, StandardCharsets.US_ASCII));
            drain();
        } else if (cause instanceof FrameException) {
            refuse(ClosingLog.Kind.FRAME, cause);
        } else if (cause instanceof OutOfMemoryError) {
            // Direct memory is exhausted (a full heap ends the process). The error hits whichever connection reads
            // next, so a stack trace would not show the cause.
            if (shouldLog(ClosingLog.Kind.FAULT)) {
                LOG.error("closing connection from {}: {}", remoteAddress, cause.toString());
            }
            closeOurselves();
        } else {
            if (shouldLog(ClosingLog.Kind.FAULT)) {
                LOG.error("closing connection from {}: unexpected fault", remoteAddress, cause);
            }
            closeOurselves();
        }
    }

    private void refuse(ClosingLog.Kind kind, Throwable why) {
        logRefusal(kind, why);
        closeIsOurs = true; // also when the handler that failed has begun to close
        close();
    }

    /** Logs a refusal, at most once for each connection. */
    private void logRefusal(ClosingLog.Kind kind, Throwable why) {
        if (!closeIsOurs && shouldLog(kind)) {
            // For bytes that are not a TLS record, Netty's message quotes all of them.
            String reason = Printable.excerpt(String.valueOf(why.getMessage()));
            LOG.warn("closing connection from {}: {}: {}", remoteAddress, kind, reason);
        }
    }

    private boolean shouldLog(ClosingLog.Kind kind) {
        return connections.log().shouldLog(kind, channel.eventLoop());
    }

    // --- state transitions ---

    private void settled() {
        inFlight--;
        hasBeenAnswered = true;
        awaitsFirstReply = false;
        if (overInFlight) {
            regulateReading();
        }
        lingerIfDrained();
    }

    /** Turns reading on or off; call it whenever one of its conditions may have changed. */
    private void regulateReading() {
        if (phase != Phase.SERVING) {
            return;
        }
        overInFlight = inFlight > (overInFlight ? limits.inFlightResume() : limits.inFlightMax() - 1);
        channel.config().setAutoRead(!overInFlight && waiting.isEmpty() && channel.isWritable());
    }

    private void drain() {
        if (phase != Phase.SERVING || !channel.isActive()) {
            return;
        }
        phase = Phase.DRAINING;
        closeIsOurs = true;
        channel.config().setAutoRead(false);
        outbound.ended(); // responses are no longer read, so pending requests end as UNKNOWN
        closeAfter(limits.drainMax().toNanos());
        lingerIfDrained();
    }

    private void lingerIfDrained() {
        if (phase == Phase.DRAINING && inFlight == 0) {
            phase = Phase.LINGERING;
            // completes when everything written before it has gone out
            outbox.send(Unpooled.EMPTY_BUFFER).addListener(sent -> linger());
        }
    }

    private void linger() {
        if (!channel.isActive()) {
            return;
        }
        SslHandler encryption = channel.pipeline().get(SslHandler.class);
        Future<?> closeNotify = encryption == null ? channel.newSucceededFuture() : encryption.closeOutbound();
        closeNotify.addListener(
                sent -> ((DuplexChannel) channel).shutdownOutput().addListener(shut -> {
                    channel.config().setAutoRead(true);
                    closeAfter(limits.lingerMax().toNanos());
                }));
    }

    private void closeAfter(long nanos) {
        channel.eventLoop().schedule(this::closeOurselves, nanos, TimeUnit.NANOSECONDS);
    }

    private void written(Future<? super Void> done) {
        if (hasUnread) {
            connections.unread().hasRead(this);
            execute(this::countUnread); // later, as Netty still counts the bytes of this write
        }
        if (done.cause() instanceof IOException failure
                && !(failure instanceof ClosedChannelException)
                && !Resets.isReset(failure)) {
            networkFailed = true; // seen only here: Netty closes the channel without an event
        }
    }

    private void closeOurselves() {
        if (channel.isOpen()) {
            closeIsOurs = true;
            close();
        }
    }

    /** Flushes the replies that the socket can take, and closes the channel. */
    private void close() {
        try {
            outbox.flush();
        } finally {
            channel.close();
        }
    }

    /**
     * Distinguishes a connection that the peer's host reset from one that the network lost (no route to the host, or
     * nothing acknowledged for too long). The first says that the process at the other end closed it or is gone; the
     * second says nothing of it. Stateless.
     */
    static final class Resets {
        private Resets() {}

        static boolean isReset(Throwable failure) {
            if (failure instanceof Errors.NativeIoException told) {
                return told.expectedErr() == Errors.ERRNO_ECONNRESET_NEGATIVE
                        || told.expectedErr() == Errors.ERRNO_EPIPE_NEGATIVE;
            }
            // the platform's own transport has no error numbers; its message comes from the system, in English on most
            String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
            return failure instanceof IOException && (message.contains("reset") || message.contains("broken pipe"));
        }
    }
}
