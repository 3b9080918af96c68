package io.github.raftns.client.call;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits hedged reads to one for every ten reads, with a burst of up to 100 after a quiet time. Hedging thus adds at
 * most a tenth to the load of a cluster that is slow because it is loaded. Any thread.
 */
final class HedgeBudget {
    static final int BURST = 100;
    /** Reads that earn one hedge. */
    static final int READS_A_HEDGE = 10;

    private static final int FULL = BURST * READS_A_HEDGE;

    /** The remaining budget. Each read adds one, and each hedge takes {@link #READS_A_HEDGE}. */
    private final AtomicInteger saved = new AtomicInteger(FULL);

    void read() {
        if (saved.get() < FULL) {
            saved.updateAndGet(reads -> Math.min(FULL, reads + 1));
        }
    }

    boolean take() {
        int before = saved.getAndUpdate(reads -> reads >= READS_A_HEDGE ? reads - READS_A_HEDGE : reads);
        return before >= READS_A_HEDGE;
    }
}
