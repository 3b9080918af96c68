package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.provisional.ProvisionalRoutes;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.RequestContextFactory;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.GrowingPermit;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RegistrationBody;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.ClusterTopicsRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.MemberGroupRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.SystemTopicsRequest;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.Peer;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects requests to the {@link ProvisionalRoutes}. While this node has no leader, stock brokers get stock's replies
 * at once, since a slave learns its master from them. Called on event loops.
 */
public final class ProvisionalRequests {
    private static final Logger LOG = LoggerFactory.getLogger(ProvisionalRequests.class);

    private final ProvisionalRoutes routes;
    private final AdmissionControl admission;
    private final RegistrationBodyDecoder decoder;
    private final AddressVerifier addresses;
    private final LeaseRenewals renewals;

    public ProvisionalRequests(
            ProvisionalRoutes routes,
            AdmissionControl admission,
            RegistrationBodyDecoder decoder,
            AddressVerifier addresses,
            LeaseRenewals renewals) {
        this.routes = routes;
        this.admission = admission;
        this.decoder = decoder;
        this.addresses = addresses;
        this.renewals = renewals;
    }

    /**
     * Returns the factory for a request's context. A stock client's read of routes, also one that {@code ns proxy}
     * relays, gets the provisional routes whenever there are any, even if they appear only while the lookup waits.
     */
    public RequestContextFactory contextsFor(Call call, RequestContextFactory committed) {
        return viewFor(call)
                .map(views -> committed.reading(views, routes::knowsAllTopics))
                .orElse(committed);
    }

    private Optional<Supplier<RouteView>> viewFor(Call call) {
        if (call.header().extended() && !call.isRelayed()) {
            return Optional.empty();
        }
        Request request = call.request();
        if (request instanceof LookupRouteRequest lookup) {
            return Optional.of(() -> routes.viewThat(view -> view.hasRoute(lookup.topic())));
        }
        if (request instanceof MemberGroupRequest group) {
            return Optional.of(() -> routes.viewThat(view ->
                    view.group(group.name()) != null && view.group(group.name()).hasLiveReplica()));
        }
        boolean lists = request instanceof ClusterInfoRequest
                || request instanceof TopicListRequest
                || request instanceof ClusterTopicsRequest
                || request instanceof SystemTopicsRequest
                || request instanceof UnitTopicsRequest;
        return lists ? Optional.of(routes::view) : Optional.empty();
    }

    /** Answers a stock broker's request while this node has no leader. Returns whether it took the request. */
    public boolean answer(RequestContext context, Request request, BrokerSender sender) {
        boolean stock = !context.connection().isNative();
        if (!stock || !routes.takesBrokers()) {
            if (request instanceof RegisterBrokerRequest register) {
                routes.registersWithLeader(register.broker());
            }
            return false;
        }
        if (request instanceof RegisterBrokerRequest claim
                && AddressVerifier.claimsMasterId(routes.view(), claim.broker())
                && addresses.roles().mayLackMessages(sender)) {
            context.reply(RegistrationReplies.withoutRole(claim.broker()));
            return true;
        }
        routes.acknowledges(sender);
        if (request instanceof UnregisterBrokerRequest unregister) {
            routes.unregisters(unregister.broker().key());
        } else {
            renewals.recordWithoutLeader(context, sender);
        }
        if (request instanceof RegisterBrokerRequest register) {
            // Skip a number, so that the reconciler knows that it has missed a report.
            TopicReconciler.of(context, sender).nextNumber();
            queue(context, register);
        } else if (request instanceof QueryDataVersionRequest) {
            context.reply(Response.ok(new TreeMap<>(Map.of("changed", "true")), EncodedBody.EMPTY));
        } else {
            context.reply(Response.ok());
        }
        return true;
    }

    public void closed(Peer peer, Ending ending) {
        BrokerConnection connection = BrokerConnection.find(peer);
        if (connection != null && ending.byPeer() && !connection.isNative()) {
            addresses.contacts().disconnected(peer.connectionId());
        }
    }

    private void queue(RequestContext context, RegisterBrokerRequest request) {
        int bytes = request.body().remaining();
        Optional<GrowingPermit> permit = admission.registration(
                context.retainedBytes() + bytes,
                routes.view().replica(request.broker().key()) != null);
        if (permit.isEmpty()) {
            context.reply(OutcomeReply.overloaded());
            return;
        }
        // Copy the body: the receive buffer is reused once this method returns.
        ByteBuffer body =
                ByteBuffer.allocate(bytes).put(request.body().duplicate()).flip();
        CompletionStage<Response> answer = CompletableFuture.supplyAsync(
                        () -> register(context, request, body, permit.get()), routes::execute)
                .thenCompose(Function.identity());
        answer.whenComplete((response, fault) -> {
            permit.get().close();
            if (fault != null) {
                LOG.error("event=registration-failed broker={}", Printable.field(request.broker()), fault);
            }
            context.reply(fault == null ? response : context.failure(new Outcome.Unknown("fault: " + fault)));
        });
    }

    private CompletionStage<Response> register(
            RequestContext context, RegisterBrokerRequest request, ByteBuffer bytes, GrowingPermit permit) {
        BrokerIdentity broker = request.broker();
        try {
            RegistrationBody body = decoder.decode(
                    bytes, request.compressed(), context.header().version(), request.bodyCrc32(), permit::grow);
            Outcome outcome = routes.register(ParsedRegistration.registrationOf(request, body, routes.view()));
            RouteView view = routes.viewThat(any -> true);
            return outcome.isSuccess()
                    ? RegistrationReplies.masterFields(view, broker, addresses)
                            .thenApply(fields -> Response.ok(fields, RegistrationReplies.orderConfiguration(view)))
                    : CompletableFuture.completedStage(context.failure(outcome));
        } catch (BodyException unreadable) {
            return CompletableFuture.completedStage(
                    unreadable.kind() == BodyException.Kind.NO_MEMORY && !permit.isTooLarge()
                            ? OutcomeReply.overloaded()
                            : RegistrationReplies.unreadable(unreadable));
        }
    }
}
