package io.github.raftns.bench.interfaces;

import io.github.raftns.client.NameServer;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteWatch;
import io.github.raftns.lab.node.RaftnsNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Times the HTTP endpoints and the Java client, which stock does not have. */
final class NodeCalls {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> PATHS = List.of(
            "/livez",
            "/readyz",
            "/metrics",
            "/rocketmq/nsaddr",
            "/",
            "/api/node",
            "/api/cluster",
            "/api/brokers",
            "/api/groups",
            "/api/topics",
            "/api/topics?search=7",
            "/api/topics?hideSystem=true&cluster=C0",
            "/api/unrouted",
            "/api/kv",
            "/api/kv?search=7",
            "/api/problems",
            "/api/explain?topic=" + Deployment.TOPIC,
            "/api/explain?topic=unknown",
            "/api/events",
            "/api/events?topic=" + Deployment.TOPIC,
            "/api/clients");

    private final Timings timings;
    private final RaftnsNode node;

    NodeCalls(Timings timings, RaftnsNode node) {
        this.timings = timings;
        this.node = node;
    }

    void timeHttp() throws InterruptedException {
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()) {
            for (String path : PATHS) {
                URI uri = URI.create(
                        "http://" + node.ports().host() + ":" + node.ports().httpPort() + path);
                HttpRequest request =
                        HttpRequest.newBuilder(uri).timeout(TIMEOUT).build();
                timings.repeat("GET " + path, () -> {
                    int status = http.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode();
                    if (status != 200) {
                        throw new IOException(path + " answered " + status);
                    }
                });
            }
        }
    }

    /** @param withAllRoutes whether the routes of all topics fit the heap of this JVM */
    void timeClient(boolean withAllRoutes) throws InterruptedException {
        try (NameServerClient client = NameServerClient.connect(node.address().toString())) {
            NameServer calls = client.within(TIMEOUT);
            List<String> many =
                    IntStream.range(0, 10).mapToObj(number -> "all-" + number).toList();
            timings.repeat("client: lookup", () -> calls.lookup(Deployment.TOPIC));
            timings.repeat(
                    "client: linearizable lookup",
                    () -> calls.with(Freshness.linearizable()).lookup(Deployment.TOPIC));
            timings.repeat("client: lookup of ten topics", () -> calls.lookup(many));
            timings.repeat("client: topics", calls::topics);
            timings.repeat("client: cluster info", calls::clusterInfo);
            timings.repeat("client: an item", () -> calls.kv(Deployment.NAMESPACE, "key-5"));
            timings.repeat("client: all items", () -> calls.kv(Deployment.NAMESPACE));
            timings.repeat(
                    "client: put an item", () -> calls.putKv(Deployment.NAMESPACE, "key-1", "v" + System.nanoTime()));
            timings.repeat("client: wipe and add the write permission", () -> {
                calls.wipeWritePermission("broker-1");
                calls.addWritePermission("broker-1");
            });
            timings.repeat(
                    "client: watch ten topics, until the first update",
                    () -> awaitFirstUpdate(listener -> client.watch(many, listener)));
            if (withAllRoutes) {
                timings.once(
                        "client: watch all topics, until the first update", () -> awaitFirstUpdate(client::watchAll));
            }
        }
    }

    private static void awaitFirstUpdate(Function<RouteListener, RouteWatch> watch)
            throws IOException, InterruptedException {
        CountDownLatch updated = new CountDownLatch(1);
        try (RouteWatch _ = watch.apply(_ -> updated.countDown())) {
            if (!updated.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("a watch got no update");
            }
        }
    }
}
