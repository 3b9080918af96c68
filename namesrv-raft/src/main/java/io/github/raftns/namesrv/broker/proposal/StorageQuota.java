package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a command that would grow the replicated state beyond {@code raft.tableBytesMax}. It sits between the
 * {@link ProposalManager} and the log. A command that does not grow the state passes however full that is: renewals,
 * changes to existing rows, and removals (except topic deletions from names with many replicas).
 *
 * <p>The check happens before the log entry exists, so that no node's own configuration affects apply: an entry in the
 * log counts on every node. Growth that is proposed but not yet applied is counted too.
 *
 * <p>Confined to the proposal thread, on which the outcomes complete too.
 */
final class StorageQuota implements Proposer {
    private static final Logger LOG = LoggerFactory.getLogger(StorageQuota.class);
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The most replicas of one broker name. Applying any entry about the name reads them all, on every node. */
    static final int REPLICAS_MAX = 256;

    private final Proposer log;
    private final Supplier<RouteView> views;
    private final long bytesMax;
    private final Executor thread;
    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private long nextWarningNanos;
    private long reserved; // the growth that is proposed and has no outcome yet

    /**
     * @param views returns the newest view, which must include an entry before {@code log} reports its outcome
     * @param bytesMax {@code raft.tableBytesMax}
     */
    StorageQuota(
            Proposer log,
            Supplier<RouteView> views,
            long bytesMax,
            Executor thread,
            MonotonicClock clock,
            NodeMetrics metrics) {
        this.log = log;
        this.views = views;
        this.bytesMax = bytesMax;
        this.thread = thread;
        this.clock = clock;
        this.metrics = metrics;
        this.nextWarningNanos = clock.nanoTime();
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, Origin origin) {
        RouteView view = views.get();
        if (command instanceof RegisterBroker register
                && hasTooManyReplicas(view, register.registration().broker())) {
            return CompletableFuture.completedStage(new Outcome.Refused(
                    Refusal.TOO_LARGE,
                    subject(command) + " would be one more than the " + REPLICAS_MAX
                            + " members that a name may have"));
        }
        long growth = Math.max(0, new StorageGrowth(view).of(command));
        // Space is released only after its entry is in the view, so this sum misses nothing.
        long taken = view.weightBytes() + reserved;
        if (growth > 0 && taken + growth > bytesMax) {
            return CompletableFuture.completedStage(refused(
                    command,
                    subject(command) + " would add about " + growth + " bytes to a table of about " + taken
                            + ", at most " + bytesMax + " are accepted (raft.tableBytesMax)"));
        }
        CompletionStage<Outcome> proposed = log.propose(command, origin);
        reserved += growth;
        return proposed.whenCompleteAsync((outcome, fault) -> reserved -= growth, thread);
    }

    /** The leader's evictions remove rows and are never refused. */
    @Override
    public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
        return log.propose(command, origin, expectedTerm);
    }

    private static boolean hasTooManyReplicas(RouteView view, BrokerIdentity broker) {
        GroupView group = view.group(broker.name());
        return group != null
                && group.replicas().size() >= REPLICAS_MAX
                && !group.replicas().containsKey(broker.id())
                && group.replicaByAddress(broker.address()) == null;
    }

    private Outcome refused(Command command, String detail) {
        metrics.tableFull();
        long now = clock.nanoTime();
        if (now - nextWarningNanos >= 0) {
            nextWarningNanos = now + WARNING_INTERVAL_NANOS;
            LOG.warn("event=table-full refused={}", Printable.quoted(detail));
        }
        // A session write gets no final refusal: no result is stored for it, and another attempt may be in the log.
        return command instanceof SequencedWrite
                ? new Outcome.Overloaded(detail)
                : new Outcome.Refused(Refusal.TABLE_FULL, detail);
    }

    private static String subject(Command command) {
        return switch (command) {
            case SequencedWrite sequenced -> subject(sequenced.write());
            case RegisterBroker register ->
                "registration of " + register.registration().broker().key() + " at "
                        + register.registration().broker().address();
            case PutTopic put -> "topic " + put.topic();
            case DeleteTopic deletion -> "the deletion of topic " + deletion.topic();
            case ReplaceKv replace -> subject(replace.put());
            case PutKv put ->
                "item " + put.item().key() + " of namespace " + put.item().namespace();
            default -> "this";
        };
    }
}
