package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Term;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a log event, and counts a {@link Transition}, when the leader sees a broker register, leave, expire, or be
 * fenced or unfenced. Operators match the fields and values of these events, so they must not change.
 *
 * <p>Liveness thread only.
 */
final class TransitionLog {
    private static final Logger LOG = LoggerFactory.getLogger(TransitionLog.class);

    private final Term term;
    private final NodeMetrics metrics;

    TransitionLog(Term term, NodeMetrics metrics) {
        this.term = term;
        this.metrics = metrics;
    }

    /** @param replaces whether the registration takes the place of an older one with the same name and id */
    void registered(BrokerDirectory.Registered broker, boolean replaces) {
        metrics.transition(Transition.UP);
        LOG.info(
                "event=up broker={} address={} epoch={} reason={}",
                Printable.field(broker.broker()),
                Printable.field(broker.address()),
                broker.epoch(),
                replaces ? "registered-anew" : "registered");
    }

    /** The broker unregistered or was replaced. */
    void left(BrokerDirectory.Registered broker, String reason) {
        metrics.transition(Transition.LEFT);
        LOG.info(
                "event=left broker={} address={} epoch={} reason={}",
                Printable.field(broker.broker()),
                Printable.field(broker.address()),
                broker.epoch(),
                reason);
    }

    /** The proposal of an eviction has ended, with or without effect. */
    void evictionFinished(PendingEviction eviction, Transition result, Outcome outcome) {
        eviction(eviction.registered(), eviction.cause(), result, field(outcome));
    }

    /** An eviction with an unknown outcome turned out to be applied. */
    void seenInView(BrokerDirectory.Registered broker, EvictionCause cause) {
        eviction(broker, cause, cause.transition(), "seen-in-the-state");
    }

    /** @param proposed whether this leader proposed the unfence; otherwise a registration lifted the fence */
    void unfenced(BrokerDirectory.Registered broker, long silentNanos, boolean proposed) {
        metrics.transition(Transition.UNFENCED);
        LOG.info(
                "event=unfence broker={} address={} epoch={} term={} silentMillis={} reason={}",
                Printable.field(broker.broker()),
                Printable.field(broker.address()),
                broker.epoch(),
                term,
                TimeUnit.NANOSECONDS.toMillis(silentNanos),
                proposed ? "alive" : "registered");
    }

    void unfenceFailed(BrokerDirectory.Registered broker, Outcome outcome) {
        LOG.warn(
                "event=unfence-failed broker={} epoch={} outcome={}",
                Printable.field(broker.broker()),
                broker.epoch(),
                field(outcome));
    }

    private void eviction(BrokerDirectory.Registered broker, EvictionCause cause, Transition result, String outcome) {
        metrics.transition(result);
        LOG.info(
                "event={} broker={} address={} epoch={} term={} cause={} result={} outcome={}",
                cause.isFence() ? "fence" : "expiry",
                Printable.field(broker.broker()),
                Printable.field(broker.address()),
                broker.epoch(),
                term,
                cause,
                result,
                outcome);
    }

    /** Quotes a failure, because its text may contain a broker's name. A success contains only numbers. */
    private static String field(Outcome outcome) {
        return outcome.isSuccess() ? outcome.toString() : Printable.quoted(outcome.toString());
    }
}
