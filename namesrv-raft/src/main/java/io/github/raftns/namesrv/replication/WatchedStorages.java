package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.github.raftns.namesrv.metrics.LatencyHistogram;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.disk.DurableStorages;
import io.github.raftns.rpc.time.MonotonicClock;

/** Creates JRaft's storages, but wraps the log in a {@link WatchedLog}. */
final class WatchedStorages extends DurableStorages {
    private final WatchedSection logWrites;
    private final LatencyHistogram logAppends;
    private final MonotonicClock clock;

    WatchedStorages(WatchedSection logWrites, LatencyHistogram logAppends, MonotonicClock clock) {
        this.logWrites = logWrites;
        this.logAppends = logAppends;
        this.clock = clock;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        return new WatchedLog(super.createLogStorage(uri, options), logWrites, logAppends, clock);
    }
}
