package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.namesrv.replication.leadership.StateAudit;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the state digest after each recent entry, so that nodes can be compared at an index that all of them have
 * applied. The apply thread writes it, and any thread may read it.
 */
public final class DigestHistory {
    private static final int ENTRIES_MAX = 4_096;

    private final NavigableMap<LogIndex, StateDigest> digests = new TreeMap<>(); // guarded by this

    public DigestHistory() {}

    /** Returns the digest of the last entry up to this index. Raft's own entries do not change the state. */
    public synchronized Optional<StateDigest> at(LogIndex index) {
        if (digests.isEmpty() || index.compareTo(digests.lastKey()) > 0) {
            return Optional.empty();
        }
        return Optional.ofNullable(digests.floorEntry(index)).map(Map.Entry::getValue);
    }

    /** Returns the oldest and newest index with a known digest. */
    public synchronized StateAudit.Range known() {
        return digests.isEmpty()
                ? new StateAudit.Range(0, 0)
                : new StateAudit.Range(
                        digests.firstKey().value(), digests.lastKey().value());
    }

    /** Forgets all digests because the state was replaced. */
    synchronized void restart(AppliedPoint point) {
        digests.clear();
        digests.put(point.index(), point.digest());
    }

    synchronized void add(Map<LogIndex, StateDigest> applied) {
        digests.putAll(applied);
        while (digests.size() > ENTRIES_MAX) {
            digests.pollFirstEntry();
        }
    }
}
