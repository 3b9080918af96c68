package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.controller.RegistrationDifference;
import io.github.raftns.namesrv.request.MissedTopics;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.TopicTable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Parses a registration on a worker thread, diffs it against the route view, and either acknowledges it as unchanged or
 * submits it to the leader through the {@link RegistrationSubmitter}. This is step 2 in the diagram of {@link
 * RegisterBrokerHandler}. Thread-safe; each registration is used by one thread at a time.
 */
public final class RegistrationProcessor {
    private final DataVersionTracker dataVersions = new DataVersionTracker(DataVersionTracker.CONTENTS_MAX);
    private final RouteViewHolder views;
    private final Executor workers;
    private final RegistrationBodyDecoder decoder;
    private final LeaseRenewals renewals;
    private final FingerprintCache fingerprints;
    private final RegistrationSubmitter submitter;
    private final SkippedTopics skippedTopics;
    private final OmittedTopics omittedTopics;
    private final RegistrationReplies replies;

    public RegistrationProcessor(
            RouteViewHolder views,
            Executor workers,
            RegistrationBodyDecoder decoder,
            LeaseRenewals renewals,
            FingerprintCache fingerprints,
            RegistrationSubmitter submitter,
            SkippedTopics skippedTopics,
            OmittedTopics omittedTopics,
            RegistrationReplies replies) {
        this.views = views;
        this.workers = workers;
        this.decoder = decoder;
        this.renewals = renewals;
        this.fingerprints = fingerprints;
        this.submitter = submitter;
        this.skippedTopics = skippedTopics;
        this.omittedTopics = omittedTopics;
        this.replies = replies;
    }

    /** Hands the registration to a worker. Unless the stage fails, the request has been answered when it completes. */
    CompletionStage<Void> process(PendingRegistration pending) {
        try {
            return CompletableFuture.supplyAsync(() -> parseAndAnswer(pending), workers)
                    .thenCompose(answered -> answered);
        } catch (RejectedExecutionException full) {
            replies.fail(pending.context(), pending.broker(), OutcomeReply.overloaded());
            return CompletableFuture.completedStage(null);
        }
    }

    private CompletionStage<Void> parseAndAnswer(PendingRegistration pending) {
        try {
            ParsedRegistration parsed = ParsedRegistration.parse(pending, decoder);
            RouteView view = views.view();
            pending.context().releaseView();
            boolean wasRegistered = view.member(pending.broker().key()) != null;
            return decide(parsed, view).thenCompose(outcome -> answer(parsed, wasRegistered, outcome));
        } catch (BodyException unreadable) {
            replies.rejectBody(pending, unreadable);
            return CompletableFuture.completedStage(null);
        }
    }

    private CompletionStage<Outcome> decide(ParsedRegistration parsed, RouteView view) {
        PendingRegistration pending = parsed.pending();
        RegistrationDifference difference = parsed.differenceFrom(view);
        // A native broker only raises its data version for a reason, and later queries it, so it is always stored.
        boolean versionOnly =
                !pending.arrival().nativeBroker() && dataVersions.recordAndCheckVersionOnly(parsed.registration());
        // On a new connection another version may show a new process, which only the leader can decide.
        boolean renewal = difference.isEmpty()
                || (versionOnly
                        && difference.versionAlone()
                        && !pending.arrival().newConnection());
        return renewal && renewals.canAnswerLocally(pending, view)
                ? CompletableFuture.completedStage(
                        new Outcome.Unchanged(view.at().index()))
                : submitter.submit(parsed, difference);
    }

    /** Replies, after any topics that a successful registration shows to be omitted have been removed. */
    private CompletionStage<Void> answer(ParsedRegistration parsed, boolean wasRegistered, Outcome outcome) {
        PendingRegistration pending = parsed.pending();
        CompletionStage<Void> examined = CompletableFuture.completedStage(null);
        if (outcome instanceof Outcome.Success success) {
            recordSuccess(parsed, wasRegistered);
            examined = omittedTopics.examine(parsed, success.index());
        }
        return examined.thenRun(() -> replies.answer(pending.context(), pending.broker(), outcome));
    }

    private void recordSuccess(ParsedRegistration parsed, boolean wasRegistered) {
        PendingRegistration pending = parsed.pending();
        BrokerIdentity broker = pending.broker();
        RouteView view = views.view();
        RegistrationDifference rest = parsed.differenceFrom(view);
        if (rest.isEmpty()) {
            fingerprints.remember(broker.key(), rest.base().revision(), pending.fingerprint());
        }
        skippedTopics.record(view, parsed.registration(), parsed.skipped());

        TopicTable table = parsed.registration().table();
        MissedTopics missed = pending.context().connection().missedTopics();
        if (!rest.topics().isEmpty() && parsed.isOlderThan(view)) {
            // Its values were not stored, and the later table may have been only a part.
            pending.context().peer().execute(() -> missed.onFailure(broker));
        } else if (table.topics().size() == 1) {
            boolean first =
                    !wasRegistered || (pending.arrival().newConnection() && !view.hasOnly(broker.name(), table));
            pending.context().peer().execute(() -> missed.onSingleTopic(broker, table, first));
        } else {
            pending.context().peer().execute(() -> missed.onTable(broker));
        }
    }
}
