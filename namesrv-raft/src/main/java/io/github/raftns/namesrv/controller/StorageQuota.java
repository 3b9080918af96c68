package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.DeleteTopic;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Proposer;
import io.github.raftns.namesrv.command.PutKv;
import io.github.raftns.namesrv.command.PutTopic;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegisterBroker;
import io.github.raftns.namesrv.command.SequencedWrite;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bound of the whole table (design O1): on the way from the leader's desk into the log, a command that would make
 * the state heavier than {@code raft.tableBytesMax} is refused. One that does not make it heavier passes, however full
 * the table is: renewals, changes of what is there, removals, but for deletions from names with many members.
 *
 * <p>Judged before the entry is made, so that nothing of one node's configuration decides what apply does: an entry
 * that is in the log counts on every node. Growth that is proposed and not yet in the view is counted as if it were. A
 * registration that goes in parts is judged part by part: those before a refused one stay, and its broker, which was
 * told of the refusal, sends it again.
 *
 * <p>Any thread; never blocks.
 */
public final class StorageQuota implements Proposer {
    private static final Logger LOG = LoggerFactory.getLogger(StorageQuota.class);
    private static final long LINE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Of one broker name: every entry about it reads them all, on every node. */
    static final int MEMBERS_MAX = 256;

    private final Proposer log;
    private final Supplier<RouteView> views;
    private final long bytesMax;
    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final AtomicLong proposed = new AtomicLong(); // bytes of growth that no view shows yet
    private final AtomicLong nextLine;

    /**
     * @param views the newest view at each call; it shows an entry before {@code log} tells what became of it
     * @param bytesMax {@code raft.tableBytesMax}
     */
    public StorageQuota(
            Proposer log, Supplier<RouteView> views, long bytesMax, MonotonicClock clock, NodeMetrics metrics) {
        this.log = log;
        this.views = views;
        this.bytesMax = bytesMax;
        this.clock = clock;
        this.metrics = metrics;
        this.nextLine = new AtomicLong(clock.nanoTime());
    }

    @Override
    public CompletionStage<Outcome> propose(Command command) {
        RouteView view = views.get();
        if (command instanceof RegisterBroker register
                && isCrowded(view, register.registration().broker())) {
            return CompletableFuture.completedStage(new Outcome.Refused(
                    Refusal.TOO_LARGE,
                    subject(command) + " would be one more than the " + MEMBERS_MAX + " members that a name may have"));
        }
        long growth = command.accept(new StorageGrowth(view));
        if (growth <= 0) {
            return log.propose(command);
        }
        long growing = proposed.addAndGet(growth);
        // weighed after the growth under way was read: what is no longer under way is in this view, and nothing escapes
        long weight = views.get().weightBytes();
        if (weight + growing > bytesMax) {
            proposed.addAndGet(-growth);
            return CompletableFuture.completedStage(refused(
                    command,
                    subject(command) + " would add about " + growth + " bytes to a table of about " + weight
                            + ", at most " + bytesMax + " are accepted (raft.tableBytesMax)"));
        }
        // within a stage, so that growth is taken back also when the log throws
        return CompletableFuture.completedStage(command)
                .thenCompose(log::propose)
                .whenComplete((outcome, fault) -> proposed.addAndGet(-growth));
    }

    /** Verdicts remove, and are never refused. */
    @Override
    public CompletionStage<Outcome> propose(Command command, Term expectedTerm) {
        return log.propose(command, expectedTerm);
    }

    private static boolean isCrowded(RouteView view, BrokerIdentity broker) {
        GroupView group = view.group(broker.name());
        return group != null
                && group.members().size() >= MEMBERS_MAX
                && !group.members().containsKey(broker.id())
                && group.memberByAddress(broker.address()) == null;
    }

    private Outcome refused(Command command, String detail) {
        metrics.tableFull();
        long now = clock.nanoTime();
        long due = nextLine.get();
        if (now - due >= 0 && nextLine.compareAndSet(due, now + LINE_INTERVAL_NANOS)) {
            LOG.warn("event=table-full refused=\"{}\"", detail);
        }
        // no word for good on a write in a session: no result is kept of it, and another try of it may be in the log
        return command instanceof SequencedWrite
                ? new Outcome.Overloaded(detail)
                : new Outcome.Refused(Refusal.TABLE_FULL, detail);
    }

    private static String subject(Command command) {
        if (command instanceof SequencedWrite sequenced) {
            return subject(sequenced.write());
        }
        if (command instanceof RegisterBroker register) {
            return "registration of " + register.registration().broker().key() + " at "
                    + register.registration().broker().address();
        }
        if (command instanceof PutTopic put) {
            return "topic " + put.topic();
        }
        if (command instanceof DeleteTopic deletion) {
            return "the deletion of topic " + deletion.topic();
        }
        return command instanceof PutKv put
                ? "item " + put.item().key() + " of namespace " + put.item().namespace()
                : "this";
    }
}
