package io.github.raftns.agent;

import java.time.Duration;

/**
 * Sums up the sends to one broker, poll by poll, and says whether they wait too long or fail too often. Waits are
 * counted in polls and not by a clock, so a pause of the application makes no send look old. Used under the lock of its
 * {@link BrokerHealth}.
 */
final class SendStatistics {
    /** A send waits too long after {@link #FAR_WORSE} times the usual time, but within these bounds. */
    static final long WAIT_MIN_MILLIS = 200;

    private static final long WAIT_MAX_MILLIS = 1_000;
    private static final int FAR_WORSE = 3;

    /** With the weight below, a broker that fails every send exceeds this in the third poll, so one burst does not. */
    private static final double FAILED_SHARE_MAX = 0.25;

    // The weights of the latest poll in the moving averages. Polls in which no send ended do not count.
    private static final double WEIGHT_OF_FAILURES = 1 / 8.0;
    private static final double WEIGHT_OF_TIME = 1 / 4.0;

    /** Holds what another broker is compared with. */
    static final class Summary {
        private final double waitMillis;
        private final double failedShare;

        private Summary(double waitMillis, double failedShare) {
            this.waitMillis = waitMillis;
            this.failedShare = failedShare;
        }
    }

    // Of the present poll
    private int stored;
    private int failed;
    private long slowestStoredMillis;
    private long oldestWaitingMillis;

    private long withoutStoreMillis;
    private long waitMillis;
    private double failedShare;
    private boolean hasStored;
    private double usualMillis;

    void waiting(long millis) {
        oldestWaitingMillis = Math.max(oldestWaitingMillis, millis);
    }

    /** Returns whether the message was stored in time. A later one shows no health. */
    boolean stored(Duration took) {
        long millis = took.toMillis();
        if (millis > WAIT_MAX_MILLIS) {
            return false;
        }
        stored++;
        slowestStoredMillis = Math.max(slowestStoredMillis, millis);
        return true;
    }

    void failed() {
        failed++;
    }

    void endPoll(long intervalMillis) {
        withoutStoreMillis = stored > 0 ? 0 : withoutStoreMillis + intervalMillis;
        waitMillis = Math.min(oldestWaitingMillis, withoutStoreMillis);
        if (stored > 0) {
            usualMillis += (hasStored ? WEIGHT_OF_TIME : 1) * (slowestStoredMillis - usualMillis);
            hasStored = true;
        }
        if (stored + failed > 0) {
            failedShare += WEIGHT_OF_FAILURES * ((double) failed / (stored + failed) - failedShare);
        }
        stored = 0;
        failed = 0;
        slowestStoredMillis = 0;
        oldestWaitingMillis = 0;
    }

    void forgetFailures() {
        failed = 0;
        failedShare = 0;
        oldestWaitingMillis = 0;
        waitMillis = 0;
    }

    /** Returns for how long a send has waited while the broker stored no other. */
    long waitMillis() {
        return waitMillis;
    }

    long limitMillis() {
        return hasStored
                ? Math.max(WAIT_MIN_MILLIS, Math.min(WAIT_MAX_MILLIS, (long) (FAR_WORSE * usualMillis)))
                : WAIT_MAX_MILLIS;
    }

    boolean isSlow() {
        return waitMillis >= limitMillis();
    }

    boolean isFailing() {
        return failedShare > FAILED_SHARE_MAX;
    }

    Summary summary() {
        return new Summary(Math.max((double) waitMillis, usualMillis), failedShare);
    }

    boolean isFarWorseThan(Summary other, long longestWaitMillis) {
        return (isFailing() && failedShare >= FAR_WORSE * other.failedShare)
                || (longestWaitMillis >= WAIT_MIN_MILLIS && longestWaitMillis >= FAR_WORSE * other.waitMillis);
    }

    /** Says why the broker is sick, as a clause. */
    String describe(long longestWaitMillis) {
        return isFailing()
                ? "it refuses or fails sends"
                : "a send has waited " + longestWaitMillis + " ms"
                        + (hasStored ? ", where " + Math.max(1, Math.round(usualMillis)) + " ms are usual" : "");
    }
}
