package io.github.raftns.namesrv.server.http;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Defines the routes with which a browser logs in, and {@code ns} finds the admin token of a node that does not serve.
 */
public final class TokenRoutes {
    private TokenRoutes() {}

    public static List<Route> of(String tokenFile) {
        return List.of(
                Route.probe(
                        "/admin/token-file",
                        request -> Response.ok(
                                "text/plain; charset=utf-8", request.peer().isLocal() ? tokenFile : "")),
                Route.get("/login", "console", request -> CompletableFuture.completedFuture(login(request))));
    }

    /** A browser asks for a password when it gets status 401, and then sends it with every request of the console. */
    private static Response login(Request request) {
        if (!request.showsCallers()) {
            throw request.peer()
                    .askToLogIn("log in with any name and the text of admin-token, or with an operator's key");
        }
        return Response.error(303, "logged in").withHeader("Location", "./");
    }
}
