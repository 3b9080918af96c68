package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.proposal.PendingTables;
import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Spares followers the parsing and forwarding of a large table, which the leader gets from the broker too. A follower
 * offers the table's fingerprint, and the leader answers once it has stored its own copy. On the leader,
 * {@link PendingTables} lets an offer wait for that copy. A registration that is not answered in this way goes to the
 * {@link RegistrationProcessor}.
 *
 * <p>Small tables are not offered, as they cost less than the extra request. Nor are those of native brokers, which
 * talk to one node, or of brokers before 5.0, which would time out before a failed offer had ended. Thread-safe.
 *
 * <p>No offer is made for a registered broker if the leader must confirm the registration.
 */
public final class TableOffers {
    /** A registered broker's table gets a second to reach the leader, and another to be stored. */
    private static final Duration REGISTERED_TIMEOUT = PendingTables.ARRIVAL_TIMEOUT.multipliedBy(2);

    public record Ports(
            RouteViewHolder views,
            LeadershipWatch leadership,
            WriteSubmitter submitter,
            PendingTables pendingTables,
            SkippedTopics skippedTopics,
            RegistrationProcessor processor,
            RegistrationReplies replies,
            MonotonicClock clock) {}

    private final Ports ports;
    private final int bodyBytesMin;

    public TableOffers(Ports ports, int bodyBytesMin) {
        this.ports = ports;
        this.bodyBytesMin = bodyBytesMin;
    }

    /** Offers the table to the leader or has it parsed. Unless the stage fails, the request has been answered. */
    CompletionStage<Void> process(PendingRegistration pending) {
        BrokerKey broker = pending.broker().key();
        if (!pending.hasLongTimeout()
                || pending.body().get().remaining() < bodyBytesMin
                || !pending.arrival().endedDeletions().equals(LogIndex.NONE)) {
            return ports.processor().process(pending);
        }
        LeaderRequest.Offer offer = new LeaderRequest.Offer(
                broker, pending.fingerprint().high(), pending.fingerprint().low());
        if (isLeader()) {
            return parseForFollowers(pending, offer);
        }
        ReplicaRecord replica = ports.views().view().replica(broker);
        if (replica == null) {
            return send(
                    pending,
                    offer,
                    Duration.ofNanos(
                            Math.max(1, pending.deadlineNanos() - ports.clock().nanoTime())));
        }
        return isWorthOffering(pending, replica)
                ? send(pending, offer, REGISTERED_TIMEOUT)
                : ports.processor().process(pending);
    }

    /**
     * Returns whether an offer is likely to spare this node the parsing of a registered broker's table. The node parses
     * the table itself in these cases:
     *
     * <ul>
     *   <li>The leader must confirm the registration.
     *   <li>The connection is new, so the broker may be a new process.
     *   <li>The request has waited in this node's queue, so the leader has handled its copy long ago.
     *   <li>The broker's previous report has failed here, so the leader may see this one as a mere repeat.
     *   <li>The previous table omitted stored topics.
     *   <li>The broker has skipped topics, and only a parsed table can clear that record.
     * </ul>
     */
    private boolean isWorthOffering(PendingRegistration pending, ReplicaRecord replica) {
        return !pending.needsConfirmation()
                && !pending.arrival().newConnection()
                && !pending.entry().waited()
                && pending.reconciler().hasRecorded(pending.number() - 1)
                && !pending.reconciler().lastTableOmittedTopics()
                && ports.skippedTopics().of(replica).isEmpty();
    }

    private CompletionStage<Void> send(PendingRegistration pending, LeaderRequest.Offer offer, Duration timeout) {
        return ports.submitter()
                .submit(offer, timeout, () -> pending.isWanted() && !isLeader())
                .thenComposeAsync(
                        outcome -> onOutcome(pending, offer, outcome),
                        pending.context().peer()::execute);
    }

    private CompletionStage<Void> parseForFollowers(PendingRegistration pending, LeaderRequest.Offer offer) {
        return ports.pendingTables()
                .begin(offer, ports.views().view().group(offer.broker().name()) == null)
                .thenComposeAsync(
                        now -> parseInTurn(pending, offer), pending.context().peer()::execute);
    }

    /** Runs on the connection's event loop. The wait may have outlasted the broker's timeout or this leader's term. */
    private CompletionStage<Void> parseInTurn(PendingRegistration pending, LeaderRequest.Offer offer) {
        if (pending.isLate(ports.clock())) {
            ports.pendingTables().end(offer, PendingTables.TIMED_OUT);
            return onOutcome(pending, offer, PendingTables.TIMED_OUT);
        }
        if (!isLeader()) {
            ports.pendingTables().end(offer, new Outcome.NotLeader(""));
            return process(pending);
        }
        return CompletableFuture.completedStage(pending)
                .thenCompose(ports.processor()::process)
                .whenComplete((answered, fault) -> ports.pendingTables().end(offer, resultOf(pending)));
    }

    /**
     * Returns what the leader tells the followers about this table. If it omits stored topics or has skipped ones, each
     * node must parse it to count and name those topics.
     */
    private Outcome resultOf(PendingRegistration pending) {
        RouteView view = ports.views().view();
        BrokerKey broker = pending.broker().key();
        TopicReconciler reconciler = pending.reconciler();
        boolean stored = reconciler.hasRecorded(pending.number())
                && reconciler.isRecognised(view, broker.name(), pending.fingerprint())
                && (reconciler.equalsLastReport(view, broker.name())
                        || !view.group(broker.name())
                                .takesTopicsFrom(
                                        pending.broker(), pending.request().actingMaster()))
                && ports.skippedTopics().of(view.replica(broker)).isEmpty();
        if (stored) {
            return new Outcome.Unchanged(view.at().index());
        }
        return pending.isLate(ports.clock()) ? PendingTables.TIMED_OUT : PendingTables.NOT_STORED;
    }

    /** Runs on the connection's event loop. After a success this node has applied the index of the outcome. */
    private CompletionStage<Void> onOutcome(PendingRegistration pending, LeaderRequest.Offer offer, Outcome outcome) {
        if (outcome instanceof Outcome.Unchanged stored && isSettled(pending, stored.index())) {
            ports.replies().recognised(pending.context(), pending.request());
        } else if (outcome.isSuccess() || outcome instanceof Outcome.Refused || isWorthParsing(pending, outcome)) {
            return isLeader()
                    ? parseForFollowers(pending, offer)
                    : ports.processor().process(pending);
        } else {
            ports.replies().answer(pending.context(), pending.broker(), outcome);
        }
        return CompletableFuture.completedStage(null);
    }

    /** Parsing may show a registered broker's table to be unchanged. A new broker's table needs a leader to take it. */
    private boolean isWorthParsing(PendingRegistration pending, Outcome outcome) {
        boolean registered = ports.views().view().replica(pending.broker().key()) != null;
        boolean mayBeTaken =
                ports.leadership().current().leader().isPresent() && !outcome.equals(PendingTables.TIMED_OUT);
        return (registered || mayBeTaken) && !pending.isLate(ports.clock());
    }

    private boolean isLeader() {
        return ports.leadership().current().isLeader();
    }

    /** Records the table as stored unless this node must compare it after all, and returns whether it did. */
    private boolean isSettled(PendingRegistration pending, LogIndex storedAt) {
        RouteView view = pending.context().refreshView();
        BrokerIdentity broker = pending.broker();
        LogIndex revision = RegistrationDifference.revision(view, broker.name());
        if (view.replica(broker.key()) == null || revision.compareTo(storedAt) > 0) {
            return false;
        }
        pending.reconciler().recordOffered(view, pending);
        return true;
    }
}
