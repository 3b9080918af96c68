package io.github.raftns.bench.outage;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures one event on each {@link Side}. The sides with the same kind of NameServer share one set of servers and
 * brokers, and so one fault and one fence.
 *
 * @param earlyFence whether the nodes fence a silent broker after 5 s; stock has no such setting and is then left out
 */
public record Outage(Event event, boolean earlyFence) implements Scenario {
    /** This release of the client never leaves a NameServer that hangs. */
    public static final String OLD_CLIENT = "4.7.1";

    public static final String NEW_CLIENT = "5.5.1";
    private static final String HEAP = "512m";
    private static final Map<String, String> EARLY_FENCE = Map.of("raft.fenceAfter", "5s", "raft.probeAfter", "1s");

    /** This covers the early fence and the next poll. The usual limit must also cover stock's expiry of 120 s. */
    private static final Duration EARLY_FENCE_LIMIT = Duration.ofSeconds(60);

    /** This leaves 30 s for a broker to be used again after its fault has passed. */
    private static final Duration PASSING_LIMIT = Event.PASSES_AFTER.plusSeconds(30);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    @Override
    public String name() {
        return Scenario.nameOf("outage", event) + (earlyFence ? "-5s" : "");
    }

    @Override
    public String title() {
        return event.title() + (earlyFence ? ", fenceAfter=5s" : "");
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
            startApplications(all);
            for (Deployment deployment : all) {
                deployment.awaitApplications();
            }
            DueTime.after(Timeline.LEAD_IN);
            all.get(0).phases(Side.RAFTNS).awaitMomentOfEvent();

            setup.progress().println("  waiting for them to recover");
            for (Deployment deployment : all) {
                deployment.applyEvent();
            }
            while (!advance(all)) {
                DueTime.after(CHECK_INTERVAL);
            }
            Map<String, Rounds> results = new LinkedHashMap<>();
            deployments.forEach((outage, own) -> results.put(outage.name(), outage.rounds(own, setup)));
            return results;
        }
    }

    private static boolean advance(List<Deployment> deployments) throws InterruptedException {
        boolean finished = true;
        for (Deployment deployment : deployments) {
            finished &= deployment.advance();
        }
        return finished;
    }

    private List<Deployment> deploy(Setup setup, Resources resources) throws InterruptedException {
        Launcher launcher = setup.launcher();
        List<Deployment> deployments = new ArrayList<>();
        for (boolean stock : setup.withStock() && !earlyFence ? List.of(true, false) : List.of(false)) {
            Server servers = stock
                    ? launcher.stock(name(), HEAP)
                    : launcher.raftns(name(), HEAP, earlyFence ? EARLY_FENCE : Map.of());
            resources.add(servers, Server::close);
            List<ApplicationKind> kinds = kinds().filter(kind -> kind.side().hasStockServers() == stock)
                    .toList();
            deployments.add(resources.add(
                    new Deployment(
                            servers.servers(),
                            launcher.stockVersion(),
                            kinds,
                            event,
                            setup.pace().applications(),
                            limit(setup.pace().outage())),
                    Deployment::close));
        }
        return deployments;
    }

    /** The client's release and resends make no difference to a change of routes or to the time of the fence. */
    private Stream<ApplicationKind> kinds() {
        if (!event.isFault() || earlyFence) {
            return Stream.of(
                            Side.STOCK,
                            Side.STOCK_AT_ITS_BEST,
                            Side.RAFTNS,
                            Side.RAFTNS_AT_ITS_BEST,
                            Side.RAFTNS_AND_AGENT)
                    .map(side -> new ApplicationKind(side, OLD_CLIENT));
        }
        return Stream.of(OLD_CLIENT, NEW_CLIENT)
                .flatMap(client -> Stream.of(Side.values()).map(side -> new ApplicationKind(side, client)));
    }

    private Duration limit(Duration usual) {
        if (event.passes()) {
            return PASSING_LIMIT;
        }
        return earlyFence ? Collections.min(List.of(usual, EARLY_FENCE_LIMIT)) : usual;
    }

    /**
     * Starts the processes in turn, since a dozen starting JVMs would make lookups time out. Those whose applications
     * start over a long cycle come last, and together.
     */
    private static void startApplications(List<Deployment> deployments) throws InterruptedException {
        for (boolean takesLong : List.of(false, true)) {
            for (Deployment deployment : deployments) {
                for (ApplicationKind kind : deployment.kinds()) {
                    if (deployment.phases(kind.side()).takesLong() == takesLong) {
                        StockApplication process = deployment.start(kind);
                        if (!takesLong) {
                            process.awaitReady();
                        }
                    }
                }
            }
        }
    }

    private Rounds rounds(List<Deployment> deployments, Setup setup) {
        Map<ApplicationKind, Figures> kinds = new LinkedHashMap<>();
        deployments.forEach(deployment -> kinds.putAll(deployment.figures()));
        kinds.forEach((kind, figures) -> setup.progress()
                .println("  " + name() + ", " + kind.side().title() + ", " + kind.client() + ": " + figures));
        return new Rounds(List.of(), List.of(), kinds);
    }
}
