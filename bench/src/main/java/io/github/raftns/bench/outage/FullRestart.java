package io.github.raftns.bench.outage;

import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RawMessageClient;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures how soon a real pair of brokers in controller mode takes messages again after it was killed with its only
 * server. The server starts first, and then either both brokers or only the master. The sides take turns, so that
 * neither competes with the other's start.
 */
public record FullRestart() implements Scenario {
    public static final String NAME = "failover-everything-restarts";

    private static final String GROUP = "pair";
    private static final String HEAP = "512m";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private record Pair(String side, NameServers servers, ControlledGroup group) {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return "a server and a pair restart";
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        Map<String, List<Figures>> rounds = Map.of(Setup.STOCK, new ArrayList<>(), Setup.OURS, new ArrayList<>());
        for (int round = 1; round <= setup.pace().rounds(); round++) {
            Map<String, Double> withBoth = restartNewPairs(setup, true);
            Map<String, Double> withMaster = restartNewPairs(setup, false);
            for (String side : withBoth.keySet()) {
                Figures figures = Figures.NONE
                        .with(Figure.SEND_AFTER_BOTH, withBoth.get(side))
                        .with(Figure.SEND_AFTER_MASTER, withMaster.get(side));
                rounds.get(side).add(setup.show(side, round, figures));
            }
        }
        return new Rounds(rounds.get(Setup.STOCK), rounds.get(Setup.OURS));
    }

    /**
     * Returns the seconds of each side. A pair is restarted only once: if stock's controller leaves the master its epoch,
     * the slave may find no point from which to copy the log, and never returns to the SyncStateSet.
     */
    private static Map<String, Double> restartNewPairs(Setup setup, boolean bothReturn) throws InterruptedException {
        Launcher launcher = setup.launcher().withSize(1);
        try (Resources resources = new Resources()) {
            List<Pair> pairs = new ArrayList<>();
            if (setup.withStock()) {
                Server server = resources.add(launcher.stock(NAME, HEAP, true), Server::close);
                pairs.add(deploy(Setup.STOCK, server.servers(), launcher));
            }
            Server server = resources.add(launcher.raftns(NAME, HEAP, true), Server::close);
            pairs.add(deploy(Setup.OURS, server.servers(), launcher));
            pairs.forEach(pair -> pair.group().awaitInSync());
            Map<String, Double> seconds = new LinkedHashMap<>();
            for (Pair pair : pairs) {
                seconds.put(pair.side(), restart(pair, bothReturn));
            }
            return seconds;
        }
    }

    private static Pair deploy(String side, NameServers servers, Launcher launcher) throws InterruptedException {
        servers.awaitLeadingController();
        BrokerSpec spec =
                BrokerSpec.master(launcher.stockVersion(), GROUP, ControlledGroup.joined(servers.addresses()));
        return new Pair(side, servers, ControlledGroup.start(servers.lab(), spec, 2, servers.controllers()));
    }

    /** Returns the seconds from the start of the server until a message is acknowledged. */
    private static double restart(Pair pair, boolean bothReturn) throws InterruptedException {
        List<StockBroker> brokers = pair.group().brokers();
        StockBroker master = pair.group().masterIn(pair.group().awaitInSync());
        StockBroker slave = brokers.get(1 - brokers.indexOf(master));
        awaitAcknowledgement(pair);
        RestartableProcess server = pair.servers().processes().get(0);
        server.kill(); // first, so that it holds no election between the deaths of the brokers
        master.process().kill();
        slave.process().kill();

        long begun = System.nanoTime();
        server.restart();
        pair.servers().awaitLeadingController();
        master.process().restart();
        if (bothReturn) {
            slave.process().restart();
        }
        awaitAcknowledgement(pair);
        return (System.nanoTime() - begun) / 1e9;
    }

    /** Reads the route before each attempt, so that no client's poll adds to the time. */
    private static void awaitAcknowledgement(Pair pair) {
        await("an acknowledged message under " + pair.side())
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    try (RawMessageClient client = new RawMessageClient(GROUP, RequestSigner.NONE)) {
                        Optional<HostPort> master =
                                client.routedMaster(pair.servers().addresses().get(0), GROUP);
                        return master.isPresent() && client.send(master.get(), 0, 0);
                    }
                });
    }
}
