package io.github.raftns.client.call;

import java.util.concurrent.atomic.LongAdder;

/** Counts calls, attempts, hedges and failures for the client's statistics. Any thread. */
public final class CallCounters {
    final LongAdder calls = new LongAdder();
    final LongAdder attempts = new LongAdder();
    final LongAdder hedges = new LongAdder();
    final LongAdder hedgesWon = new LongAdder();
    final LongAdder failures = new LongAdder();

    public long calls() {
        return calls.sum();
    }

    /** Returns how many requests were sent to nodes, including retries and hedges. */
    public long attempts() {
        return attempts.sum();
    }

    /** Returns how often a read was also sent to another node before the first had answered. */
    public long hedges() {
        return hedges.sum();
    }

    /** Returns how many hedges were answered before the earlier request. */
    public long hedgesWon() {
        return hedgesWon.sum();
    }

    /** Calls that ended without an answer. */
    public long failures() {
        return failures.sum();
    }
}
