package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.store.FileTooNew;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.rocksdb.RocksStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** Describes a store or a checkpoint whose rows match its stored digest. */
record StoredState(Path store, AppliedPoint applied, Membership membership) {
    /** @throws FileTooNew when a newer release wrote the files or the rows, and this one cannot read them */
    static StoredState verifyCurrent(Path stateDirectory) throws Damage {
        if (!Files.isDirectory(stateDirectory)) {
            throw Damage.missing(stateDirectory);
        }
        try {
            return verify(StateDirectory.currentGeneration(stateDirectory));
        } catch (StoreFault fault) {
            throw Damage.from(fault);
        }
    }

    /** @throws FileTooNew when a newer release wrote the files or the rows, and this one cannot read them */
    static StoredState verify(Path store) throws Damage {
        Damage.requireDatabase(store);
        try (RocksStore rows = RocksStore.openReadOnly(store)) {
            StoredState state = new StoredState(store, StateRows.appliedPoint(rows), StateRows.membership(rows));
            state.recount(rows);
            return state;
        } catch (StoreFault fault) {
            throw Damage.from(fault);
        } catch (StateFault undecodable) {
            // RocksDB has verified the bytes of the membership and of the applied point, so they were written so.
            throw new FileTooNew(store.toString(), undecodable.getMessage());
        }
    }

    /**
     * Call this before reporting damage, which only a release that knows the state's feature level can judge.
     *
     * @throws FileTooNew when this release does not know that level
     */
    void requireKnownLevel() {
        if (membership.featureLevel() > Membership.NEWEST_FEATURE_LEVEL) {
            throw new FileTooNew(
                    store.toString(),
                    "it has feature level " + membership.featureLevel() + ", this release supports only level "
                            + Membership.NEWEST_FEATURE_LEVEL);
        }
    }

    LogPosition position() {
        return positionOf(applied);
    }

    static LogPosition positionOf(AppliedPoint applied) {
        return new LogPosition(applied.term().number(), applied.index().value());
    }

    private void recount(Reads rows) throws Damage {
        StateDigest counted;
        try {
            counted = StateRows.recount(rows);
        } catch (StateFault unknownKind) {
            requireKnownLevel();
            throw new Damage(store, "cannot be read: " + unknownKind.getMessage());
        }
        if (!counted.equals(applied.digest())) {
            requireKnownLevel();
            throw new Damage(store, "has rows with digest " + counted + ", not " + applied.digest());
        }
    }
}
