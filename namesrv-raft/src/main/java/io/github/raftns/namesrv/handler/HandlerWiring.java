package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.request.HandlerLimits;

/** Builds the request handlers of a node and the {@link RequestRouter} in front of them. */
public final class HandlerWiring {
    private HandlerWiring() {}

    public static RequestRouter createRouter(HandlerDependencies dependencies, HandlerLimits limits) {
        return new RequestRouter(dependencies, limits);
    }
}
