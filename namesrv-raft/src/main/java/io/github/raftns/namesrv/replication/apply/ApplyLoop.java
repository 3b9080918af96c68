package io.github.raftns.namesrv.replication.apply;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.StoreSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Applies committed log entries to the state machine, in the same way on every node. It decodes and applies a batch of
 * entries, writes the batch and the applied index atomically, notifies the listener, and only then completes the
 * proposals, on another thread. Any failure halts this node: nothing of the batch counts, nothing is skipped, and
 * the restarted node applies the same entries again.
 *
 * <p>Only JRaft calls it, on its apply thread, which owns the state.
 *
 * <p>A node reports only its first fault, because later ones follow from it.
 */
public final class ApplyLoop extends StateMachineAdapter {
    private final ReplicatedState state;
    private final HistoryCheck history;
    private final Snapshots snapshots;
    private final ApplyPublisher publisher;
    private final LeadershipEvents leadership;
    private final FaultReporter faults;
    private final ReplicationLimits limits;
    private final int supportedLevel;
    private final WatchedSection section;
    private final LongAdder appliedBytes = new LongAdder(); // read by any thread
    private volatile boolean raftHasStarted;

    /** @param section entered by the caller; each entry advances it, so that a long backlog is not seen as a stall */
    public ApplyLoop(
            ReplicatedState state,
            HistoryCheck history,
            Snapshots snapshots,
            ApplyPublisher publisher,
            LeadershipEvents leadership,
            FaultReporter faults,
            ReplicationLimits limits,
            int supportedLevel,
            WatchedSection section) {
        this.state = state;
        this.history = history;
        this.snapshots = snapshots;
        this.publisher = publisher;
        this.leadership = leadership;
        this.faults = faults;
        this.limits = limits;
        this.supportedLevel = supportedLevel;
        this.section = section;
    }

    @Override
    public void onApply(Iterator entries) {
        boolean healthy = true;
        while (healthy && entries.hasNext()) {
            healthy = tryApplyBatch(entries);
        }
    }

    /** Applies one batch, and returns false after a fault. */
    @SuppressWarnings("IllegalCatch") // top of the apply thread: any failure halts the node and is reported
    private boolean tryApplyBatch(Iterator entries) {
        long first = entries.getIndex();
        BatchProgress progress = new BatchProgress();
        try {
            appliedBytes.add(applyBatch(entries, progress));
            if (entries.hasNext()) {
                // Otherwise JRaft reports no progress before the end of a long backlog. Reads wait for that progress,
                // and the leader needs it to confirm its leadership.
                entries.commit();
                advance(entries);
            }
            return true;
        } catch (RuntimeException | Error fault) {
            halt(entries, first, fault);
            publisher.completeAsUnknown(progress.outcomes, "the leader failed while applying it");
            return false;
        }
    }

    /** Returns the size of the batch's entries in bytes. */
    private long applyBatch(Iterator entries, BatchProgress progress) {
        Batch batch = state.begin();
        applyEntry(entries, batch, progress);
        while (progress.mayGrow(limits) && !batch.isFull() && advance(entries)) {
            applyEntry(entries, batch, progress);
        }
        publish(batch.commit(), progress);
        return progress.bytes;
    }

    /** Returns the size of all entries applied since the node started. */
    public long appliedBytes() {
        return appliedBytes.sum();
    }

    /** Moves to the next entry, and returns false if there is none. */
    private boolean advance(Iterator entries) {
        entries.next();
        section.next();
        return entries.hasNext();
    }

