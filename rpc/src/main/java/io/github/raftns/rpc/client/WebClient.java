package io.github.raftns.rpc.client;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.TlsFailures;
import io.github.raftns.rpc.transport.EventLoops;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/**
 * Sends HTTP requests, each on a new connection. It uses no proxy, follows no redirect and repeats nothing. While DNS
 * fails, it connects to the host's last known addresses. Borrows event loops, timers and the resolver. Thread-safe.
 *
 * <p>Netty's codec speaks HTTP here, and not {@code java.net.http}. The JDK's client resolves names itself, so it can
 * neither keep the last addresses nor try several at once, and it cannot check a certificate against another name than
 * the one that it dials, as {@code --tls-server-name} promises. Loading it also makes {@code ns status --until} a third
 * slower.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed channel closes, and the close is handled
public final class WebClient {
    private static final int PAGE_BYTES_MAX = 64 << 10;
    private static final int HTTP_PORT = 80;

    private final TcpConnector connector;
    private final Timers timers;

    /**
     * Describes a request.
     *
     * @param target the path and the query
     */
    public record WebRequest(
            HostPort server,
            Optional<ClientTls> tls,
            String method,
            String target,
            Map<String, String> headers,
            EncodedBody body,
            int replyBytesMax) {
        /** Returns a request for a page of at most 64 KiB, without TLS. */
        public static WebRequest get(HostPort server, String target) {
            return new WebRequest(server, Optional.empty(), "GET", target, Map.of(), EncodedBody.EMPTY, PAGE_BYTES_MAX);
        }

        /** Omits the headers and the body, which may hold secrets. */
        @Override
        public String toString() {
            return method + " " + server + target;
        }
    }

    public record Reply(int status, EncodedBody body) {
        public boolean isOk() {
            return status == HttpResponseStatus.OK.code();
        }
    }

    public WebClient(EventLoops loops, Timers timers, HostResolver resolver) {
        this.connector = new TcpConnector(loops, timers, resolver);
        this.timers = timers;
    }

    /**
     * Fetches a short text like {@link #send}, but fails with an {@link IOException} for any status but 200.
     *
     * @param page has the scheme {@code http} and a host
     * @throws IllegalArgumentException if its port is out of range
     */
    public CompletableFuture<String> fetch(URI page, Duration timeout) {
        HostPort server = HostPort.parse(page.getHost() + ":" + (page.getPort() < 0 ? HTTP_PORT : page.getPort()));
        String path = page.getRawPath().isEmpty() ? "/" : page.getRawPath();
        String target = page.getRawQuery() == null ? path : path + "?" + page.getRawQuery();
        CompletableFuture<Reply> sent = send(WebRequest.get(server, target), timeout);
        CompletableFuture<String> text = sent.thenCompose(reply -> reply.isOk()
                ? CompletableFuture.completedFuture(new String(reply.body().toByteArray(), StandardCharsets.UTF_8))
                : CompletableFuture.failedFuture(
                        new IOException(page + " answers " + HttpResponseStatus.valueOf(reply.status()))));
        text.whenComplete((done, fault) -> sent.cancel(false));
        return text;
    }

    /**
     * Sends a request, and returns at once. Cancelling the result closes the connection.
     *
     * @param timeout for each of connecting, the TLS handshake and the whole reply
     * @return a reply of any status; fails with an {@link RpcException}, which says whether the request was sent
     */
    public CompletableFuture<Reply> send(WebRequest request, Duration timeout) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Bootstrap bootstrap = connector.bootstrap().handler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.config().setAutoRead(false); // only the channel that connects first is read
            }
        });
        CompletableFuture<Channel> connected =
                connector.connect(request.server(), timeout, bootstrap, Function.identity(), Channel::close);
        connected.whenComplete((channel, fault) -> {
            if (fault == null) {
                channel.eventLoop().execute(() -> new Exchange(channel, request, timeout, reply).start());
            } else {
                reply.completeExceptionally(fault);
            }
        });
        reply.whenComplete((done, fault) -> {
            connected.cancel(false);
            connected.thenAccept(Channel::close);
        });
        return reply;
    }

    /** Sends one request and reads its reply, on the event loop of its channel. */
    private final class Exchange extends SimpleChannelInboundHandler<FullHttpResponse> {
        private final Channel channel;
        private final WebRequest request;
        private final Duration timeout;
        private final CompletableFuture<Reply> reply;
        private boolean sent;

        Exchange(Channel channel, WebRequest request, Duration timeout, CompletableFuture<Reply> reply) {
            this.channel = channel;
            this.request = request;
            this.timeout = timeout;
            this.reply = reply;
        }

        void start() {
            if (!channel.isActive()) {
                fail(new ClosedChannelException());
                return;
            }
            channel.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(request.replyBytesMax()), this);
            channel.config().setAutoRead(true);
            request.tls().ifPresentOrElse(this::writeAfterHandshake, this::write);
        }

        private void writeAfterHandshake(ClientTls tls) {
            HostPort server = request.server();
            SslHandler handler = tls.newHandler(channel.alloc(), server.host(), server.port());
            handler.setHandshakeTimeoutMillis(timeout.toMillis());
            handler.handshakeFuture().addListener(handshake -> {
                if (handshake.isSuccess()) {
                    write();
                } else {
                    fail(new SSLException(
                            TlsFailures.reason(handshake.cause()).orElse("the peer closed the connection")));
                }
            });
            channel.pipeline().addFirst(handler);
        }

        private void write() {
            sent = true;
            Timers.Timer deadline = timers.after(
                    timeout,
                    () -> reply.completeExceptionally(new RpcException(
                            RpcException.Kind.TIMED_OUT,
                            "no answer to " + request + " within " + timeout.toMillis() + " ms")));
            reply.whenComplete((done, fault) -> deadline.cancel());
            channel.writeAndFlush(encode()).addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        }

        private HttpRequest encode() {
            ByteBuf body = Unpooled.wrappedBuffer(request.body().buffer());
            HttpRequest http = new DefaultFullHttpRequest(
                    HttpVersion.HTTP_1_1, HttpMethod.valueOf(request.method()), request.target(), body);
            http.headers()
                    .set(HttpHeaderNames.HOST, request.server().toString().replaceFirst(":" + HTTP_PORT + "$", ""))
                    .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            if (!http.method().equals(HttpMethod.GET)) {
                http.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
            }
            request.headers().forEach(http.headers()::set);
            return http;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            if (response.decoderResult().isFailure()) {
                fail(new IOException(
                        "the reply is incomplete or is not HTTP",
                        response.decoderResult().cause()));
            } else {
                reply.complete(new Reply(
                        response.status().code(), EncodedBody.owning(ByteBufUtil.getBytes(response.content()))));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            fail(new ClosedChannelException());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            fail(
                    cause instanceof TooLongFrameException
                            ? new IOException("the reply has more than " + request.replyBytesMax() + " bytes")
                            : cause);
        }

        private void fail(Throwable cause) {
            String reason = cause instanceof ClosedChannelException
                    ? "the connection closed before a complete reply"
                    : cause.getMessage();
            reply.completeExceptionally(new RpcException(
                    sent ? RpcException.Kind.CLOSED : RpcException.Kind.NOT_CONNECTED,
                    request + " failed: " + reason,
                    cause));
        }
    }
}
