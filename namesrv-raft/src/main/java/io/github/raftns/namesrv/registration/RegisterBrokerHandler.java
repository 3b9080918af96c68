package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.admission.AdmissionController;
import io.github.raftns.namesrv.admission.GrowingPermit;
import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.RegistrationDifference;
import io.github.raftns.namesrv.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.RequestContextFactory;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.server.Call;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
 *      fingerprint is cached -------> success, without parsing                          RENEWAL_RECOGNISED
 *      no admission permit ---------> SYSTEM_BUSY                                       FAILED
 *      large table of a new broker -> offered to the leader first (RegistrationOffers)
 * 2. RegistrationProcessor, on a worker: parse, and diff against the route view
 *      no memory for the table -----> SYSTEM_BUSY                                       FAILED
 *      malformed body --------------> SYSTEM_ERROR                                      REFUSED
 *      no difference ---------------> success, and the fingerprint is cached            RENEWAL_PARSED
 *      only the data version grew --> success, if that keeps happening                  RENEWAL_PARSED
 *      full table lacks topics -----> success, after they are deleted                   RENEWAL_PARSED
 * 3. BrokerWriteQueue, then WriteSubmitter, then the leader
 *      applied on this node --------> success                                           CHANGED
 *      refused, or timed out -------> see OutcomeReply                                  REFUSED, FAILED
 * </pre>
 *
 * <p>A renewal that {@link LeaseRenewals} does not let this node acknowledge goes to the leader like a change, with its
 * body, so that a broker which has been removed is registered again at once. A registration that arrives while an
 * unregister of the same broker is in flight on this node waits for it.
 *
 * <p>A native broker (one that uses the raftns client) may name the epoch of its registration. The request is then a
 * partial update of that registration, and never creates a new one.
 *
 * <p>Success is only reported once this node has applied the registration. See {@link RegistrationProcessor}, {@link
 * BrokerWriteQueue} and {@link RegistrationReplies} for the later steps, and docs/design/write-path.md.
 */
