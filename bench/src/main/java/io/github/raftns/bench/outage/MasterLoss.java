package io.github.raftns.bench.outage;

import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Measures how soon a real pair of brokers in controller mode takes messages again after its master fails, under stock
 * NameServers with controllers and under raftns. Both producers have the agent. The sides take turns, so that neither
 * competes with the other's failover.
 *
 * @param hangs whether the master is paused, and not killed
 * @param withLeader whether the server that elects masters hangs too
 */
public record MasterLoss(String name, String title, boolean hangs, boolean withLeader) implements Scenario {
    public static final MasterLoss KILLED =
            new MasterLoss("failover-master-killed", "a master is killed", false, false);
    public static final MasterLoss HANGS = new MasterLoss("failover-master-hangs", "a master hangs", true, false);
    public static final MasterLoss HANGS_WITH_LEADER =
            new MasterLoss("failover-master-and-leader-hang", "a master and the leader hang", true, true);

    private static final String GROUP = "pair";
    private static final String HEAP = "512m";
    private static final int SENDS_PER_SECOND = 10;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** The period of a broker's registration and of a client's own poll. All other timers are shorter. */
    private static final int CYCLE_MILLIS = 30_000;

    private record Pair(NameServers servers, ControlledGroup group, StockApplication producer, List<Figures> rounds) {}

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        try (Resources resources = new Resources()) {
            List<Pair> pairs = new ArrayList<>();
            pairs.add(deploy(
                    resources
                            .add(setup.launcher().raftns(name, HEAP, true), Server::close)
                            .servers(),
                    setup));
            if (setup.withStock()) {
                pairs.add(deploy(
                        resources
                                .add(setup.launcher().stock(name, HEAP, true), Server::close)
                                .servers(),
                        setup));
            }
            for (int round = 0; round < setup.pace().rounds(); round++) {
                for (Pair pair : pairs) {
                    pair.group().brokers().stream()
                            .map(StockBroker::process)
                            .filter(process -> !process.isRunning())
                            .forEach(RestartableProcess::restart);
                }
                pairs.forEach(pair -> pair.group().awaitInSync());
                for (int turn = 0; turn < pairs.size(); turn++) {
                    Pair pair = pairs.get((round + turn) % pairs.size());
                    pair.rounds().add(measure(pair, setup.pace().rounds()));
                }
                setup.progress()
                        .println("  raftns, then stock: "
                                + pairs.stream()
                                        .map(pair ->
                                                pair.rounds().get(pair.rounds().size() - 1))
                                        .toList());
            }
            return new Rounds(
                    setup.withStock() ? pairs.get(1).rounds() : List.of(),
                    pairs.get(0).rounds());
        }
    }

    private static Pair deploy(NameServers servers, Setup setup) throws InterruptedException {
        String addresses = ControlledGroup.joined(servers.addresses());
        ControlledGroup group = ControlledGroup.start(
                servers.lab(),
                BrokerSpec.master(setup.launcher().stockVersion(), GROUP, addresses),
                2,
                servers.controllers());
        StockApplication producer = StockApplication.start(
                servers.lab(),
                ApplicationSpec.of("5.5.1", addresses).withAgent().sending(SendMode.SYNC, GROUP, SENDS_PER_SECOND));
        return new Pair(servers, group, producer, new ArrayList<>());
    }

    /**
     * Gives each round its own part of the cycle, and a random moment in that part. Otherwise the median of a few rounds
     * would mostly show where the faults happened to fall in that cycle.
     */
    private static Duration timeUntilFault(int round, int rounds) {
        int part = CYCLE_MILLIS / rounds;
        int moment = round * part + ThreadLocalRandom.current().nextInt(part);
        return Duration.ofMillis(Math.floorMod(moment - System.currentTimeMillis(), CYCLE_MILLIS));
    }

    private Figures measure(Pair pair, int rounds) throws InterruptedException {
        firstSuccessAfter(System.currentTimeMillis(), pair.producer());
        DueTime.after(timeUntilFault(pair.rounds().size(), rounds));
        StockBroker master = pair.group().masterIn(pair.group().awaitInSync());
        StockBroker slave =
                pair.group().brokers().get(1 - pair.group().brokers().indexOf(master));
        // A node that has just resumed may still name itself to brokers.
        int leader = pair.servers()
                .cluster()
                .map(nodes -> nodes.nodes().indexOf(nodes.awaitLeader(LIMIT)))
                .orElseGet(pair.servers()::awaitLeadingController);
        HostPort follower = pair.servers().addresses().get(leader == 0 ? 1 : 0);
        List<RestartableProcess> paused = new ArrayList<>(hangs ? List.of(master.process()) : List.of());
        if (withLeader) {
            paused.add(pair.servers().processes().get(leader));
        }
        Pattern routed =
                Pattern.compile("[{,]\"?0\"?:\"" + Pattern.quote(slave.address().toString()));
        try (RouteChange change = new RouteChange(follower, GROUP, routed.asPredicate())) {
            long faultMillis = System.currentTimeMillis();
            paused.forEach(RestartableProcess::pause);
            if (!hangs) {
                master.process().kill();
            }
            long sentMillis = firstSuccessAfter(System.currentTimeMillis(), pair.producer());
            long routedMillis = await("the new master in the route")
                    .atMost(LIMIT)
                    .until(change::millis, OptionalLong::isPresent)
                    .getAsLong();
            for (RestartableProcess process : paused) {
                process.resume();
            }
            if (hangs) {
                pair.group().awaitInSync();
            }
            return Figures.NONE
                    .with(Figure.MASTER_ROUTED, (routedMillis - faultMillis) / 1e3)
                    .with(Figure.FIRST_SEND, (sentMillis - faultMillis) / 1e3);
        }
    }

    /** Returns when the first send that began after that time was acknowledged. */
    private static long firstSuccessAfter(long millis, StockApplication producer) {
        return await("a successful send")
                .atMost(LIMIT)
                .until(
                        () -> producer.sends().stream()
                                .filter(send -> !send.failed() && send.startMillis() > millis)
                                .mapToLong(Send::endMillis)
                                .min(),
                        OptionalLong::isPresent)
                .getAsLong();
    }
}
