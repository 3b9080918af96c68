package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.entity.Task;
import io.github.raftns.namesrv.replication.apply.Proposal;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.codec.OriginCodec;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.Timers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Proposes commands to this node's Raft log through a {@link ProposalWindow}. Thread-safe; never blocks. */
final class LogProposer implements Proposer {
    private static final long ANY_TERM = -1;
    /** Equals a broker's reply timeout, because in a flood a registration waits behind hundreds of others. */
    private static final Duration REGISTRATION_TIMEOUT = Registration.REPLY_TIMEOUT;

    /**
     * A packed bucket of topics takes long to apply however few bytes it has, and the leader's reads wait for all
     * committed entries. So the window holds only the packed buckets of 16 whole tables. With 32, a leader on a tenth
     * of a core takes itself for isolated.
     */
    private static final int BUCKETS_IN_WINDOW = 16 * PackedBucket.BUCKETS;

    private final LiveNode node;
    private final Supplier<Membership> membership;
    private final int entryBytesMax;
    private final int bucketBytesMin;
    private final ProposalWindow window;
    private final Duration deadline;
    private final Timers timers;
    private final Executor completion;
    private final Supplier<String> leader;

    LogProposer(
            LiveNode node,
            ReplicationConfig config,
            Supplier<Membership> membership,
            Timers timers,
            Executor completion,
            Supplier<String> leader) {
        this.node = node;
        this.membership = membership;
        this.entryBytesMax = config.limits().entryBytesMax();
        this.bucketBytesMin = config.limits().unappliedBytesMax() / BUCKETS_IN_WINDOW;
        this.window = new ProposalWindow(
                config.limits().proposalsInFlightMax(), config.limits().unappliedBytesMax());
        this.deadline = config.timing().proposalTimeout();
        this.timers = timers;
        this.completion = completion;
        this.leader = leader;
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, Origin origin) {
        return propose(command, origin, ANY_TERM);
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
        return propose(command, origin, expectedTerm.number());
    }

    /** Returns the number of proposals that wait in the window or have been passed to JRaft. */
    int inFlight() {
        return window.size();
    }

    private CompletionStage<Outcome> propose(Command command, Origin origin, long expectedTerm) {
        // The limit excludes the origin, so that the size check has the same result on every retry.
        byte[] encoded = CommandCodec.encode(command);
        if (encoded.length > entryBytesMax) {
            return CompletableFuture.completedFuture(new Outcome.Refused(
                    Refusal.TOO_LARGE,
                    "a command of " + encoded.length + " bytes; an entry may have " + entryBytesMax));
        }
        byte[] entry = OriginCodec.append(encoded, origin);
        if (!node.isLeader()) {
            return CompletableFuture.completedFuture(new Outcome.NotLeader(leader.get()));
        }
        if (membership.get().isBelowLowestLevel() && !(command instanceof ChangeMembership)) {
            // This leader is about to raise the level, and the caller repeats the write as after an election.
            return CompletableFuture.completedFuture(new Outcome.NotLeader(""));
        }
        int counted = Math.max(entry.length, bucketsOf(command) * bucketBytesMin);
        Proposal proposal = new Proposal(completion, () -> window.leave(counted), leader);
        Task task = new Task(ByteBuffer.wrap(entry), proposal, expectedTerm);
        Runnable apply = () -> {
            // A proposal that timed out while it waited must not take effect after its caller's later writes.
            if (proposal.outcome().isDone() || !node.call(open -> open.apply(task))) {
                proposal.reject();
            } else if (command instanceof RegisterBroker) {
                expireAfter(deadlineBehindReleased(), proposal); // only the wait in the window may take longer
            }
        };
        if (command instanceof ChangeFailoverGroup) {
            window.enterFirst(counted, apply); // an election must not wait behind a flood of registrations
            return expireAfter(deadlineBehindReleased(), proposal);
        }
        // A batch can cost a write one more round, so only those wait for one that come by the hundred.
        boolean waitsForBatch = bucketsOf(command) > 1 || command instanceof PutKv;
        if (!window.enter(counted, !waitsForBatch, apply)) {
            return CompletableFuture.completedFuture(new Outcome.Overloaded("proposals in flight"));
        }
        return expireAfter(command instanceof RegisterBroker ? REGISTRATION_TIMEOUT : deadline, proposal);
    }

    /** Adds the transfer time of all that JRaft holds, or a proposal would expire on a slow link and be sent twice. */
    private Duration deadlineBehindReleased() {
        return deadline.plus(ReplicationTiming.transferTime(window.releasedBytes()));
    }

    private static int bucketsOf(Command command) {
        return command instanceof RegisterBroker register
                ? register.registration().table().topics().packedBuckets().size()
                : 0;
    }

    private CompletionStage<Outcome> expireAfter(Duration timeout, Proposal proposal) {
        Timers.Timer timer = timers.after(timeout, proposal::expire);
        return proposal.outcome().whenComplete((result, never) -> timer.cancel());
    }
}
