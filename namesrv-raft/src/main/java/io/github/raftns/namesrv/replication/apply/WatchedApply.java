package io.github.raftns.namesrv.replication.apply;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.github.raftns.namesrv.metrics.WatchedSection;

/**
 * Wraps JRaft's state machine callbacks so that the watchdog can detect a stuck one. Only the apply thread calls it.
 */
public final class WatchedApply implements StateMachine {
    private final StateMachine machine;
    private final WatchedSection section;

    public WatchedApply(StateMachine machine, WatchedSection section) {
        this.machine = machine;
        this.section = section;
    }

    @Override
    public void onApply(Iterator entries) {
        inside(() -> machine.onApply(entries));
    }

    @Override
    public void onShutdown() {
        inside(machine::onShutdown);
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        inside(() -> machine.onSnapshotSave(writer, done));
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        return machine.onSnapshotLoad(reader); // not watched: its duration grows with the state
    }

    @Override
    public void onLeaderStart(long term) {
        inside(() -> machine.onLeaderStart(term));
    }

    @Override
    public void onLeaderStop(Status status) {
        inside(() -> machine.onLeaderStop(status));
    }

    @Override
    public void onError(RaftException fault) {
        inside(() -> machine.onError(fault));
    }

    @Override
    public void onConfigurationCommitted(Configuration configuration) {
        inside(() -> machine.onConfigurationCommitted(configuration));
    }

    @Override
    public void onStopFollowing(LeaderChangeContext change) {
        inside(() -> machine.onStopFollowing(change));
    }

    @Override
    public void onStartFollowing(LeaderChangeContext change) {
        inside(() -> machine.onStartFollowing(change));
    }

    private void inside(Runnable work) {
        section.enter();
        try {
            work.run();
        } finally {
            section.leave();
        }
    }
}
