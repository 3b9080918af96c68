package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.admission.AdmissionController;
import io.github.raftns.namesrv.admission.GrowingPermit;
import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.command.SentAfter;
import io.github.raftns.namesrv.controller.RegistrationDifference;
import io.github.raftns.namesrv.liveness.BrokerActivity;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.RequestContextFactory;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.LogIndex;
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
 *      whole table omits topics ----> success, after they are deleted                   RENEWAL_PARSED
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
    private final AdmissionController admission;
    private final BrokerActivity liveness;
    private final LeaseRenewals renewals;
    private final BrokerRequestQueues queues;
    private final StaleRequestGuard staleRequests;
    private final DeletionHolds deletions;
    private final OmittedTopics omittedTopics;
    private final FingerprintCache fingerprints;
    private final RegistrationOffers offers;
    private final RegistrationProcessor processor;
    private final RegistrationReplies replies;

    public RegisterBrokerHandler(
            RequestContextFactory contexts,
            AdmissionController admission,
            BrokerActivity liveness,
            LeaseRenewals renewals,
            BrokerRequestQueues queues,
            StaleRequestGuard staleRequests,
            DeletionHolds deletions,
            OmittedTopics omittedTopics,
            FingerprintCache fingerprints,
            RegistrationOffers offers,
            RegistrationProcessor processor,
            RegistrationReplies replies) {
        this.contexts = contexts;
        this.admission = admission;
        this.liveness = liveness;
        this.renewals = renewals;
        this.queues = queues;
        this.staleRequests = staleRequests;
        this.deletions = deletions;
        this.omittedTopics = omittedTopics;
        this.fingerprints = fingerprints;
        this.offers = offers;
        this.processor = processor;
        this.replies = replies;
    }

    /** Starts a registration. Call it on the connection's event loop, while the request's body is still valid. */
    public void handle(RequestContext context, RegisterBrokerRequest request) {
        RegistrationFingerprint fingerprint =
                RegistrationFingerprint.of(request, context.header().version());
        BrokerIdentity broker = request.broker();
        BrokerSender sender = BrokerSender.of(broker);
        boolean needsConfirmation = recordHeartbeatAndCheckConfirmation(context, broker);
        LogIndex endedDeletions = deletions.ended(context.view(), broker, request.actingMaster());
        boolean unchanged = !needsConfirmation
                && queues.isEmpty(sender)
                && isUnchanged(context.view(), broker.key(), fingerprint, endedDeletions);
        if (unchanged && !omittedTopics.needsParsing(context.view(), broker, fingerprint)) {
            replies.recognised(context, request);
            return;
        }
        if (queues.isFull(sender)) {
            refuse(context, broker);
            return;
        }
        RegistrationHash hash = offers.hash(request.body(), fingerprint);
        int bytes = request.body().remaining();
        boolean offered = offers.shouldOffer(context, request.broker().key(), hash);
        Optional<GrowingPermit> permit = offered
                ? admission.waitingRegistration(bytes)
                : admission.registration(bytes, isRegistered(context.view(), request.broker()));
        if (permit.isEmpty() && unchanged) {
            omittedTopics.forget(broker); // a later round can find them
            replies.recognised(context, request);
            return;
        }
        boolean bodyFits = permit.isPresent();
        if (!bodyFits && offered) {
            permit = admission.registration(0, false); // no body: the leader may have its own copy
        }
        if (permit.isEmpty()) {
            refuse(context, broker);
            return;
        }
        context.releaseView();
        // Copy the body: the receive buffer is reused once this method returns.
        ByteBuffer body = bodyFits
                ? ByteBuffer.allocate(bytes).put(request.body().duplicate()).flip()
                : null;
        GrowingPermit granted = permit.get();
        SentAfter sentAfter = new SentAfter(LogIndex.NONE, context.connection().sentAfter());
        // From here on other threads use the context.
        queues.add(sender, context.peer(), entry -> {
            boolean newConnection =
                    !liveness.hasRegisteredOn(broker, context.peer().connectionId());
            Arrival arrival = new Arrival(newConnection, context.header().marked(), endedDeletions, sentAfter);
            boolean confirm = needsConfirmation || (entry.waited() && needsConfirmationNow(context, broker));
            atHeadOfQueue(new PendingRegistration(
                    context, request, body, fingerprint, confirm, arrival, granted, hash, entry));
        });
    }

    /** Answers {@code SYSTEM_BUSY} to a registration that is not queued, and leaves a note of the gap in its place. */
    private void refuse(RequestContext context, BrokerIdentity broker) {
        if (OmittedTopics.applies(context.view(), broker)) {
            queues.afterLast(BrokerSender.of(broker), () -> omittedTopics.forget(broker));
        }
        replies.fail(context, broker, OutcomeReply.overloaded());
    }

    /** Runs on the connection's event loop. The requests ahead may have changed what this one means. */
    private void atHeadOfQueue(PendingRegistration pending) {
        RequestContext context = pending.context();
        BrokerIdentity broker = pending.request().broker();
        RouteView view = contexts.currentView();
        if (!pending.needsConfirmation()
                && isUnchanged(
                        view,
                        broker.key(),
                        pending.fingerprint(),
                        pending.arrival().endedDeletions())
                && !omittedTopics.needsParsing(view, broker, pending.fingerprint())) {
            context.refreshView();
            replies.recognised(context, pending.request());
            finish(pending, null);
        } else if (pending.entry().waited() && offers.isOverdue(pending)) {
            giveUp(pending, OutcomeReply.overloaded());
        } else {
            staleRequests.check(
                    context, () -> start(pending), () -> giveUp(pending, StaleRequestGuard.staleReply(context)));
        }
    }

    private void giveUp(PendingRegistration pending, Response response) {
        omittedTopics.forget(pending.request().broker());
        replies.fail(pending.context(), pending.request().broker(), response);
        finish(pending, null);
    }

    /** Offers the registration to the leader, or has it parsed. Runs on the connection's event loop. */
    private void start(PendingRegistration pending) {
        // Inside a stage, so that an exception also lets the next request start.
        CompletableFuture.completedStage(pending)
                .thenCompose(first -> offers.shouldOffer(pending)
                        ? offers.offer(pending).thenCompose(outcome -> afterOffer(pending, outcome))
                        : processor.process(pending))
                .whenComplete((done, fault) -> finish(pending, fault));
    }

    private CompletionStage<Void> afterOffer(PendingRegistration pending, Outcome outcome) {
        if (RegistrationOffers.mustBeSent(outcome)) {
            Runnable endExpectation = offers.expectBody(pending);
            return processor.process(pending).whenComplete((done, fault) -> endExpectation.run());
        }
        omittedTopics.forget(pending.request().broker());
        replies.answer(pending.context(), pending.request().broker(), outcome);
        return CompletableFuture.completedStage(null);
    }

    private void finish(PendingRegistration pending, Throwable fault) {
        RequestContext context = pending.context();
        BrokerIdentity broker = pending.request().broker();
        pending.permit().close();
        context.peer().execute(pending.entry()::leave); // behind the task that records the acknowledgement
        if (fault != null) {
            omittedTopics.forget(broker);
            LOG.error("event=registration-failed broker={}", broker, fault);
            replies.fail(context, broker, context.failure(new Outcome.Unknown("fault: " + fault)));
        }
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

    private boolean needsConfirmationNow(RequestContext context, BrokerIdentity broker) {
        RouteView view = contexts.currentView();
        if (!isRegistered(view, broker)) {
            return true;
        }
        MemberRecord member = view.member(broker.key());
        return !context.matchesEpochOf(member) || renewals.needsConfirmation(context.connection(), member);
    }

    private static boolean isRegistered(RouteView view, BrokerIdentity broker) {
        MemberRecord member = view.member(broker.key());
        return member != null && member.identity().equals(broker);
    }

    private boolean isUnchanged(
            RouteView view, BrokerKey key, RegistrationFingerprint fingerprint, LogIndex endedDeletions) {
        return endedDeletions.equals(LogIndex.NONE)
                && view.member(key) != null
                && fingerprints.isUnchanged(key, RegistrationDifference.revision(view, key.name()), fingerprint);
    }
}
