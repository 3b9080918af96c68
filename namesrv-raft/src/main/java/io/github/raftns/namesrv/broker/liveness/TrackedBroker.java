package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.Optional;

/**
 * Holds what the leader knows of one registration in its term: its lease, heartbeats, probes, disconnects and
 * evictions. The state is dropped when the registration leaves the route view.
 *
 * <pre>
 * condition           begins with                          ends with
 * unanswered probes   a probe that gets no answer          a later heartbeat, an answer, a pause of this node
 * refusing            a refused connection                 a later heartbeat, any other probe result
 * disconnected        the last channel to a node closing   a later heartbeat, answer or reported channel
 * closed              the same                             a later heartbeat or reported channel
 * stopped answering   a failed probe after a disconnect    an older connection that answers, or a minute
 * address taken       a later registration of its address  a later heartbeat or answer on a channel
 * listener replaced   an answer after a refusal, if fenced a later heartbeat or answer on a channel
 * removal may commit  a removal with an unknown outcome    an unfence that is applied behind it
 * removed             a removal that is applied            -
 * </pre>
 *
 * <p>Times are term times of the {@link TrackedBrokers}. Liveness thread only.
 */
final class TrackedBroker {
    /** One probe may be lost, so silence means something only from the second on. */
    private static final int UNANSWERED_MIN = 2;
    /** A new process registers within this time after its address has begun to answer. */
    private static final Duration RESTART_MAX = Duration.ofSeconds(60);

    /** Reported ages are rounded and clocks drift, so a broker's last request may seem to follow its close. */
    private static final Duration AGE_ERROR = Duration.ofMillis(500);

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Duration defaultTimeout;
    private BrokerDirectory.Registered registered;
    private Lease lease;

    // Contact.
    private boolean contacted;
    private long contactNanos;
    private long answerNanos;
    private long heardNanos = NEVER; // on a connection of its own, perhaps before this term

    // Probes.
    private boolean probeInFlight;
    private long probedNanos;
    private int unansweredProbes;
    private long firstUnansweredNanos;
    private boolean refusing;
    private long refusingNanos;

    // Other processes at the same address.
    private boolean addressShared;
    private Epoch latestAtAddress;
    private boolean addressTaken;
    private long takenKnownNanos;
    private boolean hasRefused; // since it was last known to be alive
    private boolean listenerReplaced;

    // Disconnects.
    private boolean disconnected;
    private boolean disconnectedRecently;
    private long disconnectKnownNanos; // when this leader learned of the first one
    private int unansweredSinceDisconnect;
    private long closedNanos; // the last one, postponed by pauses

    private long restartUntilNanos = Long.MIN_VALUE;

    // These times only order events, so a pause does not postpone them.
    private long probeSentNanos;
    private long takenNanos;
    private long lastDisconnectNanos = Long.MIN_VALUE;
    private long aliveNanos = Long.MIN_VALUE;
    private long connectedNanos = NEVER;

    // Evictions.
    private long evictionStartedNanos = Long.MIN_VALUE;
    private boolean removed;
    private boolean removalMayCommit;
    private EvictionCause unreportedRemoval; // null if none
    private EvictionCause unreportedFence; // null if none

    /** Starts tracking a broker; its lease and its silence count from now. */
    TrackedBroker(BrokerDirectory.Registered registered, Duration defaultTimeout, long nowNanos) {
        this.defaultTimeout = defaultTimeout;
        this.lease = new Lease(nowNanos, 0, false).lasting(registered.timeoutMillis(), defaultTimeout);
        this.registered = registered;
        this.latestAtAddress = registered.epoch();
        this.contactNanos = nowNanos;
        this.answerNanos = nowNanos;
        this.probedNanos = nowNanos;
    }

    BrokerKey broker() {
        return registered.broker();
    }

    BrokerDirectory.Registered registered() {
        return registered;
    }

    /** Stores the current version of the same registration. */
    void update(BrokerDirectory.Registered now) {
        registered = now;
        lease = lease.lasting(now.timeoutMillis(), defaultTimeout);
    }

    Lease lease() {
        return lease;
    }

    /** Lets the lease run a second time. Returns false if it has already been spared since the last heartbeat. */
    boolean spareLease() {
        if (lease.spared()) {
            return false;
        }
        lease = lease.spare();
        return true;
    }

    /** The broker sent a request, or answered on a channel. Unlike an answer at its address, that is surely its own. */
    void onHeard(long atNanos) {
        heardNanos = Math.max(heardNanos, atNanos);
    }

