package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.RequestContextFactory;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.GrowingPermit;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.MonotonicClock;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles {@code REGISTER_BROKER} (code 103), with which a broker reports its address and its topics. A stock broker
 * repeats the request to every node about every 30 s, usually unchanged. Such a <em>renewal</em> only counts as a
 * heartbeat; only changes are written to the Raft log.
 *
 * <pre>
 * step, and where it runs             reply if it ends here                             result metric
 * 1. this class, on the event loop
 *      repeats the last report -----> success, without parsing                          RENEWAL_RECOGNISED
 *      no admission permit ---------> SYSTEM_BUSY                                       FAILED
 *      id 0 without a role ---------> SYSTEM_ERROR                                      FAILED
 *    TableOffers, on a follower: offer a large table by its fingerprint
 *      the leader has stored it ----> success, without parsing                          RENEWAL_RECOGNISED
 *    TableOffers, on the leader: a new broker's large table waits for those before it
 *      timed out -------------------> SYSTEM_BUSY, without parsing                      FAILED
 * 2. RegistrationProcessor, on a worker: parse, and diff against the route view
 *      no memory for the table -----> SYSTEM_BUSY                                       FAILED
 *      malformed body --------------> SYSTEM_ERROR                                      REFUSED
 *      no difference ---------------> success, and the fingerprint is kept              RENEWAL_PARSED
 *      only the data version grew --> success, from the second time in a row            RENEWAL_PARSED
 *      a topic is missing 3 times --> success, after it is deleted                      RENEWAL_PARSED
 * 3. RegistrationSubmitter, then WriteSubmitter, then the leader
 *      applied on this node --------> success                                           CHANGED
 *      refused, or timed out -------> see OutcomeReply                                  REFUSED, FAILED
 * </pre>
 *
 * <p>A renewal that {@link LeaseRenewals} does not let this node acknowledge goes to the leader like a change, with its
 * body, so that a broker which has been removed is registered again at once. Nothing overtakes an earlier request
 * of the same broker, not even a renewal: see {@link BrokerRequestQueues}.
 *
 * <p>A native broker (one that uses the raftns client) may name the epoch of its registration. The request is then a
 * partial update of that registration, and never creates a new one.
 *
 * <p>Success is only reported once this node has applied the registration. See {@link RegistrationProcessor}, {@link
 * RegistrationSubmitter} and {@link RegistrationReplies} for the later steps, and docs/design/write-path.md.
 */
