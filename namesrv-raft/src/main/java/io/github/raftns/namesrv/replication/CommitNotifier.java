package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.util.ThreadId;
import io.github.raftns.rpc.model.LogIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a Raft heartbeat to each follower and learner as soon as it can apply another entry. JRaft alone passes the
 * commit index on with the next entry or periodic heartbeat, up to a fifth of the election timeout later.
 *
 * <p>A heartbeat commits only entries that its receiver has acknowledged. So one is due when the leader has applied an
 * entry and the follower has acknowledged it, whichever happens last. A node that does not lead has no replicators, and
 * sends nothing. Thread-safe; callers never block.
 */
final class CommitNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(CommitNotifier.class);

    private final Supplier<LogIndex> applied;
    private final Executor worker;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile Supplier<List<ThreadId>> replicators = List::of;
    private final Map<ThreadId, Long> notified = new HashMap<>(); // the last index sent to each; guarded by this

    /** @param worker may block: a heartbeat waits for its replicator's lock, and may read the log */
    CommitNotifier(Supplier<LogIndex> applied, Executor worker) {
        this.applied = applied;
        this.worker = worker;
    }

    void started(ReplicatorGroup group) {
        replicators = group::listReplicators;
    }

    void appendAnswered() {
        schedule();
    }

    /** Call it after the applied index has advanced. */
    void batchApplied() {
        schedule();
    }

    private void schedule() {
        if (!replicators.get().isEmpty() && scheduled.compareAndSet(false, true)) {
            worker.execute(this::sendDueHeartbeats);
        }
    }

    private synchronized void sendDueHeartbeats() {
        scheduled.set(false);
        List<ThreadId> current = replicators.get();
        notified.keySet().retainAll(current);
        for (ThreadId replicator : current) {
            long index = Math.min(applied.get().value(), Replicator.getNextIndex(replicator) - 1);
            if (index > notified.getOrDefault(replicator, 0L)) {
                notified.put(replicator, index);
                Replicator.sendHeartbeat(replicator, new HeartbeatResult());
            }
        }
    }

    /** Takes a heartbeat's reply. If no closure were passed, JRaft would start another heartbeat timer each time. */
    private static final class HeartbeatResult extends RpcResponseClosureAdapter<AppendEntriesResponse> {
        @Override
        public void run(Status status) {
            if (!status.isOk()) {
                LOG.debug("a follower gets the commit index with its next periodic heartbeat: {}", status);
            }
        }
    }
}