    /**
     * Some node received a heartbeat.
     *
     * @param atNanos the latest time at which it can have arrived
     * @param earliestNanos the earliest; only a heartbeat that certainly follows a disconnect cancels it
     */
    void onContact(long atNanos, long earliestNanos) {
        lease = lease.renewed(atNanos);
        onHeard(atNanos);
        connectedNanos = Math.max(connectedNanos, earliestNanos - AGE_ERROR.toNanos());
        contacted = true;
        unreportedRemoval = null;
        if (atNanos > contactNanos) {
            contactNanos = atNanos;
            if (atNanos >= firstUnansweredNanos) {
                endSilence(); // reported ages are rough: an old heartbeat may look younger each time
            }
        }
        aliveAfter(earliestNanos);
        addressTaken &= earliestNanos <= takenNanos;
    }

    /**
     * Notes who else has registered the broker's address. A later registration suggests that this broker has died, so
     * it must show that it is alive, even if the other one leaves again.
     *
     * @param latest the latest epoch at the address; empty if no other broker has it
     */
    void onAddressShared(Optional<Epoch> latest, long nowNanos) {
        addressShared = latest.isPresent();
        if (addressShared && latest.get().compareTo(latestAtAddress) > 0) {
            latestAtAddress = latest.get();
            takenNanos = nowNanos;
            if (!addressTaken) {
                addressTaken = true;
                takenKnownNanos = nowNanos;
            }
        }
    }

    /**
     * The address answered a probe. If it has refused connections since the broker fell silent and was fenced, a new
     * process listens there, which has yet to register and say who it is.
     */
    void onAddressAnswered() {
        if (registered.fenced() && hasRefused) {
            listenerReplaced = true;
            refusing = false;
        }
    }

    /** Whether an answer at the broker's address may come from another process, and so does not count. */
    boolean addressInDoubt() {
        return addressShared || addressTaken || listenerReplaced;
    }

    /** Whether another broker has registered its address, and this one has shown no sign of life since. */
    boolean addressTaken() {
        return addressTaken;
    }

    long sinceAddressTaken(long nowNanos) {
        return nowNanos - takenKnownNanos;
    }

    /** The broker was alive at some point after that time. This cancels only disconnects from before it. */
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

    /** An eviction of the broker has started. */
    void onEvictionStarted(long atNanos) {
        evictionStartedNanos = atNanos;
    }

    /** When the last eviction started; {@code Long.MIN_VALUE} before the first. */
    long evictionStartedNanos() {
        return evictionStartedNanos;
    }

    /** A removal was applied and reported. The state lives on until the leader next reads the view. */
    void onRemoved() {
        removed = true;
        unreportedRemoval = null; // of an earlier attempt
    }

    /** An eviction was proposed, and nobody knows whether it will be applied. */
    void onOutcomeUnknown(EvictionCause cause) {
        if (cause.isFence()) {
            unreportedFence = cause;
        } else {
            unreportedRemoval = cause;
            removalMayCommit = true;
        }
    }

    /** An unfence was applied. A removal proposed earlier would have been applied before it, so there is none. */
    void onUnfenceApplied() {
        removalMayCommit = false;
    }

    boolean removed() {
        return removed;
    }

    /** Whether a removal with an unknown outcome may still take effect. A heartbeat does not change that. */
    boolean removalMayCommit() {
        return removalMayCommit;
    }

    /** The cause to report if the broker leaves the view: that of a removal with an unknown outcome, until a heartbeat. */
    Optional<EvictionCause> unreportedRemoval() {
        return Optional.ofNullable(unreportedRemoval);
    }

    /** Returns, once, the cause of a fence with an unknown outcome that has yet to be reported. */
    Optional<EvictionCause> takeUnreportedFence() {
        Optional<EvictionCause> unreported = Optional.ofNullable(unreportedFence);
        unreportedFence = null;
        return unreported;
    }

    /** The probe could not be sent, this node lagged and may have missed the answer, or another process answered. */
    void onProbeInconclusive() {
        probeInFlight = false;
    }

    /** A probe has ended. */
    void onProbeResult(ProbeResult result, long atNanos) {
        probeInFlight = false;
        if (result.isAnswer()) {
            onAnswer(probeSentNanos, atNanos);
            return;
        }
        unansweredSinceDisconnect++;
        // A probe sent before the last heartbeat is not part of the silence after it. If it counted, the same
        // heartbeat, reported again with a slightly younger age, would end the silence a second time.
        if (probedNanos > contactNanos) {
            if (unansweredProbes == 0) {
                firstUnansweredNanos = probedNanos;
            }
            unansweredProbes++;
            if (result != ProbeResult.REFUSED) {
                refusing = false;
            } else if (!refusing) {
                refusing = true;
                hasRefused = true;
                refusingNanos = atNanos;
            }
        }
    }

