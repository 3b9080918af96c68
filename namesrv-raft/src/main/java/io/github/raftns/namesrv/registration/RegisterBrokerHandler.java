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

/** CLASS */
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

    /** On the event loop of the call's peer, while the request's body is valid. */
    public void handle(RequestContext context, RegisterBrokerRequest request) {
        RegistrationFingerprint fingerprint =
                RegistrationFingerprint.of(request, context.header().version());
        boolean repeated = context.namedEpoch() == null // else it is a part, and proves nothing by what it lacks
                && dropsTopics(context.view())
                && context.view().member(request.broker().key()) != null // or any name would cost memory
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
            replies.recognised(context, request); // what it proves can wait
            return;
        }
        boolean bodyFits = permit.isPresent();
        if (!bodyFits && offered) {
            permit = admission.registration(0, false); // a place: its broker may have told the leader as well
        }
        if (permit.isEmpty()) {
            replies.fail(context, OutcomeReply.overloaded());
            return;
        }
        context.releaseView();
        // the view of the receive buffer ends with this turn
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

    /** On the event loop of the call's peer. */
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
     * Answers a stock broker's renewal that {@link #handle} would recognise. Any other leaves no trace, not even as a sign
     * of life, which would take the doubt from it. On the event loop of the call's peer.
     *
     * @return whether it was answered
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
            connection.recordAndCheckRepeat(broker, repeat.get()); // it stands between the one before and the next
        }
        replies.recognised(contexts.create(call, view), request);
        return true;
    }

    /**
     * Also a sign of life of the registration that is renewed, or changed: noted here, as its answer may be long in
     * coming.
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
     * What a repeat proves when the arrival before it was judged in this very state, and found to lack topics: a report
     * of one of them in between would have moved the revision.
     */
    private Optional<Base> fullTableBase(
            RouteView view, RegisterBrokerRequest request, RegistrationFingerprint fingerprint) {
        BrokerKey key = request.broker().key();
        return fingerprints.lacksTopics(key, RegistrationDifference.revision(view, key.name()), fingerprint)
                ? Optional.of(RegistrationDifference.base(view, key))
                : Optional.empty();
    }
}
