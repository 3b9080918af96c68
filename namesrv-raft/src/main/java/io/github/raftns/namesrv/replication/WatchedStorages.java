package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.disk.DurableStorages;

/** Creates JRaft's storages, but wraps the log in a {@link WatchedLog}. */
final class WatchedStorages extends DurableStorages {
    private final WatchedSection logWrites;

    WatchedStorages(WatchedSection logWrites) {
        this.logWrites = logWrites;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        return new WatchedLog(super.createLogStorage(uri, options), logWrites);
    }
}
