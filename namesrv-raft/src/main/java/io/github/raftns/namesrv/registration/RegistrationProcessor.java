package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.RegistrationDifference;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.request.MissedTopics;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicTable;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Parses a registration on a worker thread, diffs it against the route view, and either acknowledges it as unchanged or
 * submits it to the leader through the {@link RegistrationSubmitter}. This is step 2 in the diagram of {@link
 * RegisterBrokerHandler}.
 *
 * <p>If a large table differs from the applied state in only a few topics, only those are parsed ({@link
 * TopicTableReader}). Thread-safe; each registration is used by one thread at a time.
 */
public final class RegistrationProcessor {
    private final DataVersionTracker dataVersions = new DataVersionTracker(DataVersionTracker.CONTENTS_MAX);
    private final RouteViewHolder views;
    private final WriteSubmitter submitter;
    private final Executor workers;
    private final LeaseRenewals renewals;
    private final FingerprintCache fingerprints;
    private final TopicTableReader tables;
    private final RegistrationOffers offers;
    private final RegistrationSubmitter registrations;
    private final OmittedTopics omittedTopics;
    private final RegistrationReplies replies;

    public RegistrationProcessor(
            RouteViewHolder views,
            WriteSubmitter submitter,
            Executor workers,
            LeaseRenewals renewals,
            FingerprintCache fingerprints,
            TopicTableReader tables,
            RegistrationOffers offers,
            RegistrationSubmitter registrations,
            OmittedTopics omittedTopics,
            RegistrationReplies replies) {
        this.views = views;
        this.submitter = submitter;
        this.workers = workers;
        this.renewals = renewals;
        this.fingerprints = fingerprints;
        this.tables = tables;
        this.offers = offers;
        this.registrations = registrations;
        this.omittedTopics = omittedTopics;
        this.replies = replies;
    }

    /** Hands the registration to a worker. Unless the stage fails, the request has been answered when it completes. */
    CompletionStage<Void> process(PendingRegistration pending) {
        if (!pending.hasBody()) {
            return overloaded(pending);
        }
        try {
            return CompletableFuture.supplyAsync(() -> parseAndDiff(pending), workers)
                    .thenCompose(answered -> answered);
        } catch (RejectedExecutionException full) {
            return overloaded(pending);
        }
    }

    private CompletionStage<Void> overloaded(PendingRegistration pending) {
        omittedTopics.forget(pending.request().broker());
        replies.fail(pending.context(), pending.request().broker(), OutcomeReply.overloaded());
        return CompletableFuture.completedStage(null);
    }

    /** Parses the changed topics if that is enough, and otherwise the whole table. Runs on a worker. */
    private CompletionStage<Void> parseAndDiff(PendingRegistration pending) {
        try {
            RouteView view = pending.context().refreshView();
            // A partial update has no earlier table to compare with, and deleting missing topics needs the whole table.
            boolean mayReadChangesOnly = pending.context().namedEpoch() == null
                    && !OmittedTopics.applies(view, pending.request().broker());
            Optional<TopicTableReader.Report> changes =
                    mayReadChangesOnly ? tables.readChanges(pending, view) : Optional.empty();
            if (changes.isPresent()) {
                RegistrationDifference difference = diff(view, pending, changes.get());
                boolean hasTopicChanges =
                        difference.isSmall() && !difference.topics().isEmpty();
                if (hasTopicChanges || (difference.isEmpty() && changes.get().hasAllTopics(view))) {
                    return decide(pending, view, changes.get(), difference);
                }
            }
            TopicTableReader.Report whole = tables.readWhole(pending);
            RouteView latest = pending.context().refreshView();
            return decide(pending, latest, whole, diff(latest, pending, whole));
        } catch (BodyException unreadable) {
            omittedTopics.forget(pending.request().broker());
            replies.rejectBody(pending, unreadable);
            return CompletableFuture.completedStage(null);
        }
    }

    private static RegistrationDifference diff(
            RouteView view, PendingRegistration pending, TopicTableReader.Report report) {
        return RegistrationDifference.between(
                view, report.registration(), arrival(view, pending, report).endedDeletions());
    }

    private static Arrival arrival(RouteView view, PendingRegistration pending, TopicTableReader.Report report) {
        Arrival arrival = pending.arrival();
        return arrival.endedDeletions().equals(LogIndex.NONE)
                        || DeletionHolds.settlesDeletions(view, report.registration(), arrival.nativeBroker())
                ? arrival
                : new Arrival(arrival.newConnection(), arrival.nativeBroker(), LogIndex.NONE, arrival.sentAfter());
    }

    private CompletionStage<Void> decide(
            PendingRegistration pending,
            RouteView view,
            TopicTableReader.Report report,
            RegistrationDifference difference) {
        Registration registration = report.registration();
        // A native broker only raises its data version for a reason, and later queries it, so it is always stored.
        boolean versionOnly = report.isWhole()
                && !pending.context().header().marked()
                && dataVersions.recordAndCheckVersionOnly(registration);
        if (difference.isEmpty()) {
            LogIndex revision = difference.base().revision();
            fingerprints.remember(pending.broker(), revision, pending.fingerprint());
            tables.markApplied(revision, report);
        }
        // On a new connection another version may show a new process, which only the leader can decide.
        boolean renewal = difference.isEmpty()
                || (versionOnly
                        && difference.versionAlone()
                        && !pending.arrival().newConnection());
        if (renewal && canAnswerLocally(pending, view)) {
            return answer(
                    pending, report, difference, new Outcome.Unchanged(view.at().index()));
        }
        return submit(pending, report, difference);
    }

