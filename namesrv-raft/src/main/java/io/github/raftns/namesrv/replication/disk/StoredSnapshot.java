package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.checkpoint.CheckpointVerifier;
import io.github.raftns.store.checkpoint.Manifest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Describes the newest snapshot of a data directory, after all of its files were verified.
 *
 * @param position the last entry that it includes; the manifest names the last command, which may be earlier
 */
record StoredSnapshot(Path checkpoint, LogPosition position, Manifest manifest, int voters) {
    private static final Pattern NAME = Pattern.compile(Snapshot.JRAFT_SNAPSHOT_PREFIX + "[0-9]{1,18}");

    static Optional<StoredSnapshot> verifyNewest(Path snapshots, boolean needsChecksum) throws Damage {
        Optional<Path> newest = newest(snapshots);
        return newest.isEmpty() ? Optional.empty() : Optional.of(verify(newest.get(), needsChecksum));
    }

    /** Ignores what JRaft deletes at its start: older snapshots and an unfinished one. */
    static Optional<Path> newest(Path snapshots) {
        if (!Files.isDirectory(snapshots)) {
            return Optional.empty(); // the log then shows whether one is missing
        }
        return Disk.list(snapshots).stream()
                .filter(path -> NAME.matcher(path.getFileName().toString()).matches())
                .max(Comparator.comparingLong(StoredSnapshot::indexOf));
    }

    private static StoredSnapshot verify(Path snapshot, boolean needsChecksum) throws Damage {
        Path metaFile = snapshot.resolve(DurableSnapshots.META);
        Path checksumFile = snapshot.resolve(DurableSnapshots.META_CHECKSUM);
        if (needsChecksum || Files.exists(checksumFile)) {
            String checksum = new String(Damage.read(checksumFile), StandardCharsets.ISO_8859_1);
            if (!checksum.equals(ChecksummedFile.checksum(Damage.read(metaFile)))) {
                throw new Damage(metaFile, "does not match " + checksumFile);
            }
        }
        var meta = JRaftFile.read(metaFile, "jraft.LocalSnapshotPbMeta", LocalSnapshotPbMeta.parser())
                .getMeta();
        LogPosition position = new LogPosition(meta.getLastIncludedTerm(), meta.getLastIncludedIndex());
        Path checkpoint = snapshot.resolve(DurableSnapshots.CHECKPOINT);
        Manifest manifest;
        try {
            manifest = CheckpointVerifier.verify(checkpoint).manifest();
        } catch (StoreFault fault) {
            throw Damage.from(fault);
        }
        if (position.index() != indexOf(snapshot)
                || position.index() < manifest.index()
                || position.term() < manifest.term()) {
            throw new Damage(
                    metaFile,
                    "names entry " + position.index() + " of term " + position.term()
                            + ", which does not fit its snapshot");
        }
        return new StoredSnapshot(checkpoint, position, manifest, meta.getPeersCount());
    }

    private static long indexOf(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring(Snapshot.JRAFT_SNAPSHOT_PREFIX.length()));
    }
}
