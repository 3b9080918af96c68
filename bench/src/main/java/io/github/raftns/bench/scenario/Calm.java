package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.ProfiledCluster;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.ChangingBroker;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Measures whether a healthy cluster keeps its leader while the machine has no idle core. Every node is asked for routes
 * as fast as it answers, while a broker changes a topic 20 times a second.
 *
 * @param profile a value of {@code raft.profile}
 */
public record Calm(String profile) implements Scenario {
    private static final String HEAP = "1g";
    private static final Duration STEP = Duration.ofMinutes(1);
    private static final int CONNECTIONS = 16;
    private static final int PIPELINED = 32;
    private static final int CHANGES_PER_SECOND = 20;
    private static final String PREFIX = "full-load";
    private static final int TOPICS = 100;

    /** The changes of the first three seconds, which nodes that have just started may refuse. */
    private static final int COLD_CHANGES = 3 * CHANGES_PER_SECOND;

    @Override
    public String name() {
        return "calm-" + profile;
    }

    @Override
    public String title() {
        return "full load, " + profile + " profile";
    }

    /** Each minute is a round. */
    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        Duration step = Collections.min(List.of(STEP, setup.pace().calm()));
        long steps = setup.pace().calm().dividedBy(step);
        List<RequestSource> broker = List.of(new ChangingBroker(BrokerTable.of(0, PREFIX, TOPICS)));
        List<Figures> rounds = new ArrayList<>();
        try (Resources resources = new Resources()) {
            ProfiledCluster cluster =
                    resources.add(setup.launcher().profiled(name(), HEAP, profile), ProfiledCluster::close);
            List<HostPort> nodes = cluster.addresses();
            Load changes = resources.add(Load.connect(nodes.get(0), 1), Load::close);
            changes.untilAccepted(broker, LiveBrokers.AFTER_REFUSAL);
            ExecutorService threads =
                    resources.add(Executors.newFixedThreadPool(nodes.size()), ExecutorService::shutdownNow);
            List<Load> clients = new ArrayList<>();
            for (HostPort node : nodes) {
                clients.add(resources.add(Load.connect(node, CONNECTIONS), Load::close));
            }
            long term = cluster.term();
            while (rounds.size() < steps) {
                List<CompletableFuture<LoadResult>> lookups = clients.stream()
                        .map(client -> Blocking.on(threads, () -> lookUp(client, step)))
                        .toList();
                LoadResult changed = changes.open(broker, CHANGES_PER_SECOND, step);
                double rate = lookups.stream()
                        .mapToDouble(each -> each.join().perSecond())
                        .sum();
                requireWrites(changed, rounds.isEmpty() ? COLD_CHANGES : 0);
                long former = term;
                term = cluster.term();
                Figures figures = Figures.NONE
                        .with(Figure.ELECTIONS, (double) (term - former))
                        .with(Figure.REFUSALS, (double) changed.failures())
                        .with(Figure.LOOKUP_RATE, rate);
                rounds.add(figures);
                setup.progress().println("  minute " + rounds.size() + " of " + steps + ": " + figures);
            }
        }
        return new Rounds(List.of(), rounds);
    }

    private static LoadResult lookUp(Load client, Duration time) throws InterruptedException {
        Frames lookup = Frames.of(BrokerTable.lookup(BrokerTable.topic(PREFIX, 0)));
        return client.closed(lookup.sources(CONNECTIONS), PIPELINED, time).requireSuccess("lookups under full load");
    }

    /** A leader that writes nothing proves nothing. */
    private static void requireWrites(LoadResult changed, int excused) {
        if (changed.isFruitless() || changed.failures() > changed.answers() / 2 + excused) {
            throw new IllegalStateException(
                    changed.failures() + " of " + changed.answers() + " changes failed under full load");
        }
    }
}
