package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.checkpoint.CheckpointVerifier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Extends JRaft's snapshot storage so that every snapshot, taken or received, gets a checksum of JRaft's meta file. That
 * file holds the snapshot's index, term and voters, and the checkpoint's manifest does not cover it.
 */
final class DurableSnapshots extends LocalSnapshotStorage {
    /** The directory of the checkpoint within a snapshot. */
    static final String CHECKPOINT = "state";

    static final String META = Snapshot.JRAFT_SNAPSHOT_META_FILE;
    static final String META_CHECKSUM = "meta-checksum";

    private final Path directory;
    private final RaftOptions options;

    DurableSnapshots(Path directory, RaftOptions options) {
        super(directory.toString(), null, options);
        this.directory = directory;
        this.options = options;
    }

    /** Recreates a snapshot's missing empty files. It is valid without them, but JRaft could not send it. */
    @Override
    public boolean init(Void nothing) {
        StoredSnapshot.newest(directory)
                .ifPresent(snapshot -> CheckpointVerifier.missingEmptyFiles(snapshot.resolve(CHECKPOINT))
                        .forEach(file -> Disk.write(file, new byte[0])));
        return super.init(null);
    }

    @Override
    public SnapshotWriter create(boolean fromEmpty) {
        SnapshotWriter prepared = super.create(fromEmpty); // holds nothing open; closing it would publish it
        if (prepared == null) {
            return null;
        }
        SnapshotWriter writer = new ChecksumWriter(prepared.getPath(), this, options);
        return writer.init(null) ? writer : null;
    }

    private static final class ChecksumWriter extends LocalSnapshotWriter {
        ChecksumWriter(String path, LocalSnapshotStorage storage, RaftOptions options) {
            super(path, storage, options);
        }

        /** JRaft calls this last before it renames the temporary directory. */
        @Override
        public boolean sync() throws IOException {
            if (!super.sync()) {
                return false;
            }
            Path snapshot = Path.of(getPath());
            String checksum = ChecksummedFile.checksum(Files.readAllBytes(snapshot.resolve(META)));
            try {
                if (Files.isDirectory(snapshot.resolve(CHECKPOINT))) {
                    Disk.sync(snapshot.resolve(CHECKPOINT)); // JRaft syncs received files, but not their names
                }
                Disk.replace(snapshot.resolve(META_CHECKSUM), checksum.getBytes(StandardCharsets.US_ASCII));
                return true;
            } catch (StoreFault failed) {
                throw new IOException(failed.getMessage(), failed);
            }
        }
    }
}
