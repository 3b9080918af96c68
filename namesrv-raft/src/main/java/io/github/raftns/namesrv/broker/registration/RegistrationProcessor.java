package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.model.LogIndex;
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
    private final RegistrationSubmitter submitter;
    private final SkippedTopics skippedTopics;
    private final TopicRemover remover;
    private final RegistrationReplies replies;

    public RegistrationProcessor(
            RouteViewHolder views,
            Executor workers,
            RegistrationBodyDecoder decoder,
            LeaseRenewals renewals,
            RegistrationSubmitter submitter,
            SkippedTopics skippedTopics,
            TopicRemover remover,
            RegistrationReplies replies) {
        this.views = views;
        this.workers = workers;
        this.decoder = decoder;
        this.renewals = renewals;
        this.submitter = submitter;
        this.skippedTopics = skippedTopics;
        this.remover = remover;
        this.replies = replies;
    }

    /** Hands the registration to a worker. Unless the stage fails, the request has been answered when it completes. */
    CompletionStage<Void> process(PendingRegistration pending) {
        try {
            return CompletableFuture.supplyAsync(() -> parseAndAnswer(pending), workers)
                    .thenCompose(answered -> answered);
        } catch (RejectedExecutionException full) {
            replies.fail(pending.context(), OutcomeReply.overloaded());
            return CompletableFuture.completedStage(null);
        }
    }

    private CompletionStage<Void> parseAndAnswer(PendingRegistration pending) {
        try {
            ParsedRegistration parsed = ParsedRegistration.parse(pending, decoder);
            RouteView view = views.view();
            pending.context().releaseView();

            return decide(parsed, view).thenCompose(outcome -> answer(parsed, outcome));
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

    /** Replies. After a success, it first removes any topics that the broker has stopped reporting. */
    private CompletionStage<Void> answer(ParsedRegistration parsed, Outcome outcome) {
        PendingRegistration pending = parsed.pending();
        CompletionStage<Void> reconciled = outcome instanceof Outcome.Success success
                ? reconcile(parsed, success.index())
                : CompletableFuture.completedStage(null);
        return reconciled.thenRun(() -> replies.answer(pending.context(), pending.broker(), outcome));
    }

    /** @param appliedAt an index at which the state had the registration; a later epoch is another process's */
    private CompletionStage<Void> reconcile(ParsedRegistration parsed, LogIndex appliedAt) {
        PendingRegistration pending = parsed.pending();
        RouteView view = views.view();
        ReplicaRecord replica = view.replica(pending.broker().key());
        if (replica == null
                || !replica.identity().equals(pending.broker())
                || replica.epoch().beganAfter(appliedAt)) {
            return CompletableFuture.completedStage(null);
        }
        boolean omitsSkipped = skippedTopics.record(view, parsed.registration(), parsed.skipped());
        return pending.reconciler()
                .record(view, parsed, omitsSkipped)
                .map(surplus -> remover.remove(view, pending, surplus))
                .orElseGet(() -> CompletableFuture.completedStage(null));
    }
}
