package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.github.raftns.store.rocksdb.RocksLibrary;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * Creates JRaft's storages for the log, the vote and the snapshots, in forms that let {@link DataDirectory#inspect}
 * detect lost or changed bytes. They create whatever files are missing, so that inspection must come first.
 */
public class DurableStorages extends DefaultJRaftServiceFactory {
    private volatile DurableLog log; // null until JRaft has asked for it
    private volatile DurableVote vote; // likewise

    public DurableStorages() {}

    /** Returns whether the directory lacks an entry or a vote that these storages have saved. Raft must have halted. */
    public boolean lacksWrites() {
        try {
            return (log != null && !log.matchesFile()) || (vote != null && !vote.matchesFile());
        } catch (Damage missingOrChanged) {
            return true;
        }
    }

    /** Runs a save of the term, with or without a vote, and returns whether it has succeeded. */
    protected boolean saveTerm(BooleanSupplier save, boolean withVote) {
        return save.getAsBoolean();
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        RocksLibrary.load();
        LogStorageOptions.register();
        log = new DurableLog(Path.of(uri), options);
        return log;
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        vote = new DurableVote(Path.of(uri)) {
            @Override
            public boolean setTermAndVotedFor(long term, PeerId peer) {
                return saveTerm(() -> super.setTermAndVotedFor(term, peer), !peer.isEmpty());
            }
        };
        return vote;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new DurableSnapshots(Path.of(options.getSnapshotUri()), options.getRaftOptions());
    }
}
