package io.github.raftns.agent.decision;

import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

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

    /** A broker that fails every send exceeds this moving average only in the third poll, so one burst is ignored. */
    private static final double FAILED_SHARE_MAX = 0.25;

    private static final int FAILING_AFTER_REFUSALS = 2;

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

    // These four describe the present poll.
    private int stored;
    private int failed;
    private long slowestStoredMillis;
    private long oldestWaitingMillis;

    private long withoutStoreMillis;
    private long waitMillis;
    private double failedShare;
    private int refusalsInARow;
    private double usualMillis; // 0 until a message has been stored, and then at least 1

    /** How long the latest message took, or 0 if it was stored in time. */
    private long lateMillis;

    /** When the first of the present run of late messages was stored. */
    private long firstLateNanos;

    void waiting(long millis) {
        oldestWaitingMillis = Math.max(oldestWaitingMillis, millis);
    }

    /**
     * Returns whether the message shows that the broker works. A late message shows that too if it only ends a single
     * stall, during which no send went elsewhere.
     *
     * @param othersMillis the usual send time of the brokers used in its place; empty unless this broker is avoided
     */
    boolean stored(long startNanos, long nowNanos, OptionalDouble othersMillis) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nowNanos - startNanos);
        boolean inTime = millis <= Math.max(limitMillis(), limitFor(othersMillis.orElse(0)));
        if (!inTime && lateMillis == 0) {
            firstLateNanos = nowNanos;
        }
        lateMillis = inTime ? 0 : millis;
        boolean endsOneStall = !inTime && startNanos - firstLateNanos < 0 && !othersMillis.isPresent();
        if (inTime || endsOneStall) {
            stored++;
            refusalsInARow = 0;
        }
        // If a broker stays slow and is not avoided, its slow sends become its usual time.
        if (inTime || (!endsOneStall && !othersMillis.isPresent())) {
            slowestStoredMillis = Math.max(slowestStoredMillis, Math.max(1, millis));
        }
        return inTime || endsOneStall;
    }

    void failed(boolean isRefusal) {
        failed++;
        if (isRefusal) {
            refusalsInARow++;
        }
    }

    void endPoll(long intervalMillis) {
        withoutStoreMillis = stored > 0 ? 0 : withoutStoreMillis + intervalMillis;
        waitMillis = Math.min(oldestWaitingMillis, withoutStoreMillis);
        if (slowestStoredMillis > 0) {
            usualMillis += (hasStored() ? WEIGHT_OF_TIME : 1) * (slowestStoredMillis - usualMillis);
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
        refusalsInARow = 0;
        oldestWaitingMillis = 0;
        waitMillis = 0;
    }

    /** Returns for how long a send has waited while the broker stored no other. */
    long waitMillis() {
        return waitMillis;
    }

    long limitMillis() {
        return hasStored() ? limitFor(usualMillis) : WAIT_MAX_MILLIS;
    }

    private boolean hasStored() {
        return usualMillis > 0;
    }

    private static long limitFor(double usual) {
        return Math.max(WAIT_MIN_MILLIS, Math.min(WAIT_MAX_MILLIS, (long) (FAR_WORSE * usual)));
    }

    double usualMillis() {
        return usualMillis;
    }

    boolean isSlow() {
        return waitMillis >= limitMillis();
    }

    boolean isFailing() {
        return refusalsInARow >= FAILING_AFTER_REFUSALS || failedShare > FAILED_SHARE_MAX;
    }

    Summary summary() {
        return new Summary(Math.max((double) Math.max(waitMillis, lateMillis), usualMillis), failedShare);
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
                        + (hasStored() ? ", where " + Math.round(usualMillis) + " ms are usual" : "");
    }
}
