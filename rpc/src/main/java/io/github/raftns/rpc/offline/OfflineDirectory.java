package io.github.raftns.rpc.offline;

import io.github.raftns.rpc.offline.DirectorySummary.StoreKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads the data directory of a stopped node, or a folder that a node has set aside, and writes nothing into it. One
 * thread uses it.
 *
 * <p>A value among the fields of an entry or a row is a text, a number, a boolean, or a list or map of values. Texts
 * are not escaped. A visitor returns whether to go on.
 */
public interface OfflineDirectory extends AutoCloseable {

    DirectorySummary summary() throws OfflineFailure;

    /** Visits the readable entries from one index to another, both included. The others become {@link #problems}. */
    void forEachEntry(long from, long to, Predicate<Entry> visitor) throws OfflineFailure;

    /**
     * Opens a state, which stays readable until this directory is closed.
     *
     * @param store empty for the store that reaches the highest index
     * @param applyLog whether to apply, in memory, the entries that follow the store, committed or not
     */
    State state(Optional<StoreKind> store, boolean applyLog) throws OfflineFailure;

    /** Returns one sentence for each part that was found missing or damaged so far. */
    List<String> problems() throws OfflineFailure;

    @Override
    void close();

    interface Opener {
        /** @throws OfflineFailure when it is no data directory, a node runs on it, or this user may not read it */
        OfflineDirectory open(Path directory) throws OfflineFailure;

        /**
         * Verifies a backup file, and then visits the rows whose keys start with the prefix.
         *
         * @throws OfflineFailure when the file is no backup, is cut off or altered, or is too new for this release
         */
        BackupContent readBackup(Path file, String prefix, Consumer<Row> visitor) throws OfflineFailure;
    }

    /** Gives the rows of one state. */
    interface State {
        Coverage coverage();

        /** Visits the rows whose keys start with the prefix, in stored order. Each topic counts as a row of its own. */
        void forEachRow(String prefix, Predicate<Row> visitor) throws OfflineFailure;

        /** Overwrites the file with a verified backup. The caller syncs it, or deletes it after a failure. */
        Backup writeBackup(Path file, Instant time) throws OfflineFailure, IOException;
    }

    /**
     * Says which log entries a state includes.
     *
     * @param store empty if the state was built from the log alone
     * @param storedIndex the last entry that the store includes
     * @param index the last entry that the state includes
     * @param applicableIndex the last entry that it would include if the log were applied
     * @param lastLogIndex 0 if the log cannot be read
     */
    record Coverage(Optional<StoreKind> store, long storedIndex, long index, long applicableIndex, long lastLogIndex) {}

    /** @param type the name of its command, or {@code configuration}, {@code noOp} or {@code undecodable} */
    record Entry(long index, long term, String type, Map<String, Object> fields) {}

    /** @param key such as {@code kv/namespace/key} */
    record Row(String key, Map<String, Object> fields) {}

    record Backup(long bytes, long rows, UUID historyId, String digest) {}
}
