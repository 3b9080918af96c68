package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.rpc.RpcUtils;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import com.alipay.sofa.jraft.util.Utils;
import com.alipay.sofa.jraft.util.timer.Timer;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.Stream;

/** Reaches the private fields of JRaft that its interfaces do not show. */
final class JRaftFields {
    private JRaftFields() {}

    /** Returns the log manager, as the node exposes neither its last entry's term nor a whole joint configuration. */
    static LogManager log(NodeImpl node) {
        return (LogManager) read(node, "logManager");
    }

    /** Returns the last entry that was synced. Asking the log manager would wait for a disk that hangs. */
    static LogId synced(LogManager log) {
        return ((LogId) read(log, "diskId")).copy();
    }

    static long millisSinceLeaderCalled(NodeImpl node) {
        return Utils.monotonicMs() - (Long) read(node, "lastLeaderTimestamp");
    }

    /**
     * Restarts a candidate's wait for votes and a follower's wait for a leader, each with the election timeout plus
     * {@code extraTimeout}. The next request from a leader cancels the extra timeout. The caller holds the node's lock.
     */
    static void restartElectionTimers(NodeImpl node, Duration extraTimeout) {
        int millis = Math.toIntExact(extraTimeout.toMillis());
        ((RepeatedTimer) read(node, "voteTimer")).reset(node.getOptions().getElectionTimeoutMs() + millis);
        write(node, "lastLeaderTimestamp", Utils.monotonicMs() + millis);
    }

    /**
     * Resets the commit index to 0, so that the leader's next heartbeat makes this node apply its log. In a group of
     * one voter, JRaft starts even a learner with its whole log counted as committed, and applies only later commits.
     */
    static void forgetCommitIndex(NodeImpl node) {
        Object ballots = read(node, "ballotBox");
        Lock lock = ((StampedLock) read(ballots, "stampedLock")).asWriteLock();
        lock.lock();
        try {
            write(ballots, "lastCommittedIndex", 0);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the pools without a queue that all nodes of the process share. */
    static List<ThreadPoolExecutor> closurePools() {
        return List.of(poolIn("GlobalThreadPoolHolder"), poolIn("InternalClosureExecutorHolder"), (ThreadPoolExecutor)
                read(RpcUtils.class, null, "RPC_CLOSURE_EXECUTOR"));
    }

    private static ThreadPoolExecutor poolIn(String holder) {
        try {
            return (ThreadPoolExecutor)
                    read(Class.forName(ThreadPoolsFactory.class.getName() + "$" + holder), null, "INSTANCE");
        } catch (ClassNotFoundException changed) {
            throw missing(holder + ".INSTANCE", changed);
        }
    }

    /** Returns the pool that takes the replies of peers, except those to appends. */
    static ThreadPoolExecutor replyPool(NodeImpl node) {
        return (ThreadPoolExecutor) read(AbstractClientService.class, node.getRpcService(), "rpcExecutor");
    }

    static List<Timer> timers(NodeImpl node) {
        return Stream.of("electionTimer", "voteTimer", "stepDownTimer", "snapshotTimer")
                .map(name -> (Timer) read(RepeatedTimer.class, read(node, name), "timer"))
                .toList();
    }

    static Object read(Object owner, String name) {
        return read(owner.getClass(), owner, name);
    }

    /** @param owner null for a static field */
    private static Object read(Class<?> type, Object owner, String name) {
        try {
            return field(type, name).get(owner);
        } catch (ReflectiveOperationException changed) {
            throw missing(name, changed);
        }
    }

    private static void write(Object owner, String name, long value) {
        try {
            field(owner.getClass(), name).setLong(owner, value);
        } catch (ReflectiveOperationException changed) {
            throw missing(name, changed);
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static IllegalStateException missing(String name, Exception cause) {
        return new IllegalStateException("this version of JRaft has no field " + name, cause);
    }
}
