package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.DropTopics;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.EntrySplitter;
import io.github.raftns.namesrv.controller.RegistrationDifference;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.BulkWork;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parses a registration on a worker thread, diffs it against the route view, and either acknowledges it as unchanged or
 * submits it to the leader through the {@link BrokerWriteQueue}. This is step 2 in the diagram of {@link
 * RegisterBrokerHandler}.
 *
 * <p>If a large table differs from the applied state in only a few topics, only those are parsed ({@link
 * TopicTableReader}). Thread-safe; each registration is used by one thread at a time.
 */
public final class RegistrationProcessor {
    /** Named after the handler, so that all log events of a registration have one logger. */
    private static final Logger LOG = LoggerFactory.getLogger(RegisterBrokerHandler.class);

    /** The most bytes of topic names that one {@link DropTopics} log entry carries. */
    private static final int DROP_BYTES = 256 << 10;

    private final DataVersionTracker dataVersions = new DataVersionTracker(DataVersionTracker.CONTENTS_MAX);
    private final RouteViewHolder views;
    private final WriteSubmitter submitter;
    private final Executor workers;
    private final LeaseRenewals renewals;
    private final FingerprintCache fingerprints;
    private final TopicTableReader tables;
    private final RegistrationOffers offers;
    private final BrokerWriteQueue writeQueue;
    private final RegistrationReplies replies;

    public RegistrationProcessor(
            RouteViewHolder views,
            WriteSubmitter submitter,
            Executor workers,
            LeaseRenewals renewals,
            FingerprintCache fingerprints,
            TopicTableReader tables,
            RegistrationOffers offers,
            BrokerWriteQueue writeQueue,
            RegistrationReplies replies) {
        this.views = views;
        this.submitter = submitter;
        this.workers = workers;
        this.renewals = renewals;
        this.fingerprints = fingerprints;
        this.tables = tables;
        this.offers = offers;
        this.writeQueue = writeQueue;
        this.replies = replies;
    }

    /** Hands the registration to a worker. Unless the stage fails, the request has been answered when it completes. */
    CompletionStage<Void> process(PendingRegistration pending) {
        if (!pending.hasBody()) {
            replies.fail(pending.context(), OutcomeReply.overloaded());
            return CompletableFuture.completedStage(null);
        }
        try {
            return CompletableFuture.supplyAsync(
                            () -> pending.isLarge()
                                    ? BulkWork.call(() -> parseAndDiff(pending))
                                    : parseAndDiff(pending),
                            workers)
                    .thenCompose(answered -> answered);
        } catch (RejectedExecutionException full) {
            replies.fail(pending.context(), OutcomeReply.overloaded());
            return CompletableFuture.completedStage(null);
        }
    }

    /** Parses the changed topics if that is enough, and otherwise the whole table. Runs on a worker. */
    private CompletionStage<Void> parseAndDiff(PendingRegistration pending) {
        try {
            RouteView view = pending.context().refreshView();
            // A partial update has no earlier table to compare with, and deleting missing topics needs the whole table.
            boolean mayReadChangesOnly = pending.context().namedEpoch() == null
                    && pending.fullTableBase().isEmpty();
            Optional<TopicTableReader.Report> changes =
                    mayReadChangesOnly ? tables.readChanges(pending, view) : Optional.empty();
            if (changes.isPresent()) {
                RegistrationDifference difference =
                        RegistrationDifference.between(view, changes.get().registration());
                boolean hasTopicChanges =
                        difference.isSmall() && !difference.topics().isEmpty();
                if (hasTopicChanges || (difference.isEmpty() && changes.get().hasAllTopics(view))) {
                    return decide(pending, view, changes.get(), difference);
                }
            }
            TopicTableReader.Report whole = tables.readWhole(pending);
            RouteView latest = pending.context().refreshView();
            return decide(pending, latest, whole, RegistrationDifference.between(latest, whole.registration()));
        } catch (BodyException unreadable) {
            replies.rejectBody(pending, unreadable);
            return CompletableFuture.completedStage(null);
        }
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
            boolean lacksTopics = report.isWhole() && FullTableDetector.lacksTopics(view, registration);
            fingerprints.remember(pending.broker(), revision, pending.fingerprint(), lacksTopics);
            tables.markApplied(revision, report);
        }
        boolean renewal = difference.isEmpty() || (versionOnly && difference.versionAlone());
        if (renewal && canAnswerLocally(pending, view)) {
            boolean provenFull =
                    pending.fullTableBase().filter(difference.base()::equals).isPresent();
            return provenFull
                    ? dropMissingTopics(pending.context(), registration, difference.base())
                    : acknowledge(pending, registration);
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
        BrokerIdentity broker = pending.request().broker();
        if (context.shouldTryAnotherNode()) {
            replies.answer(context, broker, new Outcome.NotLeader(""));
            return CompletableFuture.completedStage(null);
        }
        context.releaseView();
        RegistrationWrite write = new RegistrationWrite(pending, report);
        Epoch updated = context.namedEpoch();
        CompletionStage<Outcome> outcome = updated == null
                ? writeQueue.submit(write, difference)
                : submitter.submit(
                        new ControllerRequest.Update(report.registration(), updated),
                        submitter.limits().registrationTimeout(),
                        write::isWanted);
        return outcome.thenAccept(result -> replies.answer(context, broker, result));
    }

    private CompletionStage<Void> acknowledge(PendingRegistration pending, Registration registration) {

        replies.unchanged(
                pending.context(),
                registration.broker(),
                pending.context().view().at().index());
        return CompletableFuture.completedStage(null);
    }

    /**
     * Deletes the topics that a full table no longer contains. The registration succeeds whatever the outcome. Topics
     * that do not fit one log entry, or whose deletion loses a race with another change, are deleted after a later
     * repeat.
     */
    private CompletionStage<Void> dropMissingTopics(RequestContext context, Registration registration, Base base) {
        LogIndex index = context.view().at().index();
        List<TopicName> missing = FullTableDetector.missingTopics(context.view(), registration);
        List<TopicName> first = missing.subList(0, EntrySplitter.namesFitting(missing, DROP_BYTES));
        context.releaseView();
        return submitter
                .submit(
                        new ControllerRequest.Direct(
                                new DropTopics(registration.broker().key(), base, first)),
                        submitter.limits().registrationTimeout())
                .thenAccept(outcome -> {
                    LOG.info(
                            "event=topics-dropped broker={} topics={} of={} outcome={}",
                            registration.broker(),
                            first.size(),
                            missing.size(),
                            outcome);

                    context.refreshView();
                    replies.unchanged(context, registration.broker(), index);
                });
    }

    private final class RegistrationWrite implements BrokerWriteQueue.Write {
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
            return pending.isLarge() ? BulkWork.call(() -> parseAndDiffAgain(view)) : parseAndDiffAgain(view);
        }

        private RegistrationDifference parseAndDiffAgain(RouteView view) {
            try {
                if (!report.isWhole()) {
                    Optional<TopicTableReader.Report> changes = tables.readChanges(pending, view);
                    report = changes.isPresent() ? changes.get() : tables.readWhole(pending);
                }
                return RegistrationDifference.between(view, report.registration());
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
