package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.Utils;
import java.lang.reflect.Field;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;

/** Reaches the private fields of JRaft that its interfaces do not show. */
final class JRaftFields {
    private JRaftFields() {}

    /** The node shows neither the term of its last entry nor both halves of a joint configuration. */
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
     * In a group of one voter, JRaft starts every node with its whole log counted as committed, and tells the state
     * machine only of later commits. After this, the leader's next heartbeat is such a commit.
     */
    static void forgetCommitIndex(NodeImpl node) {
        Object ballots = read(node, "ballotBox");
        Lock lock = ((StampedLock) read(ballots, "stampedLock")).asWriteLock();
        lock.lock();
        try {
            field(ballots, "lastCommittedIndex").setLong(ballots, 0);
        } catch (ReflectiveOperationException changed) {
            throw missing("lastCommittedIndex", changed);
        } finally {
            lock.unlock();
        }
    }

    private static Object read(Object owner, String name) {
        try {
            return field(owner, name).get(owner);
        } catch (ReflectiveOperationException changed) {
            throw missing(name, changed);
        }
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static IllegalStateException missing(String name, Exception cause) {
        return new IllegalStateException("this version of JRaft has no field " + name, cause);
    }
}
