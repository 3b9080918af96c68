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

    /** Requests that were sent for them. */
    public long attempts() {
        return attempts.sum();
    }

    /** Reads put to another node before the first one had answered. */
    public long hedges() {
        return hedges.sum();
    }

    /** Of these, those that were answered first. */
    public long hedgesWon() {
        return hedgesWon.sum();
    }

    /** Calls that ended without an answer. */
    public long failures() {
        return failures.sum();
    }
}
