package io.github.raftns.bench.outage;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.lab.process.DueTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures one event with stock NameServers, with raftns, and with raftns and the agent. Applications with and without
 * the agent share one cluster, and so one fault and one fence.
 *
 * @param earlyFence whether the nodes fence a silent broker after 5 s; stock has no such setting and is then left out
 */
public record Outage(Event event, boolean earlyFence) implements Scenario {
    /** The release of the applications' client. It never leaves a NameServer that hangs. */
    public static final String CLIENT = "4.7.1";

    private static final String HEAP = "512m";
    private static final Map<String, String> EARLY_FENCE = Map.of("raft.fenceAfter", "5s", "raft.probeAfter", "1s");

    /** This covers the early fence and the next poll. The usual limit must also cover stock's expiry of 120 s. */
    private static final Duration EARLY_FENCE_LIMIT = Duration.ofSeconds(60);

    /** A producer polls its routes at this interval. */
    private static final Duration PRODUCER_CYCLE = Duration.ofSeconds(30);

    /** A consumer also rebalances every 20 s, and three starts within this time spread both of its timers. */
    private static final Duration CONSUMER_CYCLE = Duration.ofSeconds(40);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    @Override
    public String name() {
        return "outage-" + event.name().toLowerCase(Locale.ROOT).replace('_', '-') + (earlyFence ? "-5s" : "");
    }

    @Override
    public String title() {
        return event.title() + (earlyFence ? ", fenceAfter=5s" : "");
    }

    /** The other outages are over in seconds, which the JVMs of a second one would distort on a small machine. */
    public boolean waitsForMinutes() {
        return event == Event.BROKER_HANGS || event == Event.HOST_HANGS;
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        return runTogether(List.of(this), setup).get(name());
    }

    /**
     * Measures several outages at the same time, each on its own servers, brokers and applications. No event begins
     * until all of those have started.
     *
     * @return the results by the name of the benchmark
     */
    public static Map<String, Rounds> runTogether(List<Outage> outages, Setup setup) throws InterruptedException {
        try (Resources resources = new Resources()) {
            Map<Outage, List<Deployment>> deployments = new LinkedHashMap<>();
            for (Outage outage : outages) {
                deployments.put(outage, outage.deploy(setup, resources));
            }
            List<Deployment> all =
                    deployments.values().stream().flatMap(List::stream).toList();
            for (Deployment deployment : all) {
                deployment.awaitBrokers();
            }
            setup.progress().println("  starting the applications");
            boolean consumers = outages.stream().anyMatch(outage -> outage.event.hasConsumers());
            startApplications(all, setup.pace().applications(), consumers ? CONSUMER_CYCLE : PRODUCER_CYCLE);
            DueTime.after(Timeline.LEAD_IN);

            setup.progress().println("  waiting for them to recover");
            for (Deployment deployment : all) {
                deployment.applyEvent();
            }
            while (!all.stream().allMatch(Deployment::isFinished)) {
                DueTime.after(CHECK_INTERVAL);
            }
            Map<String, Rounds> results = new LinkedHashMap<>();
            deployments.forEach((outage, own) -> results.put(outage.name(), outage.rounds(own, setup)));
            return results;
        }
    }

    private List<Deployment> deploy(Setup setup, Resources resources) throws InterruptedException {
        Duration usual = setup.pace().outage();
        Duration limit = earlyFence ? Collections.min(List.of(usual, EARLY_FENCE_LIMIT)) : usual;
        Launcher launcher = setup.launcher();
        List<Deployment> deployments = new ArrayList<>();
        if (setup.withStock() && !earlyFence) {
            Server stock = resources.add(launcher.stock(name(), HEAP), Server::close);
            deployments.add(new Deployment(stock, launcher.stockVersion(), List.of(Side.STOCK), event, limit));
        }
        Server ours = resources.add(launcher.raftns(name(), HEAP, earlyFence ? EARLY_FENCE : Map.of()), Server::close);
        deployments.add(new Deployment(ours, launcher.stockVersion(), List.of(Side.RAFTNS, Side.AGENT), event, limit));
        deployments.forEach(deployment -> resources.add(deployment, Deployment::close));
        return deployments;
    }

    /**
     * Spreads the starts evenly over the cycle of the client's timers. Whenever the event comes, each side then has
     * applications early and late in that cycle.
     */
    private static void startApplications(List<Deployment> deployments, int perSide, Duration cycle)
            throws InterruptedException {
        for (Deployment deployment : deployments) {
            deployment.addApplicationToEachSide();
        }
        long begun = System.nanoTime(); // only now, because the first start fetches the client and compiles
        for (int i = 1; i < perSide; i++) {
            DueTime.await(begun + i * cycle.toNanos() / perSide);
            for (Deployment deployment : deployments) {
                deployment.addApplicationToEachSide();
            }
        }
        for (Deployment deployment : deployments) {
            deployment.awaitApplications();
        }
    }

    private Rounds rounds(List<Deployment> deployments, Setup setup) {
        Map<Side, Figures> sides = new EnumMap<>(Side.class);
        deployments.forEach(deployment -> sides.putAll(deployment.figures()));
        sides.forEach((side, figures) ->
                setup.progress().println("  " + name() + ", " + side.name().toLowerCase(Locale.ROOT) + ": " + figures));
        return new Rounds(
                Stream.ofNullable(sides.get(Side.STOCK)).toList(),
                List.of(sides.get(Side.RAFTNS)),
                List.of(sides.get(Side.AGENT)));
    }
}