    /**
     * The broker answered a probe of some node. That shows it alive but renews no lease. A broker may answer and then
     * die, and the disconnect may be seen before the answer.
     *
     * @param sentNanos when the probe was sent
     */
    void onAnswer(long sentNanos, long atNanos) {
        answerNanos = Math.max(answerNanos, atNanos);
        aliveAfter(sentNanos);
        addressTaken &= sentNanos <= takenNanos;
        contacted = true;
        endSilence();
    }

    /**
     * The broker closed its last channel to some node.
     *
     * @param atNanos the latest time at which the channel can have closed
     * @param recent whether that was in this term or just before, so that the grace period alone may decide
     */
    void onDisconnect(long atNanos, long nowNanos, boolean recent) {
        if (atNanos > lastDisconnectNanos) {
            lastDisconnectNanos = atNanos;
            closedNanos = atNanos;
        }
        if (aliveNanos > atNanos) {
            return;
        }
        disconnectedRecently |= recent;
        if (!disconnected) {
            disconnected = true;
            disconnectKnownNanos = nowNanos;
            unansweredSinceDisconnect = 0;
        }
    }

    /**
     * A member reported an open channel of the broker.
     *
     * @param sentNanos when the query was sent to the member
     */
    void onChannelReported(long sentNanos) {
        connectedNanos = Math.max(connectedNanos, sentNanos);
        aliveAfter(sentNanos);
    }

    /** The address refused a connection, or did not answer after a disconnect. Whatever answers later may be new. */
    void onStoppedAnswering(long nowNanos) {
        restartUntilNanos = nowNanos + RESTART_MAX.toNanos();
    }

    /** A connection on which the broker has registered answered a probe, so its process has not ended. */
    void onStillConnected() {
        restartUntilNanos = Long.MIN_VALUE;
    }

    boolean stoppedAnswering(long nowNanos) {
        return nowNanos < restartUntilNanos;
    }

    /** This node paused for so long, and that time must not count against the broker. */
    void postpone(long nanos, long nowNanos) {
        lease = lease.postponed(nanos, nowNanos);
        closedNanos += nanos;
        contactNanos = Math.min(contactNanos + nanos, nowNanos); // never into the future
        answerNanos += nanos;
        probedNanos += nanos;
        firstUnansweredNanos += nanos;
        refusingNanos += nanos;
        disconnectKnownNanos += nanos;
        takenKnownNanos += nanos;
        unansweredProbes = 0;
        unansweredSinceDisconnect = 0;
    }

    /** Whether a heartbeat or an answer to a probe arrived in this term. */
    boolean contacted() {
        return contacted;
    }

    /** Whether it has closed its last channel to some node, and none has heard it or reported a channel since. */
    boolean hasClosed() {
        return lastDisconnectNanos >= connectedNanos;
    }

    long sinceClosed(long nowNanos) {
        return nowNanos - closedNanos;
    }

    /** Whether any node is known to have heard it on a connection of its own. */
    boolean wasHeard() {
        return heardNanos != NEVER;
    }

    long sinceHeard(long nowNanos) {
        return nowNanos - heardNanos;
    }

    /** The time since the last heartbeat, or since tracking began. */
    long sinceContact(long nowNanos) {
        return nowNanos - contactNanos;
    }

    boolean probeInFlight() {
        return probeInFlight;
    }

    boolean disconnected() {
        return disconnected;
    }

    /** Whether a disconnect is recent. After an older one, a previous leader may have found the broker alive. */
    boolean disconnectedRecently() {
        return disconnectedRecently;
    }

    boolean refusing() {
        return refusing;
    }

    /** Whether enough probes in a row went unanswered to mean something. */
    boolean ignoresProbes() {
        return unansweredProbes >= UNANSWERED_MIN;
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

    /** The time since the last heartbeat or answer, or since tracking began. */
    long silence(long nowNanos) {
        return nowNanos - Math.max(contactNanos, answerNanos);
    }

    private void endSilence() {
        unansweredProbes = 0;
        refusing = false;
        hasRefused = false;
        listenerReplaced = false;
    }
}
