package io.github.raftns.bench.outage;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.lab.node.RaftnsNode;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Measures one event with gRPC clients behind RocketMQ's proxy. Stock NameServers and raftns take turns, since four
 * proxies with their clients would overload a small machine.
 */
public record ProxyOutage(ProxyEvent event) implements Scenario {
    /** As a pattern, this selects all these benchmarks and no others. */
    public static final String PART = "proxy";

    private static final String HEAP = "512m";

    /** This covers a fence, a lookup that times out, and the next refresh of the proxy's cache. */
    private static final Duration LIMIT = Duration.ofSeconds(45);

    @Override
    public String name() {
        return "outage-" + PART + "-" + event.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public String title() {
        return event.title();
    }

    @Override
    public Optional<String> part() {
        return Optional.of(PART);
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        Launcher launcher = setup.launcher();
        boolean elects = event == ProxyEvent.MASTER_KILLED;
        Map<ApplicationKind, Figures> kinds = new LinkedHashMap<>();
        if (setup.withStock()) {
            try (Server servers = launcher.stock(name(), HEAP, elects)) {
                kinds.putAll(measure(servers, List.of(Side.STOCK, Side.STOCK_AT_ITS_BEST), setup));
            }
        }
        try (Server servers = launcher.raftns(name(), HEAP, elects ? RaftnsNode.WITH_CONTROLLER : Map.of())) {
            kinds.putAll(measure(servers, List.of(Side.RAFTNS, Side.RAFTNS_AND_AGENT), setup));
        }
        return new Rounds(List.of(), List.of(), kinds);
    }

    private Map<ApplicationKind, Figures> measure(Server servers, List<Side> sides, Setup setup)
            throws InterruptedException {
        Map<ApplicationKind, Figures> kinds = new LinkedHashMap<>();
        new ProxyDeployment(servers, setup.launcher().stockVersion(), event, sides)
                .measure(Collections.min(List.of(LIMIT, setup.pace().outage())))
                .forEach((side, figures) -> {
                    kinds.put(new ApplicationKind(side, "grpc"), figures);
                    setup.progress().println("  " + name() + ", " + side.title() + ": " + figures);
                });
        return kinds;
    }
}
