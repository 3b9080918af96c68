package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.store.KeyValueStore;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.StoreOpener;
import io.github.raftns.store.StoreSnapshot;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.checkpoint.VerifiedCheckpoint;
import java.nio.file.Path;

/**
 * Holds this node's state machine and the directory of its store. The apply thread owns it (the starting thread does
 * before that), but any thread may call {@link #snapshot} and {@link #close}.
 */
public final class ReplicatedState implements AutoCloseable {
    private final StateDirectory directory;
    private final StoreOpener opener;
    private StateMachine machine;

    private ReplicatedState(StateDirectory directory, StoreOpener opener) {
        this.opener = opener;
        this.directory = directory;
        this.machine = new StateMachine(directory.current());
    }

    /**
     * @throws io.github.raftns.store.StoreFault when the directory cannot be opened
     * @throws StateFault when its content is not in this release's format
     */
    public static ReplicatedState open(Path path, StoreOpener opener) {
        StateDirectory directory = StateDirectory.open(path, opener);
        ReplicatedState state = null;
        try {
            state = new ReplicatedState(directory, opener);
            return state;
        } finally {
            if (state == null) {
                directory.close();
            }
        }
    }

    public AppliedPoint applied() {
        return machine.applied();
    }

    Batch begin() {
        return machine.begin();
    }

    public StoreSnapshot snapshot() {
        return directory.snapshot();
    }

    void checkpoint(Path target) {
        directory.current().checkpoint(target);
    }

    /** Returns whether the state's feature level closes the Raft port. */
    boolean requiresTls() {
        try (StoreSnapshot rows = snapshot()) {
            return StateRows.membership(rows).requiresTls();
        }
    }

    /** Returns the same for a checkpoint. */
    boolean requiresTls(Path checkpoint) {
        try (KeyValueStore rows = opener.openReadOnly(checkpoint)) {
            return StateRows.membership(rows).requiresTls();
        }
    }

    /** Checks a checkpoint's rows against the digest, so that no manifest is written for damaged files. Any thread. */
    void verify(Path checkpoint, AppliedPoint point) throws DamagedCheckpoint {
        try (KeyValueStore rows = opener.openReadOnly(checkpoint)) {
            if (!StateRows.recount(rows).equals(point.digest())) {
                throw new DamagedCheckpoint("the rows of a new snapshot do not match their digest", null);
            }
        } catch (StoreFault | StateFault unreadable) {
            throw new DamagedCheckpoint("a new snapshot cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    /**
     * Replaces the state with a checkpoint. The old state stays readable for its current readers.
     *
     * @throws StateFault when the rows do not match the checkpoint's manifest; the state is then unchanged, also after
     *     a restart
     */
    void replaceWith(VerifiedCheckpoint checkpoint) {
        machine = new StateMachine(directory.replaceWith(checkpoint, store -> recount(store, checkpoint)));
    }

    private static void recount(KeyValueStore store, VerifiedCheckpoint checkpoint) {
        AppliedPoint point = new StateMachine(store).applied();
        try (StoreSnapshot rows = store.snapshot()) {
            StateDigest counted = StateRows.recount(rows);
            if (!counted.equals(point.digest())
                    || !counted.toString().equals(checkpoint.manifest().digest())
                    || point.index().value() != checkpoint.manifest().index()
                    || point.term().number() != checkpoint.manifest().term()) {
                throw new StateFault("the snapshot " + checkpoint + " with digest "
                        + checkpoint.manifest().digest() + " holds a state at " + point + " whose rows have digest "
                        + counted);
            }
        }
    }

    @Override
    public void close() {
        directory.close();
    }
}
