package io.github.raftns.namesrv.server.http;

import io.github.raftns.rpc.tls.TlsFailures;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests of one connection, one at a time. From the end of a request until the client has taken its
 * response, nothing more is read, so a connection holds at most one request, one response and the rest of one read.
 * Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or shutdown ends in the channel being closed
final class HttpConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    private final SocketChannel channel;
    private final Router router;
    private final OpenConnections connections;
    private final Duration clientTimeout;
    private final Queue<HttpObject> received = new ArrayDeque<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);

    private State state = State.READING;
    private HttpRequest head; // the request line and headers of the latest request
    private Future<?> deadline; // null unless the connection waits for its client

    private enum State {
        READING,
        ANSWERING,
        /** The last response is sent. Input is discarded, as closing with unread input could lose that response. */
        ENDED
    }

    HttpConnection(SocketChannel channel, Router router, OpenConnections connections, Duration clientTimeout) {
        this.channel = channel;
        this.router = router;
        this.connections = connections;
        this.clientTimeout = clientTimeout;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        connections.add(channel);
        waitForClient(0);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (state != State.ENDED && message instanceof HttpObject part) {
            received.add(part);
            takeReceived();
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopWaiting();
        end();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException || TlsFailures.reason(cause).isPresent()) {
            LOG.debug("the HTTP connection from {} failed", channel.remoteAddress(), cause);
        } else {
            LOG.warn("closing the HTTP connection from {}", channel.remoteAddress(), cause);
        }
        channel.close();
    }

    private void takeReceived() {
        while (state == State.READING && !received.isEmpty()) {
            HttpObject part = received.remove();
            try {
                take(part);
            } finally {
                ReferenceCountUtil.release(part);
            }
        }
        channel.config().setAutoRead(state != State.ANSWERING);
    }

    private void take(HttpObject part) {
        if (part instanceof HttpRequest request) {
            head = request;
            body.reset();
        }
        if (part.decoderResult().isFailure()) {
            send(unreadable(part.decoderResult().cause()), false);
        } else if (part instanceof HttpContent content) {
            takeContent(content);
        } else if (HttpUtil.is100ContinueExpected(head)) {
            channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void takeContent(HttpContent content) {
        if (body.size() + content.content().readableBytes() > HttpLimits.BODY_BYTES) {
            send(Response.error(413, "the body may have at most " + HttpLimits.BODY_BYTES + " bytes"), false);
            return;
        }
        body.writeBytes(ByteBufUtil.getBytes(content.content()));
        if (content instanceof LastHttpContent) {
            state = State.ANSWERING;
            stopWaiting();
            router.answer(head, body.toByteArray(), channel)
                    .thenAcceptAsync(response -> send(response, HttpUtil.isKeepAlive(head)), channel.eventLoop());
        }
    }

    private static Response unreadable(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return Response.error(414, "the request line may have at most " + HttpLimits.REQUEST_LINE_BYTES + " bytes");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return Response.error(
                    431,
                    "the headers may have at most " + HttpLimits.HEADER_BYTES + " bytes and " + HttpLimits.FIELDS
                            + " fields");
        }
        return Response.error(400, "this is not a valid HTTP/1.1 request. Brokers and clients use the remoting port");
    }

    private void send(Response response, boolean keepAlive) {
        if (!channel.isActive()) {
            return;
        }
        state = State.ANSWERING;
        FullHttpResponse encoded = response.encode(head.method().equals(HttpMethod.HEAD));
        encoded.headers().set("Connection", keepAlive ? "keep-alive" : "close");
        waitForClient(encoded.content().readableBytes());
        channel.writeAndFlush(encoded).addListener(written -> {
            if (written.isSuccess()) {
                sent(keepAlive);
            } else {
                channel.close();
            }
        });
    }

    private void sent(boolean keepAlive) {
        waitForClient(0);
        if (keepAlive) {
            state = State.READING;
        } else {
            end();
            SslHandler encryption = channel.pipeline().get(SslHandler.class);
            (encryption == null ? channel.newSucceededFuture() : encryption.closeOutbound())
                    .addListener(notified -> channel.shutdownOutput());
        }
        takeReceived();
    }

    private void end() {
        state = State.ENDED;
        received.forEach(ReferenceCountUtil::release);
        received.clear();
    }

    private void waitForClient(int unsentBytes) {
        stopWaiting();
        connections.waitForClient(channel, unsentBytes);
        deadline = channel.eventLoop().schedule(() -> channel.close(), clientTimeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void stopWaiting() {
        connections.stopWaiting(channel);
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }
}
