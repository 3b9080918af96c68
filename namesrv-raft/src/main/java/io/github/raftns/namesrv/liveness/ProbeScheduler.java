package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.probe.ProbeResult;
import io.github.raftns.namesrv.probe.Prober;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Asks silent brokers whether they live, on the leader alone, on the path that has answered before (design D12).
 *
 * <pre>
 * broker                                         asked
 * heard or answered within probeAfter            not at all
 * silent for longer, on a proven path            once; an answer gives it that time again
 * did not answer                                 every second
 * fenced                                         every second, proven or not
 * lost its channels                              every tick, at its address, proven or not: an answer clears it
 * </pre>
 *
 * <p>Owner of the leases only; results come back to it.
 */
final class ProbeScheduler {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** A little less, so that the next one is due when a question ends without an answer. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(900);

    /** Connections to brokers that are heard all the time are not kept: they would idle until the broker closes them, and log it. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    /** Hears what came of each question, after the broker's vitals know it. */
    interface Results {
        void onResult(BrokerHeartbeatState asked, ProbePath path, ProbeResult result);
    }

    private final Prober prober;
    private final BrokerChannels channels;
    private final ReachabilityTracker reachability;
    private final LivenessLimits limits;
    private final Executor owner;
    private final Results results;
    private final Map<BrokerHeartbeatState, Long> lastDialled = new HashMap<>();
    private int ticksSinceCleanup;

    ProbeScheduler(
            Prober prober,
            BrokerChannels channels,
            ReachabilityTracker paths,
            LivenessLimits limits,
            Executor owner,
            Results results) {
        this.prober = prober;
        this.channels = channels;
        this.reachability = paths;
        this.limits = limits;
        this.owner = owner;
        this.results = results;
    }

    void tick(Collection<BrokerHeartbeatState> all, long nowNanos) {
        all.forEach(state -> probeIfDue(state, nowNanos));
        ticksSinceCleanup++;
        if (ticksSinceCleanup * limits.tick().toNanos() > IDLE_TIMEOUT.toNanos()) {
            closeIdleConnections(all, nowNanos);
        }
    }

    /** Asks if it is due. */
    void probeIfDue(BrokerHeartbeatState state, long nowNanos) {
        if (!state.probeInFlight() && isDue(state, nowNanos)) {
            probe(state, nowNanos);
        }
    }

    /** Asks now, whenever it was asked last. */
    void probeNow(BrokerHeartbeatState state, long nowNanos) {
        if (!state.probeInFlight()) {
            probe(state, nowNanos);
        }
    }

    private boolean isDue(BrokerHeartbeatState state, long nowNanos) {
        if (state.disconnected()) {
            return state.sinceProbed(nowNanos) >= limits.tick().toNanos(); // a refusal comes at once
        }
        boolean fenced = state.registered().fenced();
        boolean silent = state.silence(nowNanos) >= limits.probeAfter().toNanos();
        return (fenced || (silent && isWorthProbing(reachability.path(state.registered()))))
                && state.sinceProbed(nowNanos) >= RETRY_INTERVAL.toNanos();
    }

    /** A silent address may refuse, which speaks against its broker; a silent channel only ever leads to a fence. */
    private boolean isWorthProbing(ProbePath path) {
        return switch (path) {
            case NONE -> false;
            case ADDRESS -> true;
            case CHANNEL -> limits.fences();
        };
    }

    private void probe(BrokerHeartbeatState state, long nowNanos) {
        state.onProbeSent(nowNanos);
        if (!state.disconnected() && reachability.path(state.registered()) == ProbePath.CHANNEL) {
            probeOnChannels(state);
        } else {
            dial(state, nowNanos);
        }
    }

    private void dial(BrokerHeartbeatState state, long nowNanos) {
        lastDialled.put(state, nowNanos);
        GuardedCall.make(
                () -> prober.ask(state.registered().address(), PROBE_TIMEOUT),
                ProbeResult.UNREACHABLE,
                owner,
                result -> {
                    if (result == ProbeResult.INCONCLUSIVE) {
                        state.onProbeInconclusive();
                    } else {
                        results.onResult(state, ProbePath.ADDRESS, result);
                    }
                });
    }

    private void probeOnChannels(BrokerHeartbeatState state) {
        GuardedCall.make(
                () -> channels.ask(
                        state.registered().broker(), state.registered().epoch(), PROBE_TIMEOUT),
                ChannelProbe.Result.UNKNOWN,
                owner,
                word -> {
                    switch (word) {
                        case ANSWERED -> results.onResult(state, ProbePath.CHANNEL, ProbeResult.ANSWERED);
                        case SILENT -> results.onResult(state, ProbePath.CHANNEL, ProbeResult.SILENT);
                        case UNKNOWN -> state.onProbeInconclusive();
                    }
                });
    }

    private void closeIdleConnections(Collection<BrokerHeartbeatState> all, long nowNanos) {
        ticksSinceCleanup = 0;
        Set<BrokerHeartbeatState> here = Set.copyOf(all);
        lastDialled
                .entrySet()
                .removeIf(entry ->
                        !here.contains(entry.getKey()) || nowNanos - entry.getValue() > IDLE_TIMEOUT.toNanos());
        prober.keepOnly(lastDialled.keySet().stream()
                .map(state -> state.registered().address())
                .collect(Collectors.toSet()));
    }
}
