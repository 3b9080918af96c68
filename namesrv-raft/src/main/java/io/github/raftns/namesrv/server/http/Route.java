package io.github.raftns.namesrv.server.http;

import io.github.raftns.namesrv.request.access.Privilege;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Connects a path of the HTTP port with the code that answers it.
 *
 * @param path a whole path, or one that ends in {@code /*}, which stands for any one segment
 * @param worker names the thread that calls the handler, which routes may share; empty for the port's event loop
 * @param privilege what the caller needs; empty if the route is open to all
 * @param checksHost whether an anonymous caller must use a name of this cluster; see {@link HttpSecurity}
 */
public record Route(
        List<String> methods,
        String path,
        Optional<String> worker,
        Optional<Privilege> privilege,
        boolean checksHost,
        Handler handler) {
    private static final List<String> READ_METHODS = List.of("GET", "HEAD");

    /** Answers the requests of one route. */
    @FunctionalInterface
    public interface Handler {
        /** May throw, or fail with, a {@link RequestFailed}. Any other failure is logged and answered with 500. */
        CompletionStage<Response> handle(Request request);
    }

    /** Returns a route that waits for no other request. It runs on the event loop, so it must never block. */
    static Route probe(String path, Function<Request, Response> answer) {
        return new Route(
                READ_METHODS,
                path,
                Optional.empty(),
                Optional.empty(),
                false,
                request -> CompletableFuture.completedFuture(answer.apply(request)));
    }

    /** Returns a route for {@code GET} and {@code HEAD} whose handler runs on a worker, and so may be slow. */
    public static Route get(String path, String worker, Handler handler) {
        return new Route(READ_METHODS, path, Optional.of(worker), Optional.of(Privilege.READ), true, handler);
    }

    /** Returns the same route for callers with this privilege. */
    public Route needing(Privilege other) {
        return new Route(methods, path, worker, Optional.of(other), checksHost, handler);
    }

    /** Returns the same route for callers under any host name. */
    Route underAnyName() {
        return new Route(methods, path, worker, privilege, false, handler);
    }

    static Route post(String path, String worker, Handler handler) {
        return new Route(List.of("POST"), path, Optional.of(worker), Optional.of(Privilege.ADMINISTER), false, handler);
    }

    boolean matches(String asked) {
        if (!path.endsWith("/*")) {
            return path.equals(asked);
        }
        int lastSlash = path.length() - 2;
        return asked.regionMatches(0, path, 0, lastSlash + 1)
                && asked.lastIndexOf('/') == lastSlash
                && !asked.endsWith("/");
    }
}
