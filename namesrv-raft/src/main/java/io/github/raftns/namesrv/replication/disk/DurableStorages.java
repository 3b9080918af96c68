package io.github.raftns.namesrv.replication.disk;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.github.raftns.store.rocksdb.RocksLibrary;
import java.nio.file.Path;

/**
 * Creates JRaft's storages for the log, the vote and the snapshots, in forms that let {@link DataDirectory#inspect}
 * detect lost or changed bytes. They create whatever files are missing, so that inspection must come first.
 */
public class DurableStorages extends DefaultJRaftServiceFactory {
    public DurableStorages() {}

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        RocksLibrary.load();
        LogStorageOptions.register();
        return new DurableLog(Path.of(uri), options);
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        return new DurableVote(Path.of(uri));
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new DurableSnapshots(Path.of(options.getSnapshotUri()), options.getRaftOptions());
    }
}
