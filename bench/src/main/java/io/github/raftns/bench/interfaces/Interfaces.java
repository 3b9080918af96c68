package io.github.raftns.bench.interfaces;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.scenario.Benchmark;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Setup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Times everything that a user can ask of the servers. One side runs at a time, because the heaps are large. */
public record Interfaces(Deployment deployment) implements Benchmark {
    public static final String PREFIX = "interfaces-";

    /** A watch of all topics fetches all routes. This many topics of all brokers together fit the heap. */
    private static final int WATCHED_QUEUES_MAX = 500_000;

    @Override
    public String name() {
        return PREFIX + deployment.name();
    }

    @Override
    public String title() {
        return deployment.name();
    }

    @Override
    public Map<String, Rounds> measure(Setup setup) throws InterruptedException {
        Path items = setup.launcher().installation().directory().resolve("kvConfig.json");
        Path backup = items.resolveSibling(name() + ".backup");
        try (BrokerPorts ports = new BrokerPorts()) {
            Commands.writeItems(deployment, items);
            Files.deleteIfExists(backup);
            Map<String, List<Figures>> stock = setup.withStock() ? timeStock(setup, ports, items) : Map.of();
            Map<String, Rounds> results = new LinkedHashMap<>();
            timeNodes(setup, ports, items, backup)
                    .forEach((what, ours) ->
                            results.put(name() + ", " + what, new Rounds(stock.getOrDefault(what, List.of()), ours)));
            return results;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Map<String, List<Figures>> timeStock(Setup setup, BrokerPorts ports, Path items)
            throws InterruptedException {
        try (Server server = setup.launcher().stock(name(), Map.of("kvConfigPath", items.toString()));
                Resources resources = new Resources()) {
            List<DeployedBroker> brokers = register(server, ports, resources);
            Timings timings = new Timings(server, setup, () -> brokers.forEach(DeployedBroker::queryDataVersion));
            timeRequests(timings, server, brokers);
            new Commands(timings, setup.launcher(), server).timeMqAdmin();
            return timings.rounds();
        }
    }

    private Map<String, List<Figures>> timeNodes(Setup setup, BrokerPorts ports, Path items, Path backup)
            throws InterruptedException {
        Timings timings;
        try (Server server = setup.launcher().raftns(name(), Launcher.STOCK_HEAP);
                Resources resources = new Resources()) {
            List<DeployedBroker> brokers = register(server, ports, resources);
            timings = new Timings(server, setup, () -> brokers.forEach(DeployedBroker::queryDataVersion));
            Commands commands = new Commands(timings, setup.launcher(), server);
            timings.once("ns import-kv", () -> commands.ns("import-kv", items.toString()));
            timeRequests(timings, server, brokers);
            NodeCalls calls = new NodeCalls(timings, server.servers().nodes().getLast());
            calls.timeHttp();
            calls.timeClient(deployment.brokers() * deployment.topicsOf(0).count() <= WATCHED_QUEUES_MAX);
            commands.timeNs();
            timings.once("ns backup", () -> commands.ns("backup", backup.toString()));
            timings.once("a node restarts", () -> server.restart(Deployment.TOPIC));
        }
        timings.once("a node starts from the backup", () -> restore(setup.launcher(), backup));
        return timings.rounds();
    }

    private List<DeployedBroker> register(Server server, BrokerPorts ports, Resources resources) {
        List<DeployedBroker> brokers = new ArrayList<>();
        for (int number = 0; number < deployment.brokers(); number++) {
            brokers.add(resources.add(
                    new DeployedBroker(deployment, number, ports.open(), server.addresses()), DeployedBroker::close));
            brokers.getLast().start();
        }
        return brokers;
    }

    private static void timeRequests(Timings timings, Server server, List<DeployedBroker> brokers)
            throws InterruptedException {
        try (Connections servers = new Connections(server.addresses())) {
            StockRequests requests = new StockRequests(timings, servers, brokers);
            requests.timeReads();
            requests.timeWrites();
            requests.timeReadsAfterChanges();
        }
    }

    private void restore(Launcher launcher, Path backup) throws InterruptedException {
        Map<String, String> settings = Map.of("raft.restoreFrom", backup.toString());
        try (Server restored = launcher.withSize(1).raftns(name() + "-restored", Launcher.STOCK_HEAP, settings)) {
            Server.route(restored.addresses().getFirst(), Deployment.TOPIC);
        }
    }
}
