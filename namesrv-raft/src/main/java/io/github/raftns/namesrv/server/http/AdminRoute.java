package io.github.raftns.namesrv.server.http;

import io.github.raftns.namesrv.request.ClusterAdministration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * Answers {@code POST /admin}, which carries the same commands as {@code ADMINISTER_CLUSTER} on the remoting port. It
 * exists because a node that needs a recovery has its remoting port closed.
 */
final class AdminRoute implements Route.Handler {
    private static final String TYPE = "application/x-protobuf";

    /** A request with one of these comes from a browser or through a proxy, whatever its socket address is. */
    private static final Pattern RELAY_HEADER = Pattern.compile(
            "Origin|Via|Forwarded|X-Forwarded-.*|X-Original-.*|X-Real-IP|X-Client-IP|X-Envoy-.*|L5d-.*",
            Pattern.CASE_INSENSITIVE);

    private final ClusterAdministration admin;

    AdminRoute(ClusterAdministration admin) {
        this.admin = admin;
    }

    @Override
    public CompletionStage<Response> handle(Request request) {
        if (!TYPE.equals(request.headers().get("Content-Type"))) {
            return CompletableFuture.completedFuture(Response.error(415, "the Content-Type must be " + TYPE));
        }
        boolean fromLoopback = request.peer().onLoopback()
                && request.headers().names().stream().noneMatch(RELAY_HEADER.asMatchPredicate());
        String host = request.peer().address().getHostAddress();
        return admin.handle(
                        request.body(),
                        new ClusterAdministration.RequestOrigin(request.access(), host, host, fromLoopback))
                .thenApply(reply -> Response.ok(TYPE, reply));
    }
}
