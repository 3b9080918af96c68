package io.github.raftns.namesrv.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Limits the proposals that are not yet applied. Only so many bytes are given to JRaft at once, because Raft heartbeats
 * share a connection with the entries, and every ReadIndex waits until all committed entries are applied. Further
 * proposals wait here, and are released in arrival order as far as a single thread releases them. Thread-safe; never
 * blocks.
 */
final class ProposalWindow {
    private final int proposalsMax;
    private final int bytesMax;
    private final Queue<Waiting> waiting = new ArrayDeque<>(); // guarded by this
    private int proposals; // waiting or released; guarded by this
    private long bytes; // of the released ones; guarded by this

    private record Waiting(int bytes, Runnable propose) {}

    /**
     * @param proposalsMax that wait or are released
     * @param bytesMax of the released commands; one larger command goes alone
     */
    ProposalWindow(int proposalsMax, int bytesMax) {
        this.proposalsMax = proposalsMax;
        this.bytesMax = bytesMax;
    }

    /**
     * @param commandBytes may be more than its length, if it takes long to apply
     * @param propose proposes it: run now, or by whoever leaves; {@link #leave} must follow with the same bytes
     * @return false if the window is full; nothing is run then
     */
    boolean enter(int commandBytes, Runnable propose) {
        synchronized (this) {
            if (proposals == proposalsMax) {
                return false;
            }
            proposals++;
            waiting.add(new Waiting(commandBytes, propose));
        }
        release();
        return true;
    }

    /** The command was applied, or will not be. */
    void leave(int commandBytes) {
        synchronized (this) {
            proposals--;
            bytes -= commandBytes;
        }
        release();
    }

    /** Returns how many proposals have entered and not left. */
    synchronized int size() {
        return proposals;
    }

    private void release() {
        List<Runnable> released = new ArrayList<>(1);
        synchronized (this) {
            while (!waiting.isEmpty()
                    && (bytes == 0 || bytes + waiting.element().bytes() <= bytesMax)) {
                Waiting next = waiting.remove();
                bytes += next.bytes();
                released.add(next.propose());
            }
        }
        released.forEach(Runnable::run);
    }
}
