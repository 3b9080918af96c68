package io.github.raftns.namesrv.server.http;

import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.rpc.time.Futures;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the route of a request, calls its handler on the right thread, and turns every failure into a response. */
final class Router implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    private final List<Route> routes;
    private final Map<String, Worker> workers = new HashMap<>(); // not changed after construction
    private final Response notFound;
    private final HttpSecurity security;

    Router(List<Route> routes, int inFlightMax, HttpSecurity security) {
        this.security = security;
        this.routes = List.copyOf(routes);
        routes.stream()
                .flatMap(route -> route.worker().stream())
                .distinct()
                .forEach(name -> workers.put(name, new Worker(name, inFlightMax)));
        notFound = Response.error(
                404,
                routes.stream()
                        .map(route -> "\n  " + route.methods().get(0) + " " + route.path())
                        .collect(Collectors.joining("", "there is no such path. This port of raftns serves:", "")));
    }

    /** Never blocks, throws or completes exceptionally. */
    CompletionStage<Response> answer(HttpRequest head, byte[] body, SocketChannel channel) {
        return CompletableFuture.completedFuture(head)
                .thenCompose(asked -> dispatch(asked, body, security.clientOf(channel)))
                .exceptionally(Router::failed);
    }

    private CompletionStage<Response> dispatch(HttpRequest head, byte[] body, HttpSecurity.Client client) {
        // The target may be a whole URL, as from a proxy.
        QueryStringDecoder target = new QueryStringDecoder(head.uri().replaceFirst("^https?://[^/]*", ""));
        String path = pathOf(target);
        Optional<Route> found =
                routes.stream().filter(route -> route.matches(path)).findFirst();
        if (found.isEmpty()) {
            return CompletableFuture.completedFuture(notFound);
        }
        Route route = found.get();
        if (!route.methods().contains(head.method().name())) {
            String allowed = String.join(", ", route.methods());
            return CompletableFuture.completedFuture(
                    Response.error(405, route.path() + " takes only " + allowed).withHeader("Allow", allowed));
        }
        AccessDecision access = security.check(route, head.headers(), body, client);
        Function<Executor, CompletionStage<Response>> call = executor -> route.handler()
                .handle(new Request(path, target.rawQuery(), head.headers(), body, client, access, executor));
        return route.worker().map(name -> workers.get(name).submit(call)).orElseGet(() -> call.apply(Runnable::run));
    }

    private static String pathOf(QueryStringDecoder target) {
        try {
            return target.path();
        } catch (IllegalArgumentException malformed) {
            throw RequestFailed.badRequest("the path is not percent-encoded correctly; write a percent sign as %25");
        }
    }

    private static Response failed(Throwable failure) {
        Throwable cause = Futures.cause(failure);
        if (cause instanceof RequestFailed expected) {
            return expected.response();
        }
        LOG.error("an HTTP request failed", cause);
        return Response.error(500, "the request failed; the node's log says why");
    }

    @Override
    public void close() {
        workers.values().forEach(Worker::close);
    }
}
