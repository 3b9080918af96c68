package io.github.raftns.namesrv.replication;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Limits the proposals that are not yet applied. Only so many bytes are given to JRaft at once, because a master's
 * election waits behind them, and every ReadIndex waits until all committed entries are applied. Further proposals wait
 * here. Thread-safe; never blocks.
 *
 * <p>Proposals that wait together are released together, as a <em>batch</em> that shares its Raft round. JRaft holds at
 * most two batches of half the window each, so that the links stay busy and a second write does not wait for the first.
 * While an urgent proposal waits, all are released as soon as they fit.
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
    private int urgentWaiting; // guarded by this
    private long openBatchBytes; // 0 unless a batch is being released; guarded by this
    private int lastBatch; // how many proposals it has; guarded by this

    private record Waiting(int bytes, boolean isUrgent, Runnable propose) {}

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
     * @param isUrgent whether it waits for no batch, and takes the waiting proposals along
     * @param propose runs in this or a later call on the window; {@link #leave} must follow with the same bytes
     * @return false if the window is full; nothing is run then
     */
    boolean enter(int commandBytes, boolean isUrgent, Runnable propose) {
        synchronized (this) {
            if (proposals >= proposalsMax) {
                return false;
            }
            proposals++;
            urgentWaiting += isUrgent ? 1 : 0;
            waiting.add(new Waiting(commandBytes, isUrgent, propose));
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
        if (releasing) {
            return null;
        }
        Waiting next = waiting.peek();
        if (next == null || (bytes > 0 && bytes + next.bytes() > bytesMax) || !joinsOrBeginsBatch(next)) {
            openBatchBytes = 0;
            return null;
        }
        releasing = true;
        bytes += next.bytes();
        urgentWaiting -= next.isUrgent() ? 1 : 0;
        return waiting.remove();
    }

    private boolean joinsOrBeginsBatch(Waiting next) {
        boolean joins = openBatchBytes > 0 && (urgentWaiting > 0 || openBatchBytes + next.bytes() <= bytesMax / 2);
        boolean holdsTwoBatches = proposals - waiting.size() > lastBatch;
        if (!joins && holdsTwoBatches && urgentWaiting == 0) {
            return false;
        }
        openBatchBytes = (joins ? openBatchBytes : 0) + next.bytes();
        lastBatch = (joins ? lastBatch : 0) + 1;
        return true;
    }

    private synchronized void endRelease() {
        releasing = false;
    }
}
