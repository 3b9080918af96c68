package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.broker.liveness.BrokerFacts.Connection;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Probes silent brokers on the leader, on the path on which they have answered before. A healthy broker is probed only
 * where it logs nothing.
 *
 * <pre>
 * broker                                  probed
 * heartbeat or answer within probeAfter   not at all
 * silent for longer, on a usable path     once; an answer gives it that time again
 * the same, but it logs each probe        only if it has no channel and no contact in this term
 * did not answer                          every second
 * fenced                                  every second, proven or not
 * disconnected                            every tick, at its address, proven or not; an answer clears it
 * </pre>
 *
 * <p>If another process may answer at the broker's address, its channels take the place of the address.
 *
 * <p>Liveness thread only; results come back to it as tasks.
 *
 * <p>Unanswered probes follow each other without a gap, so a broker that resumes answers at once.
 */
final class ProbeScheduler {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** A little less than the timeout, so that the next probe is due when one times out. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(900);

    /** Unused probe connections are closed after this time. A broker closes them after 120 s, with a warning. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(50);

    /** Receives the result of each conclusive probe. */
    interface Results {
        void onResult(TrackedBroker state, ProbePath path, ProbeResult result, long sentNanos);
    }

    private final SharedProber prober;
    private final BrokerChannels channels;
    private final ReachabilityTracker reachability;
    private final LivenessLimits limits;
    private final Executor owner;
    private final Results results;
    private final Set<TrackedBroker> inFlight = new HashSet<>();

    ProbeScheduler(
            SharedProber prober,
            BrokerChannels channels,
            ReachabilityTracker reachability,
            LivenessLimits limits,
            Executor owner,
            Results results) {
        this.prober = prober;
        this.channels = channels;
        this.reachability = reachability;
        this.limits = limits;
        this.owner = owner;
        this.results = results;
    }

    void tick(Collection<TrackedBroker> all, long nowNanos) {
        all.forEach(state -> probeIfDue(state, nowNanos));
        prober.closeUnusedFor(IDLE_TIMEOUT);
    }

    void probeIfDue(TrackedBroker state, long nowNanos) {
        if (isDue(state, nowNanos)) {
            probeNow(state, nowNanos);
        }
    }

    /** Probes the broker regardless of the interval, unless a probe is in flight. */
    void probeNow(TrackedBroker state, long nowNanos) {
        if (!inFlight.add(state)) {
            return;
        }
        state.onProbeSent(nowNanos);
        Epoch epoch = state.registered().epoch();
        if (state.connection() != Connection.CLOSED && reachability.path(state.registered()) == ProbePath.CHANNEL) {
            probeOnChannels(state, nowNanos, () -> channels.askUnlogged(state.broker(), epoch, PROBE_TIMEOUT));
        } else if (state.addressInDoubt()) {
            probeOnChannels(state, nowNanos, () -> channels.ask(state.broker(), epoch, PROBE_TIMEOUT));
        } else {
            dial(state, nowNanos);
        }
    }

    private boolean isDue(TrackedBroker state, long nowNanos) {
        long sinceProbed = nowNanos - state.probedNanos();
        if (state.connection() == Connection.CLOSED) {
            // A refused probe ends at once, so probes are a tick apart. The first one after the close does not wait.
            return sinceProbed >= limits.tick().toNanos() || !state.isProbedSinceClose();
        }
        boolean fenced = state.registered().fenced();
        boolean silent =
                nowNanos - state.silence().beganNanos() >= limits.probeAfter().toNanos();
        return (fenced || (silent && isWorthProbing(state))) && sinceProbed >= RETRY_INTERVAL.toNanos();
    }

    /**
     * Returns whether a probe could lead to an eviction. A refusal at the address can lead to a removal, but an
     * unanswered probe on a channel can only lead to a fence.
     */
    private boolean isWorthProbing(TrackedBroker state) {
        BrokerDirectory.Registered registered = state.registered();
        return switch (reachability.path(registered)) {
            case NONE, SHARED -> false;
            case ADDRESS -> !state.addressInDoubt();
            // The broker may have died while all nodes were down. Its first answer ends these probes.
            case LOGGED ->
                !state.addressInDoubt()
                        && !state.silence().confirmed()
                        && channels.open(registered.broker(), registered.epoch()) == 0;
            case CHANNEL -> limits.fences();
        };
    }

    private void dial(TrackedBroker state, long nowNanos) {

        GuardedCall.make(
                () -> prober.ask(state.registered().address(), PROBE_TIMEOUT),
                ProbeResult.UNREACHABLE,
                owner,
                result -> {
                    inFlight.remove(state);
                    if (result != ProbeResult.INCONCLUSIVE) {
                        results.onResult(
                                state, ProbePath.ADDRESS, reachability.interpret(state.registered(), result), nowNanos);
                    }
                });
    }

    private void probeOnChannels(
            TrackedBroker state, long nowNanos, Supplier<CompletionStage<ChannelProbe.Result>> probe) {
        GuardedCall.make(probe, ChannelProbe.Result.UNKNOWN, owner, result -> {
            inFlight.remove(state);
            if (result != ChannelProbe.Result.UNKNOWN) {
                boolean answered = result == ChannelProbe.Result.ANSWERED;
                results.onResult(
                        state, ProbePath.CHANNEL, answered ? ProbeResult.ANSWERED : ProbeResult.SILENT, nowNanos);
            }
        });
    }
}