public final class RegisterBrokerHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RegisterBrokerHandler.class);

    private final RequestContextFactory contexts;
    private final AdmissionController admission;
    private final BrokerActivity liveness;
    private final LeaseRenewals renewals;
    private final StaleRequestGuard staleRequests;
    private final FingerprintCache fingerprints;
    private final RegistrationOffers offers;
    private final RegistrationProcessor processor;
    private final RegistrationReplies replies;

    public RegisterBrokerHandler(
            RequestContextFactory contexts,
            AdmissionController admission,
            BrokerActivity liveness,
            LeaseRenewals renewals,
            StaleRequestGuard staleRequests,
            FingerprintCache fingerprints,
            RegistrationOffers offers,
            RegistrationProcessor processor,
            RegistrationReplies replies) {
        this.contexts = contexts;
        this.admission = admission;
        this.liveness = liveness;
        this.renewals = renewals;
        this.staleRequests = staleRequests;
        this.fingerprints = fingerprints;
        this.offers = offers;
        this.processor = processor;
        this.replies = replies;
    }

    /** Starts a registration. Call it on the connection's event loop, while the request's body is still valid. */
    public void handle(RequestContext context, RegisterBrokerRequest request) {
        RegistrationFingerprint fingerprint =
                RegistrationFingerprint.of(request, context.header().version());
        boolean repeated = context.namedEpoch() == null // a partial update says nothing about missing topics
                && dropsTopics(context.view())
                && context.view().member(request.broker().key()) != null // unknown names must cost no memory
                && context.connection().recordAndCheckRepeat(request.broker(), fingerprint);
        boolean needsConfirmation = recordHeartbeatAndCheckConfirmation(context, request.broker());
        boolean unchanged = !needsConfirmation
                && isUnchanged(context.view(), request.broker().key(), fingerprint);
        Optional<Base> fullTableBase =
                unchanged && repeated ? fullTableBase(context.view(), request, fingerprint) : Optional.empty();
        if (unchanged && fullTableBase.isEmpty()) {
            replies.recognised(context, request);
            return;
        }
        RegistrationHash hash = offers.hash(request.body(), fingerprint);
        int bytes = request.body().remaining();
        boolean offered = offers.shouldOffer(context, request.broker().key(), hash);
        Optional<GrowingPermit> permit = offered
                ? admission.waitingRegistration(bytes)
                : admission.registration(bytes, isRegistered(context.view(), request.broker()));
        if (permit.isEmpty() && unchanged) {
            replies.recognised(context, request); // a later repeat can delete the missing topics
            return;
        }
        boolean bodyFits = permit.isPresent();
        if (!bodyFits && offered) {
            permit = admission.registration(0, false); // no body: the leader may have its own copy
        }
        if (permit.isEmpty()) {
            replies.fail(context, OutcomeReply.overloaded());
            return;
        }
        context.releaseView();
        // Copy the body: the receive buffer is reused once this method returns.
        ByteBuffer body = bodyFits
                ? ByteBuffer.allocate(bytes).put(request.body().duplicate()).flip()
                : null;
        PendingRegistration pending = new PendingRegistration(
                context, request, body, fingerprint, needsConfirmation, fullTableBase, permit.get(), hash);
        context.connection().registrationStarted(request.broker());
        staleRequests.check(context, () -> startAfterUnregisters(pending), () -> {
            pending.permit().close();
            context.connection().registrationFinished(request.broker());
            replies.fail(context, StaleRequestGuard.staleReply(context));
        });
    }

    /** Waits for a pending unregister of the same broker, which the registration must not overtake. */
    private void startAfterUnregisters(PendingRegistration pending) {
        boolean deferred = renewals.unregisters()
                .deferIfAny(
                        BrokerSender.of(pending.request().broker()),
                        () -> pending.context().peer().execute(() -> start(pending)));
        if (!deferred) {
            start(pending);
        }
    }

    /** Offers the registration to the leader, or has it parsed. Runs on the connection's event loop. */
    private void start(PendingRegistration pending) {
        CompletionStage<Void> decided = offers.shouldOffer(pending)
                ? offers.offer(pending).thenCompose(outcome -> afterOffer(pending, outcome))
                : processor.process(pending);
        decided.whenComplete((done, fault) -> finish(pending, fault));
    }

    private CompletionStage<Void> afterOffer(PendingRegistration pending, Outcome outcome) {
        if (RegistrationOffers.mustBeSent(outcome)) {
            Runnable endExpectation = offers.expectBody(pending);
            return processor.process(pending).whenComplete((done, fault) -> endExpectation.run());
        }
        replies.answer(pending.context(), pending.request().broker(), outcome);
        return CompletableFuture.completedStage(null);
    }

    private void finish(PendingRegistration pending, Throwable fault) {
        RequestContext context = pending.context();
        BrokerIdentity broker = pending.request().broker();
        pending.permit().close();
        context.peer().execute(() -> context.connection().registrationFinished(broker));
        if (fault != null) {
            LOG.error("event=registration-failed broker={}", broker, fault);
            replies.fail(context, context.failure(new Outcome.Unknown("fault: " + fault)));
        }
    }

    /**
     * Answers a stock broker's large renewal from the first bytes of its frame, if {@link #handle} would find it in the
     * cache. The rest of the frame is then never read. Otherwise does nothing: recording a heartbeat here would let the
     * complete request skip the leader's confirmation. Call it on the connection's event loop.
     *
     * @return whether the request was answered
     */
    public boolean renewByBeginning(Call call, RegisterBrokerRequest request, int missingBytes) {
        RouteView view = contexts.currentView();
        BrokerIdentity broker = request.broker();
        BrokerConnection connection = BrokerConnection.find(call.peer());
        if (connection == null
                || !isRegistered(view, broker)
                || renewals.needsConfirmation(connection, view.member(broker.key()))) {
            return false;
        }
        Optional<RegistrationFingerprint> repeat = RegistrationFingerprint.ofBeginning(
                        request, call.header().version(), missingBytes)
                .filter(fingerprint -> isUnchanged(view, broker.key(), fingerprint))
                .filter(fingerprint -> !dropsTopics(view)
                        || fullTableBase(view, request, fingerprint).isEmpty());
        if (repeat.isEmpty()) {
            return false;
        }
        if (dropsTopics(view)) {
            connection.recordAndCheckRepeat(broker, repeat.get()); // keeps the history free of gaps
        }
        replies.recognised(contexts.create(call, view), request);
        return true;
    }

    /**
     * Returns whether the leader must confirm this registration. If the broker is registered, also records a heartbeat
     * now, because the reply may take long.
     */
    private boolean recordHeartbeatAndCheckConfirmation(RequestContext context, BrokerIdentity broker) {
        if (!isRegistered(context.view(), broker)) {
            return context.namedEpoch() != null || renewals.allNeedConfirmation();
        }
        MemberRecord member = context.view().member(broker.key());
        if (!context.matchesEpochOf(member)) {
            return true;
        }
        boolean needsConfirmation = renewals.needsConfirmation(context.connection(), member);
        liveness.recordHeartbeat(member.key(), member.epoch());
        return needsConfirmation;
    }

    private static boolean isRegistered(RouteView view, BrokerIdentity broker) {
        MemberRecord member = view.member(broker.key());
        return member != null && member.identity().equals(broker);
    }

    private boolean isUnchanged(RouteView view, BrokerKey key, RegistrationFingerprint fingerprint) {
        return view.member(key) != null
                && fingerprints.isUnchanged(key, RegistrationDifference.revision(view, key.name()), fingerprint);
    }

    private static boolean dropsTopics(RouteView view) {
        return view.configuration().settings().isOn(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION);
    }

    /**
     * Returns the state from which missing topics may be deleted ({@code deleteTopicWithBrokerRegistration}), or empty.
     * That requires the previous copy of this registration to have been diffed against this very revision and found to
     * lack topics. Had one of them been reported in between, the revision would have changed.
     */
    private Optional<Base> fullTableBase(
            RouteView view, RegisterBrokerRequest request, RegistrationFingerprint fingerprint) {
        BrokerKey key = request.broker().key();
        return fingerprints.lacksTopics(key, RegistrationDifference.revision(view, key.name()), fingerprint)
                ? Optional.of(RegistrationDifference.base(view, key))
                : Optional.empty();
    }
}
