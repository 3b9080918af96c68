package io.github.raftns.bench.outage;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.lab.comparison.NameServers;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Starts the NameServers of some sides. The sides with the same kind of server share them. */
final class SideServers {
    private static final String HEAP = "512m";

    private SideServers() {}

    static Map<Side, NameServers> start(
            List<Side> sides, String name, boolean withControllers, Launcher launcher, Resources resources)
            throws InterruptedException {
        Map<Side, NameServers> servers = new EnumMap<>(Side.class);
        for (boolean stock :
                sides.stream().map(Side::hasStockServers).distinct().toList()) {
            Server started = resources.add(
                    stock ? launcher.stock(name, HEAP, withControllers) : launcher.raftns(name, HEAP, withControllers),
                    Server::close);
            sides.stream()
                    .filter(side -> side.hasStockServers() == stock)
                    .forEach(side -> servers.put(side, started.servers()));
        }
        return servers;
    }
}
