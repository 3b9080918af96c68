package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.probe.ProbeResult;

/**
 * What one leader has seen of one registration in its term. Times are nanoseconds since the office's origin, so that
 * they compare as numbers. Owner of the leases only.
 */
final class BrokerHeartbeatState {
    private BrokerDirectory.Registered registered;
    private long signNanos;
    private boolean heard;
    private long answerNanos;
    private int unanswered;
    private long firstUnansweredNanos;
    private long askedNanos;
    private boolean asking;
    private boolean refusing;
    private long refusingNanos;
    private boolean hungUp;
    private boolean hungUpLately;
    private long hungUpKnownNanos; // since when this leader knows of the first one
    private long judgedNanos = Long.MIN_VALUE;

    // what came before what: never postponed
    private long questionNanos;
    private long lastHungUpNanos = Long.MIN_VALUE;
    private long livedNanos = Long.MIN_VALUE;
    private int unansweredSinceHangUp;

    /** Known from now on; nothing is held against it. */
    BrokerHeartbeatState(BrokerDirectory.Registered registered, long nowNanos) {
        this.registered = registered;
        this.signNanos = nowNanos;
        this.answerNanos = nowNanos;
        this.askedNanos = nowNanos;
    }

    BrokerDirectory.Registered registered() {
        return registered;
    }

    /** The same registration as the state shows it now. */
    void shows(BrokerDirectory.Registered now) {
        registered = now;
    }

    /**
     * It was heard, by any node.
     *
     * @param atNanos the latest time it can have been
     * @param earliestNanos the earliest: a sign from before its channels closed is none of a life after that
     */
    void sign(long atNanos, long earliestNanos) {
        heard = true;
        if (atNanos > signNanos) {
            signNanos = atNanos;
            if (atNanos >= firstUnansweredNanos) {
                silenceEnds(); // ages are told roughly: an older sign may look a little younger each time it is told
            }
        }
        lives(earliestNanos);
    }

    /** It lived at some time after that one, which speaks for it only if no channel has closed since. */
    private void lives(long afterNanos) {
        livedNanos = Math.max(livedNanos, afterNanos);
        if (afterNanos > lastHungUpNanos) {
            hungUp = false;
            hungUpLately = false;
        }
    }

    void asked(long atNanos) {
        asking = true;
        askedNanos = atNanos;
        questionNanos = atNanos;
    }

    /** A case is brought against it. */
    void judged(long atNanos) {
        judgedNanos = atNanos;
    }

    /** When the last one was; the least there is before the first. */
    long judgedNanos() {
        return judgedNanos;
    }

    /** The question could not be put, or its answer not be heard. */
    void notAsked() {
        asking = false;
    }

    /** A question has come to its end. */
    void result(ProbeResult result, long atNanos) {
        asking = false;
        if (result == ProbeResult.ANSWERED) {
            answered(questionNanos, atNanos);
            return;
        }
        unansweredSinceHangUp++;
        // one put before the last sign of life is no part of the silence after it: did it count, then that sign, told
        // again a little younger, would end the silence once more
        if (askedNanos > signNanos) {
            if (unanswered == 0) {
                firstUnansweredNanos = askedNanos;
            }
            unanswered++;
            if (result != ProbeResult.REFUSED) {
                refusing = false;
            } else if (!refusing) {
                refusing = true;
                refusingNanos = atNanos;
            }
        }
    }

    /**
     * It answered, to whoever asked: alive, but that renews no lease. A broker may answer and die, and its channels be
     * seen to close before its answer is.
     *
     * @param toNanos when the question was put
     */
    void answered(long toNanos, long atNanos) {
        answerNanos = Math.max(answerNanos, atNanos);
        lives(toNanos);
        heard = true;
        silenceEnds();
    }

    /**
     * Its peers closed the last channel on some node. Says nothing when it is known to have lived since.
     *
     * @param atNanos the latest time it can have been
     * @param lately whether that is so new that the grace alone may decide
     */
    void hangsUp(long atNanos, long nowNanos, boolean lately) {
        if (livedNanos > atNanos) {
            return;
        }
        lastHungUpNanos = Math.max(lastHungUpNanos, atNanos);
        hungUpLately |= lately;
        if (!hungUp) {
            hungUp = true;
            hungUpKnownNanos = nowNanos;
            unansweredSinceHangUp = 0;
        }
    }

    /**
     * A member says that it has a channel there.
     *
     * @param toNanos when the member was asked
     */
    void sawChannel(long toNanos) {
        lives(toNanos);
    }

    /** This node did not run for so long: what it did not see proves nothing. */
    void postpone(long nanos, long nowNanos) {
        signNanos = Math.min(signNanos + nanos, nowNanos); // one of a moment ago is as new as it can be
        answerNanos += nanos;
        askedNanos += nanos;
        firstUnansweredNanos += nanos;
        refusingNanos += nanos;
        hungUpKnownNanos += nanos;
        unanswered = 0;
        unansweredSinceHangUp = 0;
    }

    /** Whether a sign of life or an answer came in this term. */
    boolean heard() {
        return heard;
    }

    /** Whether anything speaks against it, its lease aside. Of nearly all, nearly always, nothing does. */
    boolean suspect() {
        return hungUp || refusing || unanswered > 0;
    }

    boolean asking() {
        return asking;
    }

    boolean hungUp() {
        return hungUp;
    }

    /** Whether one end of it is that new; else another leader may have found that it lives. */
    boolean hungUpLately() {
        return hungUpLately;
    }

    boolean refusing() {
        return refusing;
    }

    int unanswered() {
        return unanswered;
    }

    int unansweredSinceHangUp() {
        return unansweredSinceHangUp;
    }

    long sinceAsked(long nowNanos) {
        return nowNanos - askedNanos;
    }

    long sinceHungUp(long nowNanos) {
        return nowNanos - hungUpKnownNanos;
    }

    long sinceRefusing(long nowNanos) {
        return refusing ? nowNanos - refusingNanos : 0;
    }

    /** Since the last sign or answer, or since it is known. */
    long silence(long nowNanos) {
        return nowNanos - Math.max(signNanos, answerNanos);
    }

    private void silenceEnds() {
        unanswered = 0;
        refusing = false;
    }
}
