package io.github.raftns.namesrv.broker.liveness;

/**
 * Counts the leader's probes that have failed since a broker fell silent.
 *
 * <p>A new process listens before it registers. So once the address of a fenced broker has refused a connection, an
 * answer there no longer unfences it.
 *
 * @param refusing whether the last probe was refused; if so, all probes have been refused since {@code refusingNanos}
 */
record FailedProbes(int count, long firstSentNanos, boolean refusing, long refusingNanos, Listener listener) {
    static final FailedProbes NONE = new FailedProbes(0, 0, false, 0, Listener.SAME);

    /** Says which process listens at the broker's address. */
    enum Listener {
        SAME,
        /** The address has refused a connection, so the broker's process has ended. */
        ENDED,
        /** The address of the fenced broker has answered after such a refusal, so a new process listens there. */
        NEW
    }

    /** Returns whether at least two probes have failed. One failure shows nothing, as a probe may be lost. */
    boolean areRepeated() {
        return count >= 2;
    }

    FailedProbes plus(boolean refused, long sentNanos, long nowNanos) {
        return new FailedProbes(
                count + 1,
                count == 0 ? sentNanos : firstSentNanos,
                refused,
                refusing ? refusingNanos : nowNanos,
                refused && listener == Listener.SAME ? Listener.ENDED : listener);
    }

    FailedProbes afterAnswerAtFencedAddress() {
        return listener == Listener.SAME ? this : new FailedProbes(count, firstSentNanos, false, 0, Listener.NEW);
    }

    /** A paused node may have missed answers, so the count starts again. */
    FailedProbes postponed(long nanos) {
        return new FailedProbes(0, firstSentNanos + nanos, refusing, refusingNanos + nanos, listener);
    }
}