    /** Checks the leader contact again, because it may have been lost since the request arrived. */
    private boolean canAnswerLocally(PendingRegistration pending, RouteView view) {
        MemberRecord member = view.member(pending.request().broker().key());
        return !pending.needsConfirmation()
                && !renewals.allNeedConfirmation()
                && (member == null || pending.context().matchesEpochOf(member));
    }

    private CompletionStage<Void> submit(
            PendingRegistration pending, TopicTableReader.Report report, RegistrationDifference difference) {
        RequestContext context = pending.context();
        if (context.shouldTryAnotherNode()) {
            return answer(pending, report, difference, new Outcome.NotLeader(""));
        }
        context.releaseView();
        RegistrationWrite write = new RegistrationWrite(pending, report);
        Epoch updated = context.namedEpoch();
        CompletionStage<Outcome> outcome = updated == null
                ? registrations.submit(write, difference)
                : submitter.submit(
                        new ControllerRequest.Update(report.registration(), updated, write.arrival()),
                        submitter.limits().registrationTimeout(),
                        write::isWanted);
        return outcome.thenCompose(result -> OvertakenRegistrations.isOvertaken(result)
                                && context.header().marked()
                        ? OvertakenRegistrations.admitRetry(context.peer(), submitter, views)
                                .thenApply(admitted -> result)
                        : CompletableFuture.completedStage(result))
                .thenCompose(result -> answer(pending, write.report, difference, result));
    }

    /** Replies, after any topics that a successful registration shows to be omitted have been removed. */
    private CompletionStage<Void> answer(
            PendingRegistration pending,
            TopicTableReader.Report report,
            RegistrationDifference difference,
            Outcome outcome) {
        BrokerIdentity broker = pending.request().broker();
        if (outcome.isSuccess()) {
            noteSuccess(pending, report, difference);
        }
        if (outcome.isSuccess()) {
            tables.recordSkipped(views.view(), report);
        }
        if (!outcome.isSuccess() || !report.isWhole() || !OmittedTopics.applies(views.view(), broker)) {
            omittedTopics.forget(broker);
            replies.answer(pending.context(), broker, outcome);
            return CompletableFuture.completedStage(null);
        }
        pending.context().releaseView();
        return CompletableFuture.completedStage(report.registration())
                .thenComposeAsync(registration -> omittedTopics.examine(pending, registration), workers)
                .exceptionally(fault -> {
                    omittedTopics.forget(broker);
                    if (fault.getCause() instanceof RejectedExecutionException) {
                        return null; // the registration has succeeded, and the next round finds the omitted topics
                    }
                    throw new CompletionException(fault);
                })
                .thenRun(() -> replies.answer(pending.context(), broker, outcome));
    }

    private void noteSuccess(
            PendingRegistration pending, TopicTableReader.Report report, RegistrationDifference difference) {
        BrokerIdentity broker = report.registration().broker();
        TopicTable table = report.registration().table();
        MissedTopics missed = pending.context().connection().missedTopics();
        if (!report.isWhole() || table.topics().size() != 1) {
            pending.context().peer().execute(() -> missed.onTable(broker));
            return;
        }
        boolean first = difference.base().epoch().equals(Epoch.NONE)
                || (pending.arrival().newConnection() && !views.view().hasOnly(broker.name(), table));
        pending.context().peer().execute(() -> missed.onSingleTopic(broker, table, first));
    }

    private final class RegistrationWrite implements RegistrationSubmitter.Write {
        private final PendingRegistration pending;
        private TopicTableReader.Report report;

        RegistrationWrite(PendingRegistration pending, TopicTableReader.Report report) {
            this.pending = pending;
            this.report = report;
        }

        @Override
        public Registration changes() {
            return report.registration();
        }

        @Override
        public RegistrationDifference diff(RouteView view) {
            try {
                if (!report.isWhole()) {
                    Optional<TopicTableReader.Report> changes = tables.readChanges(pending, view);
                    report = changes.isPresent() ? changes.get() : tables.readWhole(pending);
                }
                return RegistrationProcessor.diff(view, pending, report);
            } catch (BodyException unreadable) {
                throw new CompletionException(unreadable);
            }
        }

        @Override
        public Registration whole() {
            try {
                report = report.isWhole() ? report : tables.readWhole(pending);
                return report.registration();
            } catch (BodyException unreadable) {
                throw new CompletionException(unreadable);
            }
        }

        @Override
        public long deadlineNanos() {
            return offers.deadlineNanos(pending);
        }

        @Override
        public RegistrationHash hash() {
            return pending.hash();
        }

        @Override
        public Arrival arrival() {
            RouteView view = views.view();
            return OvertakenRegistrations.sentAt(view, RegistrationProcessor.arrival(view, pending, report));
        }

        @Override
        public boolean isWanted() {
            return pending.isWanted();
        }

        @Override
        public boolean canAnswerLocally() {
            return RegistrationProcessor.this.canAnswerLocally(pending, views.view());
        }

        @Override
        public void markApplied(LogIndex revision) {
            tables.markApplied(revision, report);
        }
    }
}
