package io.github.raftns.namesrv.server.http;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.request.ClusterAdministration;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Defines the routes that programs use: health checks, metrics, the address list and cluster commands. */
public final class NodeRoutes {
    private static final JsonFactory JSON = new JsonFactory();

    private NodeRoutes() {}

    /** All suppliers but {@code metrics} are called on the event loop, so they must not block. */
    public static List<Route> of(
            Supplier<Health> health,
            Supplier<Readiness> readiness,
            Supplier<Readiness> strictReadiness,
            Supplier<String> metrics,
            Supplier<String> addresses,
            ClusterAdministration admin) {
        return List.of(
                Route.probe("/livez", request -> livez(health.get())),
                Route.probe(
                        "/readyz", request -> readyz(request.flag("strict") ? strictReadiness.get() : readiness.get())),
                Route.get(
                                "/metrics",
                                "metrics",
                                request -> CompletableFuture.completedFuture(
                                        Response.ok("text/plain; version=0.0.4", metrics.get())))
                        .underAnyName(),
                // Stock clients ask for nsaddr or their configured subgroup, and may append their unit. All get the
                // same list, without a line end, which some would take for a part of the last address.
                Route.probe("/rocketmq/*", request -> Response.ok("text/plain", addresses.get())),
                Route.post("/admin", "admin", new AdminRoute(admin)));
    }

    private static Response livez(Health health) {
        return healthCheck(health.live(), json -> {
            json.writeBooleanProperty("live", health.live());
            if (!health.live()) {
                json.writeArrayPropertyStart("stuck");
                for (Health.Stuck stuck : health.stuck()) {
                    json.writeStartObject();
                    json.writeStringProperty("part", stuck.part());
                    json.writeNumberProperty("millis", stuck.millis());
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
        });
    }

    private static Response readyz(Readiness readiness) {
        return healthCheck(readiness.ready(), json -> {
            json.writeBooleanProperty("ready", readiness.ready());
            json.writeStringProperty("why", readiness.why());
            json.writeStringProperty("role", readiness.role());
            json.writeNumberProperty("term", readiness.term());
            json.writeStringProperty("leader", readiness.leader());
            json.writeNumberProperty("appliedIndex", readiness.appliedIndex());
        });
    }

    /**
     * Writes the answer without the mapper. Its first use takes up to half a second, which every starting node would
     * pay on this port's event loop, while Kubernetes by default gives a probe one second.
     */
    private static Response healthCheck(boolean passes, Consumer<JsonGenerator> fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            json.writeStartObject();
            fields.accept(json);
            json.writeEndObject();
        }
        return Response.ok(Response.JSON_TYPE, bytes.toByteArray()).withStatus(passes ? 200 : 503);
    }
}
