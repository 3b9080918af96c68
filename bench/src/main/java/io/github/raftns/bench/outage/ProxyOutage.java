package io.github.raftns.bench.outage;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.lab.comparison.NameServers;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Measures one event with gRPC clients behind RocketMQ's proxy. All sides share their brokers, and so one fault. Only under
 * failover do stock and raftns take turns, since a broker has one controller.
 */
public record ProxyOutage(ProxyEvent event) implements Scenario {
    /** As a pattern, this selects all these benchmarks and no others. */
    public static final String PART = "proxy";

    private static final List<Side> SIDES =
            List.of(Side.STOCK, Side.STOCK_AT_ITS_BEST, Side.RAFTNS, Side.RAFTNS_AT_ITS_BEST, Side.RAFTNS_AND_AGENT);

    /** This covers a fence, a lookup that times out, and the next refresh of the proxy's cache. */
    private static final Duration LIMIT = Duration.ofSeconds(45);

    @Override
    public String name() {
        return Scenario.nameOf("outage-" + PART, event);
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
        Collection<List<Side>> turns = SIDES.stream()
                .filter(side -> setup.withStock() || !side.hasStockServers())
                .collect(Collectors.groupingBy(
                        side -> elects() && !side.hasStockServers(), TreeMap::new, Collectors.toList()))
                .values();
        Map<ApplicationKind, Figures> kinds = new LinkedHashMap<>();
        for (List<Side> sides : turns) {
            try (Resources resources = new Resources()) {
                kinds.putAll(measure(SideServers.start(sides, name(), elects(), setup.launcher(), resources), setup));
            }
        }
        return Rounds.ofOutage(List.of(kinds));
    }

    private boolean elects() {
        return event == ProxyEvent.MASTER_KILLED;
    }

    private Map<ApplicationKind, Figures> measure(Map<Side, NameServers> servers, Setup setup)
            throws InterruptedException {
        Map<ApplicationKind, Figures> kinds = new LinkedHashMap<>();
        new ProxyDeployment(servers, setup.launcher().stockVersion(), event)
                .measure(Collections.min(List.of(LIMIT, setup.pace().outage())))
                .forEach((side, figures) -> {
                    kinds.put(new ApplicationKind(side, "grpc"), figures);
                    setup.progress().println("  " + name() + ", " + side.title() + ": " + figures);
                });
        return kinds;
    }
}
