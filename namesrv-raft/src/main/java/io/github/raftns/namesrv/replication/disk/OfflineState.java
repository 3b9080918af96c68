package io.github.raftns.namesrv.replication.disk;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.backup.BackupFile;
import io.github.raftns.namesrv.replication.backup.BackupHeader;
import io.github.raftns.namesrv.replication.backup.BackupUnreadable;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.offline.OfflineDirectory;
import io.github.raftns.rpc.offline.OfflineDirectory.Backup;
import io.github.raftns.rpc.offline.OfflineDirectory.Coverage;
import io.github.raftns.rpc.offline.OfflineDirectory.Row;
import io.github.raftns.rpc.offline.OfflineFailure;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lists the rows of a state for {@code ns inspect}, and writes them as a backup.
 *
 * @param position the last entry that the rows include
 * @param inDoubt whether the directory is marked as damaged and has no saved state, and no {@code --store} was named
 */
record OfflineState(
        Reads rows,
        LogPosition position,
        Coverage coverage,
        boolean verified,
        boolean inDoubt,
        Optional<DirectoryIdentity> identity,
        Consumer<String> problems)
        implements OfflineDirectory.State {
    /** Replaces the cluster id and history id if the identity file is lost. A restore needs neither. */
    private static final UUID UNKNOWN_ID = new UUID(0, 0);

    @Override
    public void forEachRow(String prefix, Predicate<Row> visitor) throws OfflineFailure {
        OfflineReader.reading(() -> {
            rows.scan(
                    new byte[0],
                    (key, value) -> StateRows.isAppliedKey(key)
                            || describe(key, value, prefix, problems).stream().allMatch(visitor));
            return null;
        });
    }

    /** Returns the rows in one stored value whose keys start with the prefix. */
    static List<Row> describe(byte[] key, byte[] value, String prefix, Consumer<String> problems) {
        return decode(key, value, prefix, problems).stream()
                .filter(row -> row.key().startsWith(prefix))
                .toList();
    }

    private static List<Row> decode(byte[] key, byte[] value, String prefix, Consumer<String> problems) {
        String name = "undecodable/" + HexFormat.of().formatHex(key);
        try {
            name = StateRows.keyText(key);
            // A prefix may go on beyond the key of a chunk, to name one of its topics.
            return name.startsWith(prefix) || prefix.startsWith(name) ? StoredFields.rows(name, value) : List.of();
        } catch (StateFault | InvalidProtocolBufferException | IllegalArgumentException undecodable) {
            problems.accept("row " + name + " cannot be decoded: " + undecodable.getMessage());
            return List.of(new Row(name, StoredFields.undecoded(value)));
        }
    }

    @Override
    public Backup writeBackup(Path file, Instant time) throws OfflineFailure, IOException {
        if (!verified) {
            throw new OfflineFailure("this state is damaged, so no backup was written;"
                    + " take another --store, or the directory of another node");
        }
        if (inDoubt) {
            throw new OfflineFailure(
                    "the node has marked this directory as damaged, so its rows may differ from the cluster's;"
                            + " take the directory of another node, or name a --store to save them all the same");
        }
        if (position.index() == 0) {
            throw new OfflineFailure("this state is empty, so no backup was written; "
                    + (coverage.applicableIndex() > 0 ? "add --apply-log" : "take the directory of another node"));
        }
        try {
            // The stored digest no longer holds once a replay has converted the topics of format 1.
            AppliedPoint point = new AppliedPoint(
                    new LogIndex(position.index()), new Term(position.term()), StateRows.recount(rows));
            BackupFile.overwrite(
                    file,
                    rows,
                    point,
                    identity.map(DirectoryIdentity::clusterId).orElse(UNKNOWN_ID),
                    identity.map(known -> known.history().id()).orElse(UNKNOWN_ID),
                    time);
            BackupHeader header = BackupFile.verify(file);
            return new Backup(
                    Files.size(file),
                    header.rows(),
                    header.historyId(),
                    header.digest().toString());
        } catch (BackupUnreadable | StoreFault failed) {
            throw new OfflineFailure("no backup was written: " + failed.getMessage(), failed);
        }
    }
}
