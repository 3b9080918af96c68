package io.github.raftns.bench.outage;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Resources;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.lab.comparison.NameServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures what one route table is worth, without the agent. The same two brokers register with three stock servers and
 * with three nodes, and each side has topics of its own on them.
 */
public record TableOutage(TableEvent event) implements Scenario {
    /** As a pattern, this selects all these benchmarks and no others. */
    public static final String PART = "tables";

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

    /**
     * Repeats the events of the README's chart. A split leaves nothing behind, so it is repeated on the same processes.
     * A restart leaves auto-created topics, and needs new ones.
     */
    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        int rounds = setup.pace().rounds();
        List<Map<ApplicationKind, Figures>> runs = new ArrayList<>();
        for (int deployment = 0; deployment < (event == TableEvent.ALL_RESTART ? rounds : 1); deployment++) {
            runs.addAll(deployAndMeasure(setup, event == TableEvent.SPLIT ? rounds : 1));
        }
        return Rounds.ofOutage(runs);
    }

    private List<Map<ApplicationKind, Figures>> deployAndMeasure(Setup setup, int times) throws InterruptedException {
        try (Resources resources = new Resources()) {
            List<Side> sides = Stream.of(Side.values())
                    .filter(side -> !side.hasAgent() && (setup.withStock() || !side.hasStockServers()))
                    .toList();
            Map<Side, NameServers> servers = SideServers.start(sides, name(), false, setup.launcher(), resources);
            TableDeployment deployment = new TableDeployment(servers, event, setup, resources);
            List<Map<ApplicationKind, Figures>> runs = new ArrayList<>();
            while (runs.size() < times) {
                Map<ApplicationKind, Figures> kinds = new LinkedHashMap<>();
                deployment.measure().forEach((side, figures) -> {
                    kinds.put(new ApplicationKind(side, Outage.NEW_CLIENT), figures);
                    setup.progress().println("  " + name() + ", " + side.title() + ": " + figures);
                });
                runs.add(kinds);
            }
            return runs;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
