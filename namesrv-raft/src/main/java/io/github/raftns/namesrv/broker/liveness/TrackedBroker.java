package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.broker.liveness.BrokerFacts.Connection;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Applies heartbeats, closes and probe results to the values that the leader keeps of one registration. It decides
 * nothing. Times count from when this node became the leader. Liveness thread only.
 */
final class TrackedBroker {
    /** Reported ages are rounded and clocks drift, so a broker's last request may seem to follow its close. */
    private static final Duration AGE_ERROR = Duration.ofMillis(500);

    private final Duration defaultTimeout;
    private final EvictionAttempts attempts = new EvictionAttempts();
    private BrokerDirectory.Registered registered;

    private Lease lease;
    private Silence silence;
    private FailedProbes probes = FailedProbes.NONE;
    private Close close = Close.NONE;
    private AddressUse address;

    // Reports arrive in any order, so a sign of life does not clear a close. Their times are compared instead.
    private long aliveNanos = TrackedBrokers.NEVER;
    private long connectedNanos = TrackedBrokers.NEVER;
    private long anyCloseNanos = Long.MIN_VALUE; // the last close, including those that do not count

    private long probedNanos;
    private long stoppedAnsweringNanos = TrackedBrokers.NEVER;

    /** Starts tracking a broker; its lease and its silence count from now. */
    TrackedBroker(BrokerDirectory.Registered registered, Duration defaultTimeout, long nowNanos) {
        this.defaultTimeout = defaultTimeout;
        this.registered = registered;
        this.lease = new Lease(nowNanos, 0, false).lasting(registered.timeoutMillis(), defaultTimeout);
        this.silence = Silence.from(nowNanos);
        this.address = AddressUse.onlyBy(registered.epoch());
        this.probedNanos = nowNanos;
    }

    BrokerFacts facts(
            ProbePath path,
            boolean proven,
            boolean preserved,
            BrokerFacts.Leader leader,
            Optional<BrokerFacts.Replies> replies) {
        return new BrokerFacts(
                Optional.ofNullable(registered.fence()),
                lease,
                silence,
                probes,
                close,
                connection(),
                anyCloseNanos < connectedNanos ? OptionalLong.empty() : OptionalLong.of(anyCloseNanos),
                anyCloseNanos < aliveNanos ? OptionalLong.empty() : OptionalLong.of(anyCloseNanos),
                address,
                path,
                proven,
                preserved,
                leader,
                replies);
    }

    BrokerKey broker() {
        return registered.broker();
    }

    BrokerDirectory.Registered registered() {
        return registered;
    }

    EvictionAttempts attempts() {
        return attempts;
    }

    Silence silence() {
        return silence;
    }

    FailedProbes probes() {
        return probes;
    }

    long probedNanos() {
        return probedNanos;
    }

    boolean isProbedSinceClose() {
        return probedNanos >= close.graceFromNanos();
    }

    Connection connection() {
        if (close.atNanos() < connectedNanos) {
            return Connection.OPEN;
        }
        return close.atNanos() < aliveNanos ? Connection.CLOSED_BUT_ANSWERED : Connection.CLOSED;
    }

    boolean addressInDoubt() {
        return address.isInDoubt(probes);
    }

    /** Stores the current version of the same registration. */
    void update(BrokerDirectory.Registered now) {
        registered = now;
        lease = lease.lasting(now.timeoutMillis(), defaultTimeout);
    }

    void backdateLease(long nanos) {
        lease = lease.backdated(nanos, StockTiming.LONGEST_RECONNECT);
    }

    void grantSecondLease() {
        lease = lease.spare();
    }

    /** Some member received a heartbeat, at {@code atNanos} or before, and not before {@code earliestNanos}. */
    void onHeartbeat(long atNanos, long earliestNanos) {
        // An old heartbeat may look a little younger each time that it is reported.
        if (atNanos > silence.heartbeatNanos() && atNanos >= probes.firstSentNanos()) {
            probes = FailedProbes.NONE;
        }
        lease = lease.renewed(atNanos);
        silence = silence.afterHeartbeat(atNanos);
        connectedNanos = Math.max(connectedNanos, earliestNanos - AGE_ERROR.toNanos());
        aliveAfter(earliestNanos);
        attempts.onHeartbeat();
    }

