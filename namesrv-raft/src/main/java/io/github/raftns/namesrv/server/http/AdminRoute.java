package io.github.raftns.namesrv.server.http;

import io.github.raftns.namesrv.request.ClusterAdministration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers {@code POST /admin}, which carries the same commands as {@code ADMINISTER_CLUSTER} on the remoting port. It
 * exists because a node that needs a recovery has its remoting port closed.
 */
final class AdminRoute implements Route.Handler {
    private static final String TYPE = "application/x-protobuf";

    /** A request with one of these comes from a browser or through a proxy, whatever its socket address is. */
    private static final List<String> RELAY_HEADERS = List.of("Origin", "Forwarded", "X-Forwarded-For", "Via");

    private final ClusterAdministration admin;

    AdminRoute(ClusterAdministration admin) {
        this.admin = admin;
    }

    @Override
    public CompletionStage<Response> handle(Request request) {
        if (!TYPE.equals(request.headers().get("Content-Type"))) {
            return CompletableFuture.completedFuture(Response.error(415, "the Content-Type must be " + TYPE));
        }
        boolean fromLoopback =
                request.peer().isLoopbackAddress() && RELAY_HEADERS.stream().noneMatch(request.headers()::contains);
        String host = request.peer().getHostAddress();
        return admin.handle(
                        request.body(), new ClusterAdministration.Sender(request.access(), host, host, fromLoopback))
                .thenApply(reply -> Response.ok(TYPE, reply));
    }
}
