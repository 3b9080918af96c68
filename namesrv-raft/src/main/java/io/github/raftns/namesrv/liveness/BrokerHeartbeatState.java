package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.probe.ProbeResult;

/**
 * What one leader has seen of one registration in its term. Times are nanoseconds since the office's origin, so that
 * they compare as numbers. Owner of the leases only.
 */
final class BrokerHeartbeatState {
    private BrokerDirectory.Registered registered;
    private long contactNanos;
    private boolean contacted;
    private long answerNanos;
    private int unansweredProbes;
    private long firstUnansweredNanos;
    private long probedNanos;
    private boolean probeInFlight;
    private boolean refusing;
    private long refusingNanos;
    private boolean disconnected;
    private boolean disconnectedRecently;
    private long disconnectKnownNanos; // since when this leader knows of the first one
    private long evictionStartedNanos = Long.MIN_VALUE;

    // what came before what: never postponed
    private long probeSentNanos;
    private long lastDisconnectNanos = Long.MIN_VALUE;
    private long aliveNanos = Long.MIN_VALUE;
    private int unansweredSinceDisconnect;

    /** Known from now on; nothing is held against it. */
    BrokerHeartbeatState(BrokerDirectory.Registered registered, long nowNanos) {
        this.registered = registered;
        this.contactNanos = nowNanos;
        this.answerNanos = nowNanos;
        this.probedNanos = nowNanos;
    }

    BrokerDirectory.Registered registered() {
        return registered;
    }

    /** The same registration as the state shows it now. */
    void update(BrokerDirectory.Registered now) {
        registered = now;
    }

    /**
     * It was heard, by any node.
     *
     * @param atNanos the latest time it can have been
     * @param earliestNanos the earliest: a sign from before its channels closed is none of a life after that
     */
    void onContact(long atNanos, long earliestNanos) {
        contacted = true;
        if (atNanos > contactNanos) {
            contactNanos = atNanos;
            if (atNanos >= firstUnansweredNanos) {
                endSilence(); // ages are told roughly: an older sign may look a little younger each time it is told
            }
        }
        aliveAfter(earliestNanos);
    }

    /** It lived at some time after that one, which speaks for it only if no channel has closed since. */
    private void aliveAfter(long afterNanos) {
        aliveNanos = Math.max(aliveNanos, afterNanos);
        if (afterNanos > lastDisconnectNanos) {
            disconnected = false;
            disconnectedRecently = false;
        }
    }

    void onProbeSent(long atNanos) {
        probeInFlight = true;
        probedNanos = atNanos;
        probeSentNanos = atNanos;
    }

    /** A case is brought against it. */
    void onEvictionStarted(long atNanos) {
        evictionStartedNanos = atNanos;
    }

    /** When the last one was; the least there is before the first. */
    long evictionStartedNanos() {
        return evictionStartedNanos;
    }

    /** The question could not be put, or its answer not be heard. */
    void onProbeInconclusive() {
        probeInFlight = false;
    }

    /** A question has come to its end. */
    void onProbeResult(ProbeResult result, long atNanos) {
        probeInFlight = false;
        if (result == ProbeResult.ANSWERED) {
            onAnswer(probeSentNanos, atNanos);
            return;
        }
        unansweredSinceDisconnect++;
        // one put before the last sign of life is no part of the silence after it: did it count, then that sign, told
        // again a little younger, would end the silence once more
        if (probedNanos > contactNanos) {
            if (unansweredProbes == 0) {
                firstUnansweredNanos = probedNanos;
            }
            unansweredProbes++;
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
    void onAnswer(long toNanos, long atNanos) {
        answerNanos = Math.max(answerNanos, atNanos);
        aliveAfter(toNanos);
        contacted = true;
        endSilence();
    }

    /**
     * Its peers closed the last channel on some node. Says nothing when it is known to have lived since.
     *
     * @param atNanos the latest time it can have been
     * @param lately whether that is so new that the grace alone may decide
     */
    void onDisconnect(long atNanos, long nowNanos, boolean lately) {
        if (aliveNanos > atNanos) {
            return;
        }
        lastDisconnectNanos = Math.max(lastDisconnectNanos, atNanos);
        disconnectedRecently |= lately;
        if (!disconnected) {
            disconnected = true;
            disconnectKnownNanos = nowNanos;
            unansweredSinceDisconnect = 0;
        }
    }

    /**
     * A member says that it has a channel there.
     *
     * @param toNanos when the member was asked
     */
    void onChannelReported(long toNanos) {
        aliveAfter(toNanos);
    }

    /** This node did not run for so long: what it did not see proves nothing. */
    void postpone(long nanos, long nowNanos) {
        contactNanos = Math.min(contactNanos + nanos, nowNanos); // one of a moment ago is as new as it can be
        answerNanos += nanos;
        probedNanos += nanos;
        firstUnansweredNanos += nanos;
        refusingNanos += nanos;
        disconnectKnownNanos += nanos;
        unansweredProbes = 0;
        unansweredSinceDisconnect = 0;
    }

    /** Whether a sign of life or an answer came in this term. */
    boolean contacted() {
        return contacted;
    }

    /** Whether anything speaks against it, its lease aside. Of nearly all, nearly always, nothing does. */
    boolean isFailing() {
        return disconnected || refusing || unansweredProbes > 0;
    }

    boolean probeInFlight() {
        return probeInFlight;
    }

    boolean disconnected() {
        return disconnected;
    }

    /** Whether one end of it is that new; else another leader may have found that it lives. */
    boolean disconnectedRecently() {
        return disconnectedRecently;
    }

    boolean refusing() {
        return refusing;
    }

    int unansweredProbes() {
        return unansweredProbes;
    }

    int unansweredSinceDisconnect() {
        return unansweredSinceDisconnect;
    }

    long sinceProbed(long nowNanos) {
        return nowNanos - probedNanos;
    }

    long sinceDisconnected(long nowNanos) {
        return nowNanos - disconnectKnownNanos;
    }

    long sinceRefusing(long nowNanos) {
        return refusing ? nowNanos - refusingNanos : 0;
    }

    /** Since the last sign or answer, or since it is known. */
    long silence(long nowNanos) {
        return nowNanos - Math.max(contactNanos, answerNanos);
    }

    private void endSilence() {
        unansweredProbes = 0;
        refusing = false;
    }
}
