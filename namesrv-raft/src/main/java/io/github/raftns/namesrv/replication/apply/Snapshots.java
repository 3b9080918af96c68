package io.github.raftns.namesrv.replication.apply;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.checkpoint.CheckpointVerifier;
import io.github.raftns.store.checkpoint.CheckpointWriter;
import io.github.raftns.store.checkpoint.Manifest;
import io.github.raftns.store.checkpoint.ManifestFile;
import io.github.raftns.store.checkpoint.VerifiedCheckpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves and loads the snapshots that JRaft stores and sends to followers. A snapshot is a checkpoint of the store in
 * the directory {@value #STATE}, with a manifest. The checkpoint is taken on the apply thread, so the state cannot
 * change meanwhile; the checksums of its files are computed on a worker.
 */
public final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    private static final String STATE = "state";

    private final ReplicatedState state;
    private final HistoryCheck history;
    private final Executor worker;
    private final MonotonicClock clock;
    private volatile LogIndex latest = LogIndex.NONE;
    private volatile boolean latestRequiresTls;
    private volatile TakenSnapshot taken = TakenSnapshot.NONE;

    public Snapshots(ReplicatedState state, HistoryCheck history, Executor worker, MonotonicClock clock) {
        this.state = state;
        this.history = history;
        this.worker = worker;
        this.clock = clock;
    }

    /** Called on the apply thread. The closure runs later, on the worker. */
    void save(SnapshotWriter writer, Closure done, FaultReporter faults) {
        AppliedPoint point = state.applied();
        long logIndex = writer.getCurrentMeta().getLastIncludedIndex();
        if (!history.verified() || point.index().value() > logIndex) {
            // After a crash the state may be ahead of this node's log, and a snapshot must not go beyond its index.
            done.run(new Status(
                    RaftError.EAGAIN,
                    "the state is at %d, the log at %d",
                    point.index().value(),
                    logIndex));
            return;
        }
        Path checkpoint = Path.of(writer.getPath()).resolve(STATE);
        long begun = clock.nanoTime();
        try {
            state.checkpoint(checkpoint);
            boolean requiresTls = state.requiresTls();
            worker.execute(() -> {
                Status sealed = seal(writer, checkpoint, point, begun, faults);
                if (sealed.isOk()) {
                    latestRequiresTls = requiresTls;
                }
                done.run(sealed);
            });
        } catch (StoreFault fault) {
            done.run(failed(fault, faults));
        } catch (RejectedExecutionException closing) {
            done.run(new Status(RaftError.ECANCELED, "the node is closing"));
        }
    }

    /** Returns the index of the last snapshot that was taken or loaded, or {@code NONE}. Any thread may call. */
    public LogIndex latest() {
        return latest;
    }

    /** Returns whether the state's feature level closes the Raft port, and the last snapshot's does not. Any thread. */
    public boolean isLatestFromBeforeTls() {
        return !latestRequiresTls && state.requiresTls();
    }

    /** Returns the last snapshot that this node took. Any thread may call. */
    public TakenSnapshot taken() {
        return taken;
    }

    private Status seal(SnapshotWriter writer, Path checkpoint, AppliedPoint point, long begun, FaultReporter faults) {
        try {
            state.verify(checkpoint, point);
            Manifest manifest = CheckpointWriter.seal(
                    checkpoint,
                    point.index().value(),
                    point.term().number(),
                    point.digest().toString());
            boolean listed = writer.addFile(STATE + "/" + Manifest.FILE_NAME);
            for (ManifestFile file : manifest.files()) {
                listed &= writer.addFile(STATE + "/" + file.name());
            }
            Duration took = Duration.ofNanos(clock.nanoTime() - begun);
            LOG.info("snapshot at {}: {} bytes in {} ms", point, manifest.totalBytes(), took.toMillis());
            if (listed) {
                latest = point.index();
                taken = new TakenSnapshot(point.index(), manifest.totalBytes(), took);
            }
            return listed ? Status.OK() : new Status(RaftError.EIO, "JRaft did not take a file of the snapshot");
        } catch (DamagedCheckpoint damage) {
            faults.report(damage.getMessage(), damage);
            return new Status(RaftError.EIO, "%s", damage.getMessage());
        } catch (StoreFault fault) {
            return failed(fault, faults);
        }
    }

    /** Reports the fault with its cause, which JRaft would omit, and returns a status that halts JRaft. */
    private static Status failed(StoreFault fault, FaultReporter faults) {
        faults.report("cannot take a snapshot: " + fault.getMessage(), fault);
        return new Status(RaftError.EIO, "%s", String.valueOf(fault.getMessage()));
    }

    /**
     * Loads a snapshot, on the apply thread.
     *
     * @return whether the state was replaced; false if it already contains the snapshot
     * @throws StoreFault when the snapshot is damaged
     * @throws StateFault when its rows do not match its manifest
     * @throws HistoryCheck.ForeignHistory when state and snapshot have the same index but different terms
     */
    boolean load(SnapshotReader reader) {
        Path checkpoint = Path.of(reader.getPath()).resolve(STATE);
        Manifest manifest = CheckpointVerifier.read(checkpoint);
        AppliedPoint point = state.applied();
        LogIndex index = new LogIndex(manifest.index());
        latest = index;

        if (index.equals(point.index())) {
            history.confirm(index, new Term(manifest.term()));
            if (!manifest.digest().equals(point.digest().toString())) {
                throw new StateFault("the state at " + point + " and the snapshot with digest " + manifest.digest()
                        + " come from the same entries and differ");
            }
        }
        if (index.compareTo(point.index()) <= 0) {
            latestRequiresTls = state.requiresTls() && (index.equals(point.index()) || state.requiresTls(checkpoint));
            return false; // replay continues from the snapshot and reaches the state's last entry
        }
        VerifiedCheckpoint verified = CheckpointVerifier.verify(checkpoint);
        state.replaceWith(verified);
        latestRequiresTls = state.requiresTls();
        history.advanceTo(state.applied());
        LOG.info("the state went from {} to the snapshot at {}", point, state.applied());
        return true;
    }

    /**
     * Describes the last snapshot that this node took since it started.
     *
     * @param index the last entry in the snapshot
     * @param bytes the size of all its files
     * @param took the total time, most of it off the apply thread
     */
    public record TakenSnapshot(LogIndex index, long bytes, Duration took) {
        /** The value before the first snapshot. */
        public static final TakenSnapshot NONE = new TakenSnapshot(LogIndex.NONE, 0, Duration.ZERO);
    }
}
