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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures one event with gRPC clients behind RocketMQ's proxy. */
public record ProxyOutage(ProxyEvent event) implements Scenario {
    /** As a pattern, this selects all these benchmarks and no others. */
    public static final String PART = "proxy";

    private static final List<Side> SIDES =
            List.of(Side.STOCK, Side.STOCK_AT_ITS_BEST, Side.RAFTNS, Side.RAFTNS_AT_ITS_BEST, Side.RAFTNS_AND_AGENT);

    /**
     * This covers a fence, a lookup that times out, and the next refresh of the proxy's cache. It does not cover a hung
     * broker's lease, for which the sides with default settings wait.
     */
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
        Map<ApplicationKind, Figures> kinds = new LinkedHashMap<>();
        for (List<Side> sides : turns(setup.withStock())) {
            try (Resources resources = new Resources()) {
                kinds.putAll(measure(SideServers.start(sides, name(), elects(), setup.launcher(), resources), setup));
            }
        }
        return Rounds.ofOutage(List.of(kinds));
    }

    /**
     * Returns the sides that run together. A hang takes long, so all sides share it. In the other events each side runs
     * alone, because the work that they cause in five proxies at once can keep two slow cores so busy that the brokers
     * refuse sends. Under failover, a broker also has only one controller.
     */
    private List<List<Side>> turns(boolean withStock) {
        List<Side> sides = SIDES.stream()
                .filter(side -> withStock || !side.hasStockServers())
                .toList();
        return switch (event) {
            case ONLY_BROKER_PAUSES, BROKER_HANGS, HOST_HANGS -> List.of(sides);
            case MASTER_KILLED, DRAIN, NEW_TOPIC -> sides.stream().map(List::of).toList();
        };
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
