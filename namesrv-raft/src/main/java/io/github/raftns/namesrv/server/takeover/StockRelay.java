package io.github.raftns.namesrv.server.takeover;

import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.server.handler.RequestRelay;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.BodyDialect;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's incomplete routes from everybody during a takeover. Called on event loops.
 *
 * <ul>
 *   <li>A read of a stock client or broker gets a stock server's answer. If those that list the most brokers answer no
 *       lookup within 2 s, it gets another one's route, or else the node's own, as from a restarted stock server. A
 *       closed connection would fail a consumer's start, and on any error code a stock producer creates the topic.
 *   <li>A native client that reads routes is told to try another server, since a stock server's answer has no index.
 *   <li>A slave is told to register later while its master is missing here. It would otherwise be told that it has no
 *       master, or that it now has the lowest id, and the stock servers answer it rightly meanwhile.
 * </ul>
 */
final class StockRelay implements RequestRelay {
    private static final Logger LOG = LoggerFactory.getLogger(StockRelay.class);

    /** These three add up to less than the 3 s for which a stock client waits. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Duration LAST_TIMEOUT = Duration.ofMillis(500);

    private static final Response NOT_YET = Response.error(
            ResponseCode.SYSTEM_BUSY,
            "this node takes over from a stock NameServer, and not all brokers have registered with it yet");

    private final StockServers servers;
    private final Timers timers;
    private final MonotonicClock clock;

    StockRelay(StockServers servers, Timers timers, MonotonicClock clock) {
        this.servers = servers;
        this.timers = timers;
        this.clock = clock;
    }

    @Override
    public boolean answer(RequestContext context, Call call) {
        int code = call.header().code();
        if (call.request() instanceof RegisterBrokerRequest registration) {
            return refuseIf(lacksLowestReplica(context.view(), registration.broker()), context);
        }
        if (call.header().extended()) {
            return refuseIf(
                    readsRoutes(code) || code == RequestCode.LOOKUP_TOPICS || code == RequestCode.WATCH, context);
        }
        // Nothing limits the one-way requests in flight, and nobody sees their answers.
        boolean isRelayed = !call.header().oneway()
                && (readsRoutes(code) || code == RequestCode.GET_KV || code == RequestCode.LIST_KV);
        if (isRelayed) {
            relay(context, call);
        }
        return isRelayed;
    }

    private static boolean readsRoutes(int code) {
        return switch (code) {
            case RequestCode.LOOKUP_ROUTE,
                    RequestCode.CLUSTER_INFO,
                    RequestCode.MEMBER_GROUP,
                    RequestCode.ALL_TOPICS,
                    RequestCode.CLUSTER_TOPICS,
                    RequestCode.SYSTEM_TOPICS,
                    RequestCode.UNIT_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_NOT_UNIT_TOPICS -> true;
            default -> false;
        };
    }

    private static boolean refuseIf(boolean refused, RequestContext context) {
        if (refused) {
            context.reply(NOT_YET);
        }
        return refused;
    }

    private boolean lacksLowestReplica(RouteView view, BrokerIdentity broker) {
        return servers.answering().stream()
                .flatMap(server -> server.groups().stream())
                .filter(group -> group.name().equals(broker.name()))
                .flatMap(group ->
                        group.addresses().headMap(broker.id()).keySet().stream().limit(1))
                .anyMatch(lowest -> view.replica(new BrokerKey(broker.name(), lowest)) == null);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the stage replies, whatever its result
    private void relay(RequestContext context, Call call) {
        OutgoingRequest request =
                OutgoingRequest.of(call.header().code(), call.asSent().extFields());
        context.releaseView();
        if (call.request() instanceof LookupRouteRequest lookup) {
            lookUpUntil(clock.nanoTime() + TIMEOUT.toNanos(), request, lookup)
                    .thenApply(answer -> answer.orElseGet(() -> ownRoute(context, lookup)))
                    .whenComplete((answer, fault) -> {
                        if (fault == null) {
                            context.reply(answer);
                        } else {
                            LOG.error("event=lookup-failed topic={}", Printable.field(lookup.topic()), fault);
                            context.closeInstead();
                        }
                    });
        } else {
            servers.ask(request, TIMEOUT)
                    .whenComplete((reply, failure) ->
                            context.reply(failure == null ? response(reply, reply.body()) : NOT_YET));
        }
    }

    /** Repeats the lookup until the deadline, because the next poll replaces a connection that has ended. */
    private CompletableFuture<Optional<Response>> lookUpUntil(
            long deadlineNanos, OutgoingRequest request, LookupRouteRequest lookup) {
        Duration left = Duration.ofNanos(deadlineNanos - clock.nanoTime());
        if (!left.isPositive()) {
            return servers.askOthers(request, LAST_TIMEOUT)
                    .handle((reply, _) -> routeReply(reply, lookup).filter(_ -> reply.isSuccess()));
        }
        return servers.ask(request, left)
                .handle((reply, _) -> routeReply(reply, lookup))
                .thenCompose(answer -> answer.isPresent()
                        ? CompletableFuture.completedFuture(answer)
                        : retryInterval().thenCompose(_ -> lookUpUntil(deadlineNanos, request, lookup)));
    }

    private CompletableFuture<Void> retryInterval() {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        timers.after(RETRY_INTERVAL, () -> passed.complete(null));
        return passed;
    }

    private static Response ownRoute(RequestContext context, LookupRouteRequest lookup) {
        return context.refreshView()
                .route(lookup.topic(), lookup.standardJson(), lookup.zone(), context.addresses())
                .map(Response::ok)
                .orElseGet(() -> FrameworkReplies.unknownTopic(lookup.topic().value()));
    }

    /** Returns nothing for no reply, or one that is no route or "no such topic". This node gets standard JSON. */
    private static Optional<Response> routeReply(IncomingResponse reply, LookupRouteRequest lookup) {
        if (reply == null) {
            return Optional.empty();
        }
        if (reply.code() == ResponseCode.TOPIC_NOT_EXIST || (reply.isSuccess() && lookup.standardJson())) {
            return Optional.of(response(reply, reply.body()));
        }
        if (!reply.isSuccess()) {
            return Optional.empty();
        }
        try {
            return Optional.of(response(reply, RouteBody.encode(RouteBody.decode(reply.body()), BodyDialect.LEGACY)));
        } catch (BodyException unreadable) {
            LOG.error("event=lookup-failed topic={}", Printable.field(lookup.topic()), unreadable);
            return Optional.empty();
        }
    }

    private static Response response(IncomingResponse reply, EncodedBody body) {
        return new Response(reply.code(), reply.remark(), reply.extFields().isEmpty() ? null : reply.extFields(), body);
    }
}