    private void applyEntry(Iterator entries, Batch batch, BatchProgress progress) {
        LogIndex index = new LogIndex(entries.getIndex());
        Proposal proposal = entries.done() instanceof Proposal ours ? ours : null;
        progress.add(proposal, entries.getData().remaining());
        if (!history.isNew(index, new Term(entries.getTerm()))) {
            return; // an old entry has a proposal only if JRaft delivers it twice; its outcome is then unknown
        }
        CommandEntry entry = CommandCodec.decode(entries.getData());
        Command command = entry.command();
        if (command instanceof ChangeMembership change && change.next().featureLevel() > supportedLevel) {
            throw new StateFault(
                    "the cluster has moved to feature level " + change.next().featureLevel()
                            + ", but this release supports only level " + supportedLevel + "; upgrade this node");
        }
        progress.applied(batch.apply(index, new Term(entries.getTerm()), entry), command instanceof CompareState);
    }

    private void publish(AppliedBatch applied, BatchProgress progress) {
        if (!applied.digests().isEmpty()) {
            history.advanceTo(applied.applied());
            StoreSnapshot compared = progress.comparison ? state.snapshot() : null;
            publisher.applied(applied, compared);
        }
        publisher.complete(progress.outcomes);
    }

    /** Makes JRaft roll back all entries of the batch, including this one, and deliver no more. */
    private void halt(Iterator entries, long first, Throwable fault) {
        String reason = "cannot apply entries from " + first + " on: " + fault.getMessage();
        long rolledBack = entries.getIndex() - first + (entries.hasNext() ? 1 : 0);
        faults.report(reason, fault);
        entries.setErrorAndRollback(Math.max(1, rolledBack), new Status(RaftError.ESTATEMACHINE, "%s", reason));
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        snapshots.save(writer, done, faults);
    }

    /**
     * JRaft closes the reader of the snapshot that it loads at its start, but not that of an installed one, which would
     * then stay on the disk. So from this call on, the loop closes them.
     */
    public void onRaftStarted() {
        raftHasStarted = true;
    }

    @Override
    @SuppressWarnings("IllegalCatch") // top of the apply thread: any failure halts the node and is reported
    public boolean onSnapshotLoad(SnapshotReader reader) {
        try {
            if (snapshots.load(reader)) {
                try (StoreSnapshot rows = state.snapshot()) {
                    publisher.reset(state.applied(), rows);
                }
            }
            if (raftHasStarted) {
                reader.close();
            }
            return true;
        } catch (IOException | RuntimeException | Error fault) {
            faults.report("cannot load the snapshot " + reader.getPath() + ": " + fault.getMessage(), fault);
            return false;
        }
    }

    @Override
    public void onError(RaftException fault) {
        leadership.lost();
        faults.report("Raft failed: " + fault.getStatus(), fault);
    }

    @Override
    public void onLeaderStart(long term) {
        leadership.leading(new Term(term));
    }

    @Override
    public void onLeaderStop(Status status) {
        leadership.lost();
    }

    @Override
    public void onStartFollowing(LeaderChangeContext change) {
        leadership.following(change.getLeaderId(), new Term(change.getTerm()));
    }

    @Override
    public void onStopFollowing(LeaderChangeContext change) {
        leadership.lost();
    }

    /** The entries of one batch so far. */
    private static final class BatchProgress {
        private final List<ApplyPublisher.ProposalResult> outcomes = new ArrayList<>();
        private int entries;
        private long bytes;
        private boolean comparison;
        private Proposal latest; // of the last entry; null if another node proposed it

        /** A batch ends at a {@code CompareState}, so that the state on disk is the state at that entry. */
        boolean mayGrow(ReplicationLimits limits) {
            return !comparison && entries < limits.batchEntriesMax() && bytes < limits.batchBytesMax();
        }

        void add(Proposal proposal, int entryBytes) {
            entries++;
            bytes += entryBytes;
            if (proposal != null) {
                outcomes.add(new ApplyPublisher.ProposalResult(
                        proposal, new Outcome.Unknown("the entry was applied before")));
                latest = proposal;
            } else {
                latest = null;
            }
        }

        void applied(Outcome outcome, boolean isComparison) {
            comparison |= isComparison;
            if (latest != null) {
                outcomes.set(outcomes.size() - 1, new ApplyPublisher.ProposalResult(latest, outcome));
            }
        }
    }
}
