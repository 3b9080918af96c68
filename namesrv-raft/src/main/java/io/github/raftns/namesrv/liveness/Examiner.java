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
final class Examiner {
    private static final Duration QUESTION = Duration.ofSeconds(1);

    /** A little less, so that the next one is due when a question ends without an answer. */
    private static final Duration AGAIN = Duration.ofMillis(900);

    /** Connections to brokers that are heard all the time are not kept: they would idle until the broker closes them, and log it. */
    private static final Duration KEPT = Duration.ofSeconds(60);

    /** Hears what came of each question, after the broker's vitals know it. */
    interface Results {
        void examined(Vitals asked, Path path, ProbeResult result);
    }

    private final Prober prober;
    private final Channels channels;
    private final PathBook paths;
    private final LivenessLimits limits;
    private final Executor owner;
    private final Results results;
    private final Map<Vitals, Long> lastDialled = new HashMap<>();
    private int sinceTidied;

    Examiner(Prober prober, Channels channels, PathBook paths, LivenessLimits limits, Executor owner, Results results) {
        this.prober = prober;
        this.channels = channels;
        this.paths = paths;
        this.limits = limits;
        this.owner = owner;
        this.results = results;
    }

    void tick(Collection<Vitals> all, long nowNanos) {
        all.forEach(vitals -> look(vitals, nowNanos));
        sinceTidied++;
        if (sinceTidied * limits.tick().toNanos() > KEPT.toNanos()) {
            tidy(all, nowNanos);
        }
    }

    /** Asks if it is due. */
    void look(Vitals vitals, long nowNanos) {
        if (!vitals.asking() && isDue(vitals, nowNanos)) {
            ask(vitals, nowNanos);
        }
    }

    /** Asks now, whenever it was asked last. */
    void askNow(Vitals vitals, long nowNanos) {
        if (!vitals.asking()) {
            ask(vitals, nowNanos);
        }
    }

    private boolean isDue(Vitals vitals, long nowNanos) {
        if (vitals.hungUp()) {
            return vitals.sinceAsked(nowNanos) >= limits.tick().toNanos(); // a refusal comes at once
        }
        boolean fenced = vitals.registered().fenced();
        boolean silent = vitals.silence(nowNanos) >= limits.probeAfter().toNanos();
        return (fenced || (silent && isWorthAsking(paths.path(vitals.registered()))))
                && vitals.sinceAsked(nowNanos) >= AGAIN.toNanos();
    }

    /** A silent address may refuse, which speaks against its broker; a silent channel only ever leads to a fence. */
    private boolean isWorthAsking(Path path) {
        return switch (path) {
            case NONE -> false;
            case ADDRESS -> true;
            case CHANNEL -> limits.fences();
        };
    }

    private void ask(Vitals vitals, long nowNanos) {
        vitals.asked(nowNanos);
        if (!vitals.hungUp() && paths.path(vitals.registered()) == Path.CHANNEL) {
            askOnChannels(vitals);
        } else {
            dial(vitals, nowNanos);
        }
    }

    private void dial(Vitals vitals, long nowNanos) {
        lastDialled.put(vitals, nowNanos);
        PortCall.make(
                () -> prober.ask(vitals.registered().address(), QUESTION), ProbeResult.UNREACHABLE, owner, result -> {
                    if (result == ProbeResult.INCONCLUSIVE) {
                        vitals.notAsked();
                    } else {
                        results.examined(vitals, Path.ADDRESS, result);
                    }
                });
    }

    private void askOnChannels(Vitals vitals) {
        PortCall.make(
                () -> channels.ask(
                        vitals.registered().broker(), vitals.registered().epoch(), QUESTION),
                ChannelLine.Word.UNKNOWN,
                owner,
                word -> {
                    switch (word) {
                        case ANSWERED -> results.examined(vitals, Path.CHANNEL, ProbeResult.ANSWERED);
                        case SILENT -> results.examined(vitals, Path.CHANNEL, ProbeResult.SILENT);
                        case UNKNOWN -> vitals.notAsked();
                    }
                });
    }

    private void tidy(Collection<Vitals> all, long nowNanos) {
        sinceTidied = 0;
        Set<Vitals> here = Set.copyOf(all);
        lastDialled
                .entrySet()
                .removeIf(entry -> !here.contains(entry.getKey()) || nowNanos - entry.getValue() > KEPT.toNanos());
        prober.keepOnly(lastDialled.keySet().stream()
                .map(vitals -> vitals.registered().address())
                .collect(Collectors.toSet()));
    }
}
