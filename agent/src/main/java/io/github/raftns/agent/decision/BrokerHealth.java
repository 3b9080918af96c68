package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.SendOutcome;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.function.LongSupplier;

/**
 * Decides from the sends of this process whether one broker is sick, and when it has recovered. {@link QueueChoice}
 * avoids a sick broker if a topic has a better one. See docs/design/agent.md. Thread-safe.
 *
 * <p>A broker counts as avoided from the first send that goes elsewhere. So a short stall that blocks all sending
 * threads causes no avoidance, unless a send that began after it is late too. Late sends raise the usual send time only
 * while the broker is not avoided. A trial (a send that tests an avoided broker) also counts as in time if it takes at
 * most three times the other brokers' usual time, and at most 1 s.
 */
final class BrokerHealth {
    /** Lists the states from the best to the worst. */
    enum State {
        HEALTHY,
        /** Sends to the broker wait too long or fail. */
        SICK,
        /** The broker does not even answer probes. */
        SILENT
    }

    /** Is told when the avoidance of a broker begins and ends, on any thread and under the broker's lock. */
    interface Listener {
        void avoided(BrokerHealth broker, String reason);

        void usedAgain(BrokerHealth broker, String reason);
    }

    /** A probe that is answered only after this long, or after the limit for a send, shows a hang. */
    private static final long PROBE_WAIT_MIN_MILLIS = 500;

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    /**
     * A sick broker recovers after this long without a waiting, late or failed send. Avoiding a broker, and dialling a
     * silent one, end after this long without sends. It is twice the longest pause between trials.
     */
    private static final Duration FORGET_AFTER = Duration.ofSeconds(20);

    final String address;
    private final LongSupplier nanoClock;
    private final Listener listener;
    private final SendStatistics sends = new SendStatistics();
    private final TrialSchedule trials;
    private final Deadline nextProbe;
    private final Deadline endOfSickness;
    private final Deadline endOfAvoidance;
    private final Deadline endOfDemand;

    private volatile String name = "";
    private volatile State state = State.HEALTHY;
    private volatile boolean isAvoided;
    private volatile boolean isUsed;
    private volatile double usualMillis;
    private double othersMillis; // the usual send time of the brokers that last got sends in its place
    private long healthySinceNanos;
    private long longestWaitMillis; // since it became sick
    private boolean isBeingProbed;
    private long probeWaitMillis;
    private boolean isInNewRoute; // since the last probe began
    private boolean hasBeenProbed; // since it last stored a message

    BrokerHealth(String address, LongSupplier nanoClock, Listener listener) {
        this.address = address;
        this.nanoClock = nanoClock;
        this.listener = listener;
        this.trials = new TrialSchedule(nanoClock);
        this.nextProbe = new Deadline(nanoClock);
        this.endOfSickness = new Deadline(nanoClock);
        this.endOfAvoidance = new Deadline(nanoClock);
        this.endOfDemand = new Deadline(nanoClock);
        // This lies in the past, so that the send which created this object counts although it began earlier.
        this.healthySinceNanos = nanoClock.getAsLong() - Duration.ofDays(1).toNanos();
    }

    /** Returns its broker name, which is empty until a route has shown it. */
    String name() {
        return name;
    }

    void setName(String brokerName) {
        name = brokerName;
    }

    State state() {
        return state;
    }

    /** Returns whether sends have gone elsewhere since it became sick. */
    boolean isAvoided() {
        return isAvoided;
    }

    /** Returns whether the process has sent to it, or would have. */
    boolean isUsed() {
        return isUsed;
    }

    double usualMillis() {
        return usualMillis;
    }

    /** Records a send that the present poll has found still waiting for its response. */
    synchronized void sendWaits(long startNanos, long waitMillis) {
        isUsed = true;
        if (startNanos - healthySinceNanos >= 0) {
            sends.waiting(waitMillis);
            endOfSickness.reset(FORGET_AFTER);
        }
    }

    synchronized void sendEnded(long startNanos, SendOutcome outcome) {
        isUsed = true;
        if (outcome == SendOutcome.STORED) {
            hasBeenProbed = false;
            boolean works = sends.stored(
                    startNanos,
                    nanoClock.getAsLong(),
                    isAvoided ? OptionalDouble.of(othersMillis) : OptionalDouble.empty());
            if (!works) {
                endOfSickness.reset(FORGET_AFTER);
            }
            // A broker that fails only some of its sends must not count as recovered after each successful one.
            if (works && state != State.HEALTHY && (!sends.isFailing() || trials.isTrial(startNanos))) {
                recover("it has stored a message");
            }
        } else if (outcome != SendOutcome.MESSAGE_REJECTED && startNanos - healthySinceNanos >= 0) {
            sends.failed(outcome == SendOutcome.REFUSED);
            endOfSickness.reset(FORGET_AFTER);
        }
    }

