package io.github.raftns.namesrv.broker.liveness;

/**
 * Describes the last time that a broker closed its last channel to some member.
 *
 * @param atNanos the latest time at which that can have happened. It orders events, so no pause postpones it
 * @param waitFromNanos the same, postponed by pauses
 * @param graceFromNanos when this leader learned of the first close since the broker's last sign of life
 * @param probeFailed whether a probe has failed since then
 */
record Close(long atNanos, long waitFromNanos, long graceFromNanos, boolean probeFailed) {
    static final Close NONE = new Close(Long.MIN_VALUE, 0, 0, false);

    Close repeatedAt(long nanos) {
        return nanos > atNanos ? new Close(nanos, nanos, graceFromNanos, probeFailed) : this;
    }

    Close withGraceFrom(long nanos) {
        return new Close(atNanos, waitFromNanos, nanos, false);
    }

    Close afterFailedProbe() {
        return new Close(atNanos, waitFromNanos, graceFromNanos, true);
    }

    Close postponed(long nanos) {
        return new Close(atNanos, waitFromNanos + nanos, graceFromNanos + nanos, false);
    }
}
