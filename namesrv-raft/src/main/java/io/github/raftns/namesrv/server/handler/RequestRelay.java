package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.server.Call;

/** Answers the requests that the node's own state cannot answer yet. Called on event loops, after access control. */
@FunctionalInterface
public interface RequestRelay {
    RequestRelay NONE = (context, call) -> false;

    /** Returns whether it takes the request, which then reaches no handler. */
    boolean answer(RequestContext context, Call call);
}