    /** Ends a poll, in which {@link #sendWaits} has been called for every waiting send. */
    synchronized void poll(long intervalMillis) {
        sends.endPoll(intervalMillis);
        usualMillis = sends.usualMillis();
        if (sends.isSlow() || sends.isFailing()) {
            worsenTo(State.SICK);
        }
        longestWaitMillis = Math.max(longestWaitMillis, sends.waitMillis());
        if (isBeingProbed) {
            if (isProbeOverdue()) {
                worsenTo(State.SILENT);
            }
            probeWaitMillis += intervalMillis;
        }
        if (state == State.SICK && endOfSickness.hasPassed()) {
            recover("no send has waited or failed there for a while"); // such as when one-way sends take the trials
        } else if (endOfAvoidance.hasPassed()) {
            endAvoidance("no send has gone to a better broker for a while");
        }
    }

    /**
     * Returns whether this broker is so much worse than a healthier one that sends should move there. Without this
     * check, the first of several overloaded brokers would be avoided, and would overload the others further.
     */
    boolean isFarWorseThan(BrokerHealth other) {
        if (state == State.SILENT) {
            return other.state == State.HEALTHY;
        }
        SendStatistics.Summary others = other.summary(); // first, so that no thread holds two locks
        synchronized (this) {
            return sends.isFarWorseThan(others, longestWaitMillis);
        }
    }

    private synchronized SendStatistics.Summary summary() {
        return sends.summary();
    }

    /**
     * Notes that a send could go to this broker, and returns whether it shall do so as a trial instead of elsewhere.
     *
     * @param usualElsewhereMillis how long sends take at the brokers that would get it
     */
    synchronized boolean avoidUnlessTrialIsDue(double usualElsewhereMillis) {
        if (state == State.HEALTHY) {
            return false;
        }
        othersMillis = usualElsewhereMillis;
        endOfAvoidance.reset(FORGET_AFTER);
        if (!isAvoided) {
            isAvoided = true;
            isUsed = true;
            listener.avoided(this, state == State.SILENT ? "it does not answer" : sends.describe(longestWaitMillis));
        }
        boolean answers = state == State.SICK && !(isBeingProbed && probeWaitMillis >= SendStatistics.WAIT_MIN_MILLIS);
        return answers && trials.takeIfDue();
    }

    /** Records that a send is choosing among queues that include this broker's, whether or not it avoids them. */
    void sendCouldUse() {
        if (state != State.HEALTHY) { // so that the sends to a healthy broker take no lock here
            synchronized (this) {
                endOfDemand.reset(FORGET_AFTER);
            }
        }
    }

    /** Notes that a NameServer has just listed it in a route, so a silent broker may be back. */
    synchronized void foundInNewRoute() {
        isInNewRoute = true;
    }

    /** Returns whether the caller must now probe it, and then call {@link #probeEnded} or {@link #probeCancelled}. */
    synchronized boolean startProbeIfDue(boolean isConnected) {
        if (isBeingProbed || !needsProbe(isConnected) || !nextProbe.hasPassed()) {
            return false;
        }
        isBeingProbed = true;
        isInNewRoute = false;
        probeWaitMillis = 0;
        nextProbe.reset(PROBE_INTERVAL);
        return true;
    }

    /**
     * A healthy broker without a connection is probed, because the agent does not see sends that fail to connect. A
     * silent one is dialled only if a send could use it or a new route lists it, because the client keeps the last
     * route of a deleted topic, and so its retired brokers, for ever.
     */
    private boolean needsProbe(boolean isConnected) {
        if (state == State.HEALTHY) {
            return !isConnected;
        }
        return state == State.SICK || isConnected || isInNewRoute || !endOfDemand.hasPassed();
    }

    /**
     * Returns whether a probe needs an answer. A healthy broker only has to accept a connection, but not twice without
     * storing a message, because a TCP proxy or sidecar also accepts connections for a broker that is gone.
     */
    synchronized boolean mustAnswerProbe() {
        return state != State.HEALTHY || hasBeenProbed;
    }

    synchronized void probeEnded(boolean answered) {
        hasBeenProbed = true;
        if (!answered) {
            worsenTo(State.SILENT);
        } else if (state == State.SILENT && !isProbeOverdue()) {
            recover("it answers again"); // the hang explains the slow or failed sends
        }
        isBeingProbed = false;
    }

    synchronized void probeCancelled() {
        isBeingProbed = false;
    }

    /** Ends an avoidance, since no route has a writable queue of the broker any more. */
    synchronized void leftRoutes() {
        endAvoidance("it has left the routes for sending");
    }

    private boolean isProbeOverdue() {
        return probeWaitMillis >= Math.max(PROBE_WAIT_MIN_MILLIS, sends.limitMillis());
    }

    private void worsenTo(State worse) {
        if (state == State.HEALTHY) {
            longestWaitMillis = 0;
            trials.begin();
            if (worse == State.SICK) {
                nextProbe.reset(Duration.ZERO);
            }
        }
        if (worse.compareTo(state) > 0) {
            state = worse;
        }
    }

    private void recover(String reason) {
        state = State.HEALTHY;
        healthySinceNanos = nanoClock.getAsLong();
        sends.forgetFailures();
        trials.end();
        endAvoidance(reason);
    }

    private void endAvoidance(String reason) {
        if (isAvoided) {
            isAvoided = false;
            listener.usedAgain(this, reason);
        }
    }
}
