package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Node;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;

/**
 * Guards calls to JRaft's node, so that none is made before it has started or after it has shut down. JRaft would throw
 * arbitrary exceptions from its missing queues then. Thread-safe.
 */
final class LiveNode {
    private final Node node;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private boolean open; // guarded by the lock

    LiveNode(Node node) {
        this.node = node;
    }

    boolean isLeader() {
        return node.isLeader(false);
    }

    /** Returns false if the node is not open or is shutting down. JRaft may still have run the action's closure. */
    boolean call(Consumer<Node> action) {
        lock.readLock().lock();
        try {
            if (!open) {
                return false;
            }
            action.accept(node);
            return true;
        } catch (IllegalStateException shuttingDown) {
            return false;
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Allows calls, once the node has started. */
    void open() {
        set(true);
    }

    /** Waits for the calls in progress, and rejects all later ones. */
    void close() {
        set(false);
    }

    private void set(boolean value) {
        lock.writeLock().lock();
        try {
            open = value;
        } finally {
            lock.writeLock().unlock();
        }
    }
}
