package io.github.raftns.namesrv.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.rpc.time.DaemonThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Serves a node's HTTP port: {@code GET /livez} and {@code GET /readyz} (200 or 503, with JSON that says why),
 * {@code GET /metrics} (Prometheus text), {@code GET /rocketmq/nsaddr}, the address list that clients poll, and
 * {@link AdminRoute POST /admin}.
 *
 * <p>It has its own daemon threads, so that a busy node still answers. There are several because a request is read on
 * the thread that answers it, and a stalled client must not block the others. The time a client may take is a JDK
 * system property, which {@code NodeProcess} sets.
 */
public final class HttpEndpoint implements AutoCloseable {
    /** Connections waiting to be accepted; a handful of probes and scrapers. */
    private static final int BACKLOG = 32;

    private static final int THREADS = 4;

    /**
     * Stock clients ask for {@code nsaddr} or the subgroup they are configured with, followed by a dash and the name of
     * their unit if they have one. All get the same list: there is one cluster here.
     */
    private static final String ADDRESS_LIST = "/rocketmq/[^/]+";

    private final HttpServer server;
    private final ExecutorService executor;

    private HttpEndpoint(HttpServer server, ExecutorService executor) {
        this.server = server;
        this.executor = executor;
    }

    /**
     * Starts listening.
     *
     * @param health asked at each {@code /livez}; must not block or depend on a thread that can be stuck
     * @param readiness asked at each {@code /readyz}; must not block
     * @param metrics asked at each {@code /metrics}
     * @param addresses asked at each {@code /rocketmq/...}; must not block
     * @throws IOException when the address cannot be listened on
     */
    public static HttpEndpoint start(
            InetSocketAddress address,
            Supplier<Health> health,
            Supplier<Readiness> readiness,
            Supplier<String> metrics,
            Supplier<String> addresses,
            ClusterAdministration admin)
            throws IOException {
        HttpServer server = HttpServer.create(address, BACKLOG);
        ExecutorService executor = Executors.newFixedThreadPool(THREADS, DaemonThreads.numbered("raftns-http"));
        server.setExecutor(executor);
        server.createContext("/livez", exchange -> {
            Health now = health.get();
            answer(exchange, "/livez", now.live() ? 200 : 503, "application/json", HealthJson.of(now));
        });
        server.createContext("/readyz", exchange -> {
            Readiness now = readiness.get();
            answer(exchange, "/readyz", now.ready() ? 200 : 503, "application/json", now.toJson());
        });
        server.createContext(
                "/metrics", exchange -> answer(exchange, "/metrics", 200, "text/plain; version=0.0.4", metrics.get()));
        // no line end: there are clients that would take it for a part of the last address
        server.createContext(
                "/rocketmq/", exchange -> answer(exchange, ADDRESS_LIST, 200, "text/plain", addresses.get()));
        server.createContext(AdminRoute.PATH, new AdminRoute(admin));
        server.start();
        return new HttpEndpoint(server, executor);
    }

    /** Stops at once; open exchanges are cut. */
    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }

    /** @param path a regular expression for the whole path */
    private static void answer(HttpExchange exchange, String path, int status, String type, String text)
            throws IOException {
        boolean exact = exchange.getRequestURI().getPath().matches(path);
        boolean get = exchange.getRequestMethod().equals("GET");
        int code = !exact ? 404 : get ? status : 405;
        byte[] body = (code == status ? text : "").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        try (exchange) {
            exchange.sendResponseHeaders(code, body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }
}
