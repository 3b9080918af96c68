package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.github.raftns.namesrv.metrics.LatencyHistogram;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.disk.DurableStorages;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.function.BooleanSupplier;

/** Creates JRaft's storages, and measures their writes. */
final class WatchedStorages extends DurableStorages {
    private final WatchedSection logWrites;
    private final LatencyHistogram logAppends;
    private final AppendTimes appendTimes;
    private final ElectionTimers elections;
    private final MonotonicClock clock;

    WatchedStorages(
            WatchedSection logWrites,
            LatencyHistogram logAppends,
            AppendTimes appendTimes,
            ElectionTimers elections,
            MonotonicClock clock) {
        this.logWrites = logWrites;
        this.logAppends = logAppends;
        this.appendTimes = appendTimes;
        this.elections = elections;
        this.clock = clock;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        return new WatchedLog(super.createLogStorage(uri, options), logWrites, logAppends, appendTimes, clock);
    }

    @Override
    protected boolean saveTerm(BooleanSupplier save, boolean withVote) {
        return elections.saveAndRestart(save, withVote);
    }
}
