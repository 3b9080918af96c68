package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.replication.peer.AppendListener;

/** Passes what JRaft's RPC client sees of replication to the parts that need it. */
record AppendEvents(CommitNotifier commits, AppendTimes times) implements AppendListener {
    @Override
    public void started(ReplicatorGroup group) {
        commits.started(group);
    }

    @Override
    public Runnable appendSent(Endpoint peer) {
        return times.beginAt(peer);
    }

    @Override
    public void appendAnswered() {
        commits.appendAnswered();
    }
}
