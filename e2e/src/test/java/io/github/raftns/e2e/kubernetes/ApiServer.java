package io.github.raftns.e2e.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Answers on loopback as much of the Kubernetes API as Helm needs to find the chart's StatefulSet and its pods. */
final class ApiServer implements AutoCloseable {
    private static final Map<String, String> DISCOVERY =
            Map.of("/version", """
            {"major": "1", "minor": "34", "gitVersion": "v1.34.0"}
            """, "/api", """
            {"versions": ["v1"]}
            """, "/apis", """
            {"groups": [{"name": "apps", "versions": [{"groupVersion": "apps/v1", "version": "v1"}]}]}
            """, "/api/v1", """
            {"groupVersion": "v1", "resources": [
              {"name": "pods", "kind": "Pod", "namespaced": true},
              {"name": "services", "kind": "Service", "namespaced": true}]}
            """, "/apis/apps/v1", """
            {"groupVersion": "apps/v1",
             "resources": [{"name": "statefulsets", "kind": "StatefulSet", "namespaced": true}]}
            """);

    private final Map<String, String> documents = new ConcurrentHashMap<>(DISCOVERY);
    private final HttpServer server;

    /** Starts with a StatefulSet that has no pods yet. */
    ApiServer(String clusterId, int replicas) throws IOException {
        documents.put("/apis/apps/v1/namespaces/mq/statefulsets/raftns", """
                {"apiVersion": "apps/v1", "kind": "StatefulSet",
                 "metadata": {"annotations": {"raftns/cluster-id": "%s"}}, "spec": {"replicas": %s}}
                """.formatted(clusterId, replicas));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    void putPod(String name, boolean ready) {
        documents.put("/api/v1/namespaces/mq/pods/" + name, """
                {"apiVersion": "v1", "kind": "Pod", "status": {"conditions": [
                  {"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": "%s"}]}}
                """.formatted(ready ? "True" : "False"));
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String document = documents.get(exchange.getRequestURI().getPath());
            if (document == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            byte[] body = document.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
