package io.github.raftns.namesrv.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.github.raftns.namesrv.request.ClusterAdministration;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Answers {@code POST /admin}, which carries the same commands as {@code ADMINISTER_CLUSTER} on the remoting port. It
 * exists because a node that needs a recovery has its remoting port closed.
 */
final class AdminRoute implements HttpHandler {
    static final String PATH = "/admin";
    private static final String TYPE = "application/x-protobuf";
    private static final int BODY_BYTES_MAX = 64 << 10;

    /** A request with one of these comes from a browser or through a proxy, whatever its socket address is. */
    private static final List<String> RELAY_HEADERS = List.of("Origin", "Forwarded", "X-Forwarded-For", "Via");

    private final ClusterAdministration admin;

    AdminRoute(ClusterAdministration admin) {
        this.admin = admin;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        int status = status(exchange, body.length);
        if (status != 200) {
            try (exchange) {
                exchange.sendResponseHeaders(status, -1);
            }
            return;
        }
        boolean fromLoopback = exchange.getRemoteAddress().getAddress().isLoopbackAddress()
                && RELAY_HEADERS.stream().noneMatch(exchange.getRequestHeaders()::containsKey);
        // The thread is not held meanwhile, so that commands cannot delay /livez.
        admin.handle(ByteBuffer.wrap(body), fromLoopback)
                .thenAcceptAsync(
                        reply -> send(exchange, reply),
                        exchange.getHttpContext().getServer().getExecutor());
    }

    private static int status(HttpExchange exchange, int bodyBytes) {
        if (!exchange.getRequestURI().getPath().equals(PATH)) {
            return 404;
        }
        if (!exchange.getRequestMethod().equals("POST")) {
            return 405;
        }
        if (!TYPE.equals(exchange.getRequestHeaders().getFirst("Content-Type"))) {
            return 415;
        }
        return bodyBytes > BODY_BYTES_MAX ? 413 : 200;
    }

    private static void send(HttpExchange exchange, byte[] reply) {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", TYPE);
            exchange.sendResponseHeaders(200, reply.length);
            exchange.getResponseBody().write(reply);
        } catch (IOException gone) {
            LoggerFactory.getLogger(AdminRoute.class).debug("the caller left before its reply", gone);
        }
    }
}
