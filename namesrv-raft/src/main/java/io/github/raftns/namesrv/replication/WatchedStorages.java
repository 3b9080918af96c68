package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.github.raftns.namesrv.metrics.WatchedSection;

/** JRaft's own storages, with a log whose writes are marked. */
final class WatchedStorages extends DefaultJRaftServiceFactory {
    private final WatchedSection logWrites;

    WatchedStorages(WatchedSection logWrites) {
        this.logWrites = logWrites;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        return new WatchedLog(super.createLogStorage(uri, options), logWrites);
    }
}
