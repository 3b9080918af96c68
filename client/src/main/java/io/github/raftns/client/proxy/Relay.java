package io.github.raftns.client.proxy;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.call.Call.Kind;
import io.github.raftns.client.call.Caller;
import io.github.raftns.client.call.Reply;
import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.InvalidRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.rpc.time.Futures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the requests of stock clients to the cluster, and replies as a node would have replied to them.
 *
 * <pre>
 * request                            sent as                        if no node answers in time
 * LOOKUP_ROUTE (code 105)            a read                         the cached route, or else a closed connection
 * other reads                        a read                         SYSTEM_BUSY
 * writes of KV, topics, permissions  a write in the session         SYSTEM_BUSY
 * UPDATE_CONFIG (code 318)           a write, at most once          SYSTEM_BUSY
 * requests of brokers                refused: a broker must register with the nodes
 * requests of native clients         refused: they need no proxy
 * ADMINISTER_CLUSTER                 refused: a node of 0.7.0 on this host would trust it as a local request
 * </pre>
 *
 * <p>A request keeps its caller's signature and is marked as relayed, so the proxy's own key and certificate give it no
 * rights. A cached route is served only to callers who show the signature that got it.
 *
 * <p>It is called on the event loop, and replies on the event loop or the timer thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to the peer
final class Relay implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);

    static final String NOT_FOR_BROKERS =
            "this is a proxy for clients; a broker must name the nodes of the cluster in its namesrvAddr";
    static final String NOT_FOR_NATIVE_CLIENTS = "this is a proxy for stock clients; ask the nodes of the cluster";

    /**
     * The most requests other than route lookups that may be in flight. A topic list or the body of a write can be
     * megabytes.
     */
    static final int BULKY_MAX = 16;

    /**
     * A lookup with a cached route waits a third of its timeout: a producer is better served by that route now than by
     * the same one later.
     */
    private static final int CACHED_TIMEOUT_DIVISOR = 3;

    private final Caller calls;
    private final Caller changes;
    private final LastRoutes lastRoutes;
    private final Duration timeout;
    private final Semaphore bulky = new Semaphore(BULKY_MAX);

    /**
     * @param changes applies a repeated change once
     * @param timeout for an answer; shorter than stock peers wait
     */
    Relay(Caller calls, Caller changes, LastRoutes lastRoutes, Duration timeout) {
        this.calls = calls;
        this.changes = changes;
        this.lastRoutes = lastRoutes;
        this.timeout = timeout;
    }

    @Override
    public void handle(Call call) {
        if (call.header().extended()) {
            // this also prevents a loop if the proxy's own address is listed among the cluster's
            call.reply(Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, NOT_FOR_NATIVE_CLIENTS));
            return;
        }
        if (call.request() instanceof InvalidRequest invalid) {
            call.reply(FrameworkReplies.invalid(invalid));
            return;
        }
        switch (call.header().code()) {
            case RequestCode.LOOKUP_ROUTE -> lookUpOrClose(call, (LookupRouteRequest) call.request());
            case RequestCode.GET_KV,
                    RequestCode.CLUSTER_INFO,
                    RequestCode.ALL_TOPICS,
                    RequestCode.LIST_KV,
                    RequestCode.CLUSTER_TOPICS,
                    RequestCode.SYSTEM_TOPICS,
                    RequestCode.UNIT_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_NOT_UNIT_TOPICS,
                    RequestCode.READ_CONFIG,
                    RequestCode.MEMBER_GROUP -> pass(call, calls, Kind.READ);
            case RequestCode.PUT_KV,
                    RequestCode.DELETE_KV,
                    RequestCode.WIPE_WRITE_PERMISSION,
                    RequestCode.ADD_WRITE_PERMISSION,
                    RequestCode.DELETE_TOPIC,
                    RequestCode.REGISTER_TOPIC -> pass(call, changes, Kind.WRITE);
            // it cannot use a session, and a repeat could undo what another administrator set in between
            case RequestCode.UPDATE_CONFIG -> pass(call, calls, Kind.WRITE_ONCE);
            case RequestCode.REGISTER_BROKER,
                    RequestCode.UNREGISTER_BROKER,
                    RequestCode.QUERY_DATA_VERSION,
                    RequestCode.HEARTBEAT ->
                call.reply(Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, NOT_FOR_BROKERS));
            default -> call.reply(FrameworkReplies.notSupported(call.header().code()));
        }
    }

    private void pass(Call call, Caller caller, Kind kind) {
        if (!bulky.tryAcquire()) {
            call.reply(FrameworkReplies.busy());
            return;
        }
        IncomingRequest request = call.asSent();
        caller.call(Translation.toCall(request, kind, timeout))
                .exceptionallyCompose(fault -> withoutSession(request, kind, fault))
                .whenComplete((reply, fault) -> {
                    bulky.release();
                    call.reply(
                            fault == null
                                    ? Translation.answer(call.header().code(), reply)
                                    : Response.error(
                                            ResponseCode.SYSTEM_BUSY,
                                            String.valueOf(Futures.cause(fault).getMessage())));
                });
    }

    /** A proxy that may not open a session sends the write once, and the node decides by the rights of its caller. */
    private CompletableFuture<Reply> withoutSession(IncomingRequest request, Kind kind, Throwable fault) {
        boolean noSession = kind == Kind.WRITE
                && Futures.cause(fault) instanceof NameServerException failed
                && failed.reason() == NameServerException.Reason.REFUSED
                && !failed.mayHaveBeenApplied();
        return noSession
                ? calls.call(Translation.toCall(request, Kind.WRITE_ONCE, timeout))
                : CompletableFuture.failedFuture(fault);
    }

    @SuppressWarnings("IllegalCatch") // a stock producer reacts to any error code by creating the topic elsewhere
    private void lookUpOrClose(Call call, LookupRouteRequest request) {
        try {
            lookUp(call, request);
        } catch (RuntimeException fault) {
            LOG.error("event=lookup-failed topic={}", Printable.field(request.topic()), fault);
            call.closeInstead();
        }
    }

    /**
     * Never replies with an error, since a stock producer would then create the topic elsewhere. A relayed lookup gets
     * {@code TOPIC_NOT_EXIST} (code 17) only from a node that has a leader or provisional routes. A cached route is
     * named by its tag, so any node can confirm it, even without a leader.
     */
    private void lookUp(Call call, LookupRouteRequest request) {
        LastRoutes.Key key = new LastRoutes.Key(
                request, call.signed().map(SignedRequest::signature).orElse(""));
        Optional<LastRoutes.CachedRoute> last = lastRoutes.get(key);
        Duration callTimeout = last.filter(route -> suffices(request, route)).isPresent()
                ? timeout.dividedBy(CACHED_TIMEOUT_DIVISOR)
                : timeout;
        String tag = last.map(LastRoutes.CachedRoute::tag).orElse("");
        calls.call(Translation.lookup(call.asSent(), request.standardJson(), tag, callTimeout))
                .whenComplete((reply, fault) -> {
                    if (fault != null) {
                        fallBack(call, key, fault.getMessage());
                        return;
                    }
                    LogIndex index = reply.stamp().index();
                    if (reply.isSuccess()) {
                        lastRoutes.put(
                                key,
                                reply.body(),
                                reply.field(ExtensionFields.TAG).orElse(""),
                                index);
                        call.reply(Translation.answer(RequestCode.LOOKUP_ROUTE, reply));
                    } else if (reply.code() == ResponseCode.NOT_CHANGED && !tag.isEmpty()) {
                        EncodedBody route = last.get().route();
                        lastRoutes.put(key, route, tag, index);
                        call.reply(Response.ok(route));
                    } else if (reply.code() == ResponseCode.NO_PERMISSION) {
                        last.ifPresent(refused -> lastRoutes.remove(key, refused.index()));
                        call.closeInstead();
                    } else if (reply.code() == ResponseCode.TOPIC_NOT_EXIST) {
                        lastRoutes.remove(key, index);
                        call.reply(Translation.answer(RequestCode.LOOKUP_ROUTE, reply));
                    } else {
                        fallBack(
                                call,
                                key,
                                "code " + reply.code() + ": " + reply.response().remark());
                    }
                });
    }

    /** A route from before a write through this proxy must not be served. */
    private boolean suffices(LookupRouteRequest request, LastRoutes.CachedRoute route) {
        return route.index().compareTo(calls.routeChanged(request.topic().value())) >= 0;
    }

    /**
     * Serves the cached route, because no node gave an answer that is safe for a stock client. Without one it closes
     * the connection, unless the client expects that the topic may be unknown: a close would end a consumer's start.
     */
    private void fallBack(Call call, LastRoutes.Key key, String problem) {
        Optional<LastRoutes.CachedRoute> kept = lastRoutes.get(key).filter(route -> suffices(key.request(), route));
        lastRoutes.logFallback(key, kept, problem);
        if (kept.isPresent()) {
            call.reply(Response.ok(kept.get().route()));
        } else if (key.request().expectsUnknownTopic()) {
            call.reply(FrameworkReplies.unknownTopic(key.request().topic().value()));
        } else {
            call.closeInstead();
        }
    }
}