    /** An answer renews no lease. It cancels only a close from before the probe, since a broker may answer and die. */
    void onAnswer(long sentNanos, long nowNanos, boolean onChannel) {
        probes = FailedProbes.NONE;
        silence = silence.afterAnswer(nowNanos, onChannel);
        aliveAfter(sentNanos);
    }

    /** Returns whether the answer counts as the broker's own. */
    boolean onAnswerAtAddress(long sentNanos, long nowNanos) {
        if (registered.fenced()) {
            probes = probes.afterAnswerAtFencedAddress();
        }
        if (addressInDoubt()) {
            return false;
        }
        onAnswer(sentNanos, nowNanos, false);
        return true;
    }

    private void aliveAfter(long nanos) {
        aliveNanos = Math.max(aliveNanos, nanos);
        address = address.aliveAfter(nanos);
    }

    void onProbeSent(long nowNanos) {
        probedNanos = nowNanos;
    }

    /** @param answeredSinceStart whether the address has answered since this node's start, and not only before */
    void onProbeFailed(ProbeResult result, boolean atProvenAddress, boolean answeredSinceStart, long nowNanos) {
        boolean refused = result == ProbeResult.REFUSED;
        close = close.afterFailedProbe(probedNanos, refused && answeredSinceStart);
        if (probedNanos > silence.heartbeatNanos()) { // ignore a probe sent before the last heartbeat
            probes = probes.plus(refused, probedNanos, nowNanos);
        }
        // A refusal counts even without a known close, which may have happened before the term or while nodes lagged.
        if (atProvenAddress && (refused || connection() == Connection.CLOSED)) {
            stoppedAnsweringNanos = nowNanos;
        }
    }

    /** The broker closed its last channel to some member, at {@code atNanos} or before. */
    void onClose(long atNanos, Duration period, boolean counts, long nowNanos) {
        anyCloseNanos = Math.max(anyCloseNanos, atNanos);
        if (!counts) {
            return;
        }
        close = switch (connection()) {
            case OPEN -> new Close(atNanos, atNanos, nowNanos, false, false, period);
            case CLOSED_BUT_ANSWERED -> close.repeatedAt(atNanos, period).withGraceFrom(nowNanos);
            case CLOSED -> close.repeatedAt(atNanos, period);
        };
    }

    /** Records that a member, queried at that time, has reported a channel of the broker. */
    void onChannelReported(long askedNanos) {
        connectedNanos = Math.max(connectedNanos, askedNanos);
        aliveNanos = Math.max(aliveNanos, askedNanos);
    }

    void onAddressShared(Optional<Epoch> latest, long nowNanos) {
        address = address.sharedWith(latest, nowNanos);
    }

    /** Whether its address stopped answering so recently that a registration may be the first of a new process. */
    boolean mayHaveRestarted(long nowNanos) {
        return nowNanos - stoppedAnsweringNanos < StockTiming.LONGEST_PERIOD.toNanos();
    }

    /**
     * Whether its last close counted, so that it was probed at once, and no probe has failed since. A close before this
     * term, or before a pause of this node, may have been followed by a restart that no probe met.
     */
    boolean hasAnsweredEverSinceItsClose() {
        boolean isWatched = close.atNanos() >= 0 && close.atNanos() == anyCloseNanos && !close.isPostponed();
        return isWatched && connection() != Connection.CLOSED && !close.probeFailed();
    }

    /** A connection on which the broker has registered answered a probe, so its process has not ended. */
    void onStillConnected() {
        stoppedAnsweringNanos = TrackedBrokers.NEVER;
    }

    /** Postpones all timeouts by a pause of this node, which must not count against the broker. */
    void postpone(long nanos, long nowNanos) {
        lease = lease.postponed(nanos, nowNanos);
        silence = silence.postponed(nanos, nowNanos);
        probes = probes.postponed(nanos);
        close = close.postponed(nanos);
        address = address.postponed(nanos);
        probedNanos += nanos;
    }
}
