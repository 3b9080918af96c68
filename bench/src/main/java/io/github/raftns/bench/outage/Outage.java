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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures one event on each {@link Side}. The sides with the same kind of NameServer share one set of servers and
 * brokers, and so one fault and one fence.
 *
 * @param earlyFence whether the nodes fence a silent broker after 5 s. That changes only the routes of unordered
 *     topics, so all topics are then named as such. Stock has no such setting, and is left out.
 */
public record Outage(Event event, boolean earlyFence) implements Scenario {
    /** This release of the client never leaves a NameServer that hangs. */
    public static final String OLD_CLIENT = "4.7.1";

    public static final String NEW_CLIENT = "5.5.1";
    private static final String HEAP = "512m";
    private static final Map<String, String> EARLY_FENCE = Map.of("raft.fenceAfter", "5s", "raft.probeAfter", "1s");

    /** This covers the early fence and the next poll. The usual limit must also cover a broker's lease of 120 s. */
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
        return event.title() + (earlyFence ? ", unordered, fenceAfter=5s" : "");
    }

    /**
     * In a fault, each client has a run of its own, because both together can overload two cores. The hung broker of the
     * README's chart is repeated with the chart's client.
     */
    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        List<String> clients = new ArrayList<>(List.of(OLD_CLIENT));
        if (event.isFault() && !earlyFence) {
            clients.addAll(Collections.nCopies(
                    event == Event.BROKER_HANGS ? setup.pace().rounds() : 1, NEW_CLIENT));
        }
        List<Map<ApplicationKind, Figures>> runs = new ArrayList<>();
        for (String client : clients) {
            runs.addAll(measure(List.of(this), client, setup));
        }
        return Rounds.ofOutage(runs);
    }

    /** Measures one run of each outage at the same time, and returns the results by the name of the benchmark. */
    public static Map<String, Rounds> runTogether(List<Outage> outages, Setup setup) throws InterruptedException {
        List<Map<ApplicationKind, Figures>> runs = measure(outages, OLD_CLIENT, setup);
        Map<String, Rounds> results = new LinkedHashMap<>();
        for (int i = 0; i < outages.size(); i++) {
            results.put(outages.get(i).name(), Rounds.ofOutage(List.of(runs.get(i))));
        }
        return results;
    }

    /**
     * Gives each outage its own servers, brokers and applications. No event begins until all of those have started.
     *
     * @return the figures of each outage, in their order
     */
    private static List<Map<ApplicationKind, Figures>> measure(List<Outage> outages, String client, Setup setup)
            throws InterruptedException {
        try (Resources resources = new Resources()) {
            List<List<Deployment>> deployments = new ArrayList<>();
            for (Outage outage : outages) {
                deployments.add(outage.deploy(client, setup, resources));
            }
            List<Deployment> all = deployments.stream().flatMap(List::stream).toList();
            for (Deployment deployment : all) {
                deployment.awaitBrokers();
            }
            setup.progress().println("  starting the applications");
            startApplications(all);
            for (Deployment deployment : all) {
                deployment.awaitApplications();
            }
            DueTime.after(Timeline.LEAD_IN);
            all.get(0).phases(new ApplicationKind(Side.RAFTNS, NEW_CLIENT)).awaitMomentOfEvent();

            setup.progress().println("  waiting for them to recover");
            for (Deployment deployment : all) {
                deployment.applyEvent();
            }
            while (!advance(all)) {
                DueTime.after(CHECK_INTERVAL);
            }
            return IntStream.range(0, outages.size())
                    .mapToObj(i -> outages.get(i).figures(deployments.get(i), setup))
                    .toList();
        }
    }

    private static boolean advance(List<Deployment> deployments) throws InterruptedException {
        boolean finished = true;
        for (Deployment deployment : deployments) {
            finished &= deployment.advance();
        }
        return finished;
    }

    private List<Deployment> deploy(String client, Setup setup, Resources resources) throws InterruptedException {
        Launcher launcher = setup.launcher();
        List<Deployment> deployments = new ArrayList<>();
        for (boolean stock : setup.withStock() && !earlyFence ? List.of(true, false) : List.of(false)) {
            Server servers = stock
                    ? launcher.stock(name(), HEAP)
                    : launcher.raftns(name(), HEAP, earlyFence ? EARLY_FENCE : Map.of());
            resources.add(servers, Server::close);
            List<ApplicationKind> kinds = kinds(client)
                    .filter(kind -> kind.side().hasStockServers() == stock)
                    .toList();
            deployments.add(resources.add(
                    new Deployment(
                            servers.servers(),
                            launcher.stockVersion(),
                            kinds,
                            event,
                            earlyFence,
                            setup.pace().applications(),
                            limit(setup.pace().outage())),
                    Deployment::close));
        }
        return deployments;
    }

    /** Resends make no difference to a change of routes or to the time of the fence. */
    private Stream<ApplicationKind> kinds(String client) {
        return Stream.of(Side.values())
                .filter(side ->
                        (event.isFault() && !earlyFence) || (side != Side.STOCK_AND_AGENT && side != Side.RESENDING))
                .map(side -> new ApplicationKind(side, client));
    }

    private Duration limit(Duration usual) {
        if (event.passes()) {
            return PASSING_LIMIT;
        }
        return earlyFence ? Collections.min(List.of(usual, EARLY_FENCE_LIMIT)) : usual;
    }

    /**
     * Starts the processes in turn, since a dozen starting JVMs would make lookups time out. Those with many producers
     * would slow the others' starts, and so follow them. Those whose applications start over a long cycle come last,
     * and together.
     */
    private static void startApplications(List<Deployment> deployments) throws InterruptedException {
        for (Turn turn : Turn.values()) {
            for (Deployment deployment : deployments) {
                for (ApplicationKind kind : deployment.kinds()) {
                    if (Turn.of(deployment, kind) == turn) {
                        StockApplication process = deployment.start(kind);
                        if (turn != Turn.LONG_CYCLE) {
                            process.awaitReady();
                        }
                    }
                }
            }
        }
    }

    private enum Turn {
        FEW_APPLICATIONS,
        MANY_PRODUCERS,
        LONG_CYCLE;

        static Turn of(Deployment deployment, ApplicationKind kind) {
            if (deployment.phases(kind).takesLong()) {
                return LONG_CYCLE;
            }
            return deployment.races(kind) ? MANY_PRODUCERS : FEW_APPLICATIONS;
        }
    }

    private Map<ApplicationKind, Figures> figures(List<Deployment> deployments, Setup setup) {
        Map<ApplicationKind, Figures> kinds = new LinkedHashMap<>();
        deployments.forEach(deployment -> kinds.putAll(deployment.figures()));
        kinds.forEach((kind, figures) -> setup.progress()
                .println("  " + name() + ", " + kind.side().title() + ", " + kind.client() + ": " + figures));
        return kinds;
    }
}
