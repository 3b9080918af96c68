package io.github.raftns.namesrv.server.http;

import io.github.raftns.namesrv.request.ClusterAdministration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers {@code POST /admin}, which carries the same commands as {@code ADMINISTER_CLUSTER} on the remoting port. It
 * exists because a node that needs a recovery has its remoting port closed.
 */
final class AdminRoute implements Route.Handler {
    private static final String TYPE = "application/x-protobuf";

    private final ClusterAdministration admin;

    AdminRoute(ClusterAdministration admin) {
        this.admin = admin;
    }

    @Override
    public CompletionStage<Response> handle(Request request) {
        if (!TYPE.equals(request.headers().get("Content-Type"))) {
            return CompletableFuture.completedFuture(Response.error(415, "the Content-Type must be " + TYPE));
        }
        String host = request.peer().address().getHostAddress();
        return admin.handle(request.body(), new ClusterAdministration.RequestOrigin(request.access(), host, host))
                .thenApply(reply -> Response.ok(TYPE, reply));
    }
}
