package io.github.raftns.namesrv.replication;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Limits the proposals that are not yet applied. Only so many bytes are given to JRaft at once, because a master's
 * election waits behind them, and every ReadIndex waits until all committed entries are applied. Further proposals wait
 * here. Thread-safe; never blocks.
 *
 * <p>They are released strictly in arrival order. If a removal, fence or deletion overtook a registration, the
 * registration's delta would be refused with {@code BASE_MOVED}, and its retry would then undo that command.
 *
 * <p>Without this limit, a leader might complete no ReadIndex for {@code raft.maxStaleness}, and take itself for
 * isolated.
 */
final class ProposalWindow {
    private final int proposalsMax;
    private final int bytesMax;
    private final Queue<Waiting> waiting = new ArrayDeque<>(); // guarded by this
    private int proposals; // waiting or released; guarded by this
    private long bytes; // of the released ones; guarded by this
    private boolean releasing; // guarded by this

    private record Waiting(int bytes, Runnable propose) {}

    /**
     * @param proposalsMax the most proposals that may be waiting or released
     * @param bytesMax the most bytes of released commands; a larger command is released alone
     */
    ProposalWindow(int proposalsMax, int bytesMax) {
        this.proposalsMax = proposalsMax;
        this.bytesMax = bytesMax;
    }

    /**
     * @param commandBytes may exceed the command's length if it takes long to apply
     * @param propose runs in this or a later call on the window; {@link #leave} must follow with the same bytes
     * @return false if the window is full; nothing is run then
     */
    boolean enter(int commandBytes, Runnable propose) {
        synchronized (this) {
            if (proposals >= proposalsMax) {
                return false;
            }
            proposals++;
            waiting.add(new Waiting(commandBytes, propose));
        }
        release();
        return true;
    }

    /** Proposes at once, bypassing the queue. Use it only for a small command whose row no waiting command changes. */
    void enterFirst(int commandBytes, Runnable propose) {
        synchronized (this) {
            proposals++;
            bytes += commandBytes;
        }
        propose.run();
    }

    /** Frees the capacity of a command that has been applied or has failed. */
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

    /** Returns the bytes of the proposals that JRaft holds. */
    synchronized long releasedBytes() {
        return bytes;
    }

    /** Runs waiting proposals. Concurrent and nested calls return at once, to keep the order and a shallow stack. */
    private void release() {
        for (Waiting next = beginRelease(); next != null; next = beginRelease()) {
            try {
                next.propose().run();
            } finally {
                endRelease();
            }
        }
    }

    /** Returns null if nothing may be released now. */
    private synchronized Waiting beginRelease() {
        Waiting next = waiting.peek();
        if (releasing || next == null || (bytes > 0 && bytes + next.bytes() > bytesMax)) {
            return null;
        }
        releasing = true;
        bytes += next.bytes();
        return waiting.remove();
    }

    private synchronized void endRelease() {
        releasing = false;
    }
}
