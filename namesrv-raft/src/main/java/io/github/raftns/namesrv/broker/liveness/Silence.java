package io.github.raftns.namesrv.broker.liveness;

/**
 * Says when a broker last showed that it is alive.
 *
 * @param heartbeatNanos its last heartbeat, or when this leader began to track it
 * @param answerNanos its last answer to any probe, or when this leader began to track it
 * @param heardNanos its last heartbeat or answer on a channel, perhaps before this term. Unlike an answer at its
 *     address, these cannot come from another process
 * @param confirmed whether this leader has learned of any heartbeat or answer
 */
record Silence(long heartbeatNanos, long answerNanos, long heardNanos, boolean confirmed) {
    static Silence from(long nanos) {
        return new Silence(nanos, nanos, TrackedBrokers.NEVER, false);
    }

    long beganNanos() {
        return Math.max(heartbeatNanos, answerNanos);
    }

    Silence afterHeartbeat(long nanos) {
        return new Silence(Math.max(heartbeatNanos, nanos), answerNanos, Math.max(heardNanos, nanos), true);
    }

    Silence afterAnswer(long nanos, boolean onChannel) {
        return new Silence(heartbeatNanos, Math.max(answerNanos, nanos), onChannel ? nanos : heardNanos, true);
    }

    Silence postponed(long nanos, long nowNanos) {
        return new Silence(Math.min(heartbeatNanos + nanos, nowNanos), answerNanos + nanos, heardNanos, confirmed);
    }
}