public final class RegisterBrokerHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RegisterBrokerHandler.class);

    private final RequestContextFactory contexts;
    private final AdmissionControl admission;
    private final BrokerActivity liveness;
    private final LeaseRenewals renewals;
    private final BrokerRequestQueues queues;
    private final StaleRequestGuard staleRequests;
    private final DeletionGrace deletions;
    private final MonotonicClock clock;
    private final AddressVerifier addresses;
    private final TableOffers offers;
    private final RegistrationReplies replies;

    public RegisterBrokerHandler(
            RequestContextFactory contexts,
            AdmissionControl admission,
            BrokerActivity liveness,
            LeaseRenewals renewals,
            BrokerRequestQueues queues,
            StaleRequestGuard staleRequests,
            DeletionGrace deletions,
            MonotonicClock clock,
            AddressVerifier addresses,
            TableOffers offers,
            RegistrationReplies replies) {
        this.contexts = contexts;
        this.admission = admission;
        this.liveness = liveness;
        this.renewals = renewals;
        this.queues = queues;
        this.staleRequests = staleRequests;
        this.deletions = deletions;
        this.clock = clock;
        this.addresses = addresses;
        this.offers = offers;
        this.replies = replies;
    }

    /** Starts a registration. Call it on the connection's event loop, while the request's body is still valid. */
    public void handle(RequestContext context, RegisterBrokerRequest request) {
        RegistrationFingerprint fingerprint =
                RegistrationFingerprint.of(request, context.header().version());
        BrokerIdentity broker = request.broker();
        BrokerSender sender = BrokerSender.of(broker);
        boolean needsConfirmation = needsConfirmation(context, context.view(), broker);
        ReplicaRecord replica = registered(context.view(), broker);
        if (replica != null && context.matchesEpochOf(replica)) {
            liveness.recordHeartbeat(replica.key(), replica.epoch()); // now, because the reply may take long
        }
        forgetFormerAddress(context, broker);
        LogIndex endedDeletions = deletions.ended(context.view(), broker, request.actingMaster());
        TopicReconciler reconciler = TopicReconciler.of(context, sender);
        long number = reconciler.nextNumber();
        boolean mayAnswerNow = !needsConfirmation && queues.isEmpty(sender) && endedDeletions.equals(LogIndex.NONE);
        if (mayAnswerNow && reconciler.isRecognised(context.view(), broker.name(), fingerprint)) {
            reconciler.recordRepeat(number);
            replies.recognised(context, request);
            return;
        }
        int bytes = request.body().remaining();
        Optional<GrowingPermit> permit = queues.isFull(sender)
                ? Optional.empty()
                : admission.registration(context.retainedBytes() + bytes, replica != null);
        if (permit.isEmpty() && mayAnswerNow && reconciler.isStored(context.view(), broker.name(), fingerprint)) {
            replies.recognised(context, request); // if this table omits topics, a later one will show that

            return;
        }
        if (permit.isEmpty()) {
            replies.fail(context, OutcomeReply.overloaded());
            return;
        }
        SentAfter sentAfter =
                new SentAfter(context.view().at().index(), context.connection().sentAfter());

        context.releaseView();
        // Copy the body: the receive buffer is reused once this method returns.
        AtomicReference<ByteBuffer> body = new AtomicReference<>(
                ByteBuffer.allocate(bytes).put(request.body().duplicate()).flip());
        GrowingPermit granted = permit.get();
        // From here on other threads use the context.
        queues.add(sender, context.peer(), entry -> {
            boolean newConnection =
                    !liveness.hasRegisteredOn(broker, context.peer().connectionId());
            String requester = context.access().caller().isEmpty() ? "" : context.requester();
            Arrival arrival =
                    new Arrival(newConnection, context.header().extended(), endedDeletions, sentAfter, requester);
            boolean confirm =
                    needsConfirmation || (entry.waited() && needsConfirmation(context, contexts.currentView(), broker));
            atHeadOfQueue(new PendingRegistration(
                    context, request, body, fingerprint, reconciler, number, confirm, arrival, granted, entry));
        });
    }

    /** A broker can change its address while it runs. Its answers must then not keep the id at the former address. */
    private void forgetFormerAddress(RequestContext context, BrokerIdentity broker) {
        ReplicaRecord holder = context.view().replica(broker.key());
        long connection = context.peer().connectionId();
        if (holder != null
                && !holder.address().equals(broker.address())
                && liveness.hasRegisteredOn(holder.identity(), connection)) {
            liveness.unregisteredOn(holder.identity(), connection);
        }
    }

    /** Runs on the connection's event loop. The earlier requests may have changed the state, so it is checked again. */
    private void atHeadOfQueue(PendingRegistration pending) {
        RequestContext context = pending.context();
        BrokerIdentity broker = pending.broker();
        RouteView view = contexts.currentView();
        if (!pending.needsConfirmation()
                && pending.arrival().endedDeletions().equals(LogIndex.NONE)
                && pending.reconciler().isRecognised(view, broker.name(), pending.fingerprint())) {
            pending.reconciler().recordRepeat(pending.number());
            context.refreshView();
            replies.recognised(context, pending.request());
            finish(pending, null);
        } else if (pending.entry().waited() && pending.isLate(clock)) {
            giveUp(pending, OutcomeReply.overloaded());
        } else {
            staleRequests.check(
                    context,
                    () -> startUnlessRoleIsMissing(pending),
                    () -> giveUp(pending, StaleRequestGuard.staleReply(context)));
        }
    }

    /** A broker in controller mode may register as id 0 while it waits for its role. Slaves must not copy from it. */
    private void startUnlessRoleIsMissing(PendingRegistration pending) {
        BrokerIdentity broker = pending.broker();
        if (!AddressVerifier.claimsMasterId(contexts.currentView(), broker)) {
            start(pending);
            return;
        }
        addresses
                .roles()
                .lacksRole(BrokerSender.of(broker))
                .whenCompleteAsync(
                        (lacksRole, fault) -> {
                            if (fault != null) {
                                finish(pending, fault);
                            } else if (lacksRole) {
                                giveUp(pending, RegistrationReplies.withoutRole(broker));
                            } else {
                                start(pending);
                            }
                        },
                        pending.context().peer()::execute);
    }

    private void giveUp(PendingRegistration pending, Response response) {
        replies.fail(pending.context(), response);
        finish(pending, null);
    }

    /** Runs on the connection's event loop. */
    private void start(PendingRegistration pending) {
        // Process inside a stage, so that the next request starts even after an exception.
        CompletableFuture.completedStage(pending)
                .thenCompose(offers::process)
                .whenComplete((done, fault) -> finish(pending, fault));
    }

    private void finish(PendingRegistration pending, Throwable fault) {
        RequestContext context = pending.context();
        BrokerIdentity broker = pending.broker();
        pending.permit().close();
        context.peer().execute(pending.entry()::leave); // runs after the task that records the acknowledgement
        if (fault != null) {
            LOG.error("event=registration-failed broker={}", Printable.field(broker), fault);
            replies.fail(context, context.failure(new Outcome.Unknown("fault: " + fault)));
        }
    }

    /** Returns whether the leader must confirm this registration even if it changes nothing. */
    private boolean needsConfirmation(RequestContext context, RouteView view, BrokerIdentity broker) {
        ReplicaRecord replica = registered(view, broker);
        return replica == null
                ? context.namedEpoch() != null || renewals.allNeedConfirmation()
                : !context.matchesEpochOf(replica) || renewals.needsConfirmation(context.connection(), replica);
    }

    /** Returns the broker's record, or null if it is not registered at this address. */
    private static ReplicaRecord registered(RouteView view, BrokerIdentity broker) {
        ReplicaRecord replica = view.replica(broker.key());
        return replica != null && replica.identity().equals(broker) ? replica : null;
    }
}
