package io.github.raftns.namesrv.replication;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Limits the proposals that are not yet applied. Only so many bytes are given to JRaft at once, because a master's
 * election waits behind them, and every ReadIndex waits until all committed entries are applied. Further proposals wait
 * here. Thread-safe; never blocks.
 *
 * <p>They are released strictly in arrival order. A removal, fence or deletion that overtook a registration would have
 * it refused for its base, and the retry would then undo that command.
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
     * @param proposalsMax that wait or are released
     * @param bytesMax of the released commands; one larger command goes alone
     */
    ProposalWindow(int proposalsMax, int bytesMax) {
        this.proposalsMax = proposalsMax;
        this.bytesMax = bytesMax;
    }

    /**
     * @param commandBytes may be more than its length, if it takes long to apply
     * @param propose proposes it: run by whoever enters or leaves; {@link #leave} must follow with the same bytes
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

    /** Proposes at once, whatever waits. That is only for a small command whose row no waiting one touches. */
    void enterFirst(int commandBytes, Runnable propose) {
        synchronized (this) {
            proposals++;
            bytes += commandBytes;
        }
        propose.run();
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

    /** Returns the bytes of the proposals that JRaft holds. */
    synchronized long releasedBytes() {
        return bytes;
    }

    /** While one call runs a proposal, others return at once. That keeps the order, and the stack shallow. */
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
