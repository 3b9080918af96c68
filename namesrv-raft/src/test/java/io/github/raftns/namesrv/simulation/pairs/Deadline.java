package io.github.raftns.namesrv.simulation.pairs;

import java.util.function.LongConsumer;

/** Measures how long a wrong state lasts, and reports it when it ends if that was too long. */
final class Deadline {
    private final long limitMillis;
    private final LongConsumer missed;
    private long wrongSinceMillis = -1;
    private long longestMillis;

    Deadline(long limitMillis, LongConsumer missed) {
        this.limitMillis = limitMillis;
        this.missed = missed;
    }

    /** @param countFromMillis no earlier time counts */
    void observe(boolean wrong, long countFromMillis, long nowMillis) {
        if (!wrong) {
            end();
            return;
        }
        if (!isRunning()) {
            wrongSinceMillis = nowMillis;
        }
        longestMillis = Math.max(longestMillis, nowMillis - Math.max(wrongSinceMillis, countFromMillis));
    }

    boolean isRunning() {
        return wrongSinceMillis >= 0;
    }

    void end() {
        if (longestMillis >= limitMillis) {
            missed.accept(longestMillis);
        }
        wrongSinceMillis = -1;
        longestMillis = 0;
    }
}
