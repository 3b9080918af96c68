package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ListText;
import io.github.raftns.rpc.model.Printable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the copy of one master's topics to others, and carries those plans out if asked. Planning writes nothing. */
public final class Spread {
    private final NameServers servers;
    private final BrokerConnector connector;
    private final SpreadRequest request;
    private final Progress progress;
    private final RouteGroup source;
    private final List<Target> targets = new ArrayList<>();

    private record Target(RouteGroup group, SpreadFacts facts, SpreadPlan plan) {}

    public Spread(NameServers servers, BrokerConnector connector, SpreadRequest request, Progress progress) {
        this.servers = servers;
        this.connector = connector;
        this.request = request;
        this.progress = progress;
        List<String> warnings = new ArrayList<>();
        Placement placement =
                Placement.read(servers, progress).withTopicsInUse(connector, request.source()::equals, warnings::add);
        source = placement.master(request.source(), servers);
        SortedMap<BrokerName, RouteGroup> groups = new TreeMap<>();
        request.targets().stream()
                .flatMap(typed -> namesIn(typed, placement))
                .forEach(name -> groups.put(name, requireTarget(placement.master(name, servers))));
        SpreadFactsReader reader = new SpreadFactsReader(servers, connector, placement, request, progress);
        for (RouteGroup group : groups.values()) {
            SpreadFacts facts = reader.read(group);
            targets.add(new Target(group, facts, new SpreadPlanner(facts, request, groups.keySet()).plan()));
        }
        warnings.forEach(progress::warn); // only now, so that a failure above is the only message
    }

    /** A broker's name may itself contain a blank or a comma. */
    private static Stream<BrokerName> namesIn(BrokerName typed, Placement placement) {
        try {
            List<String> items = placement.names().contains(typed.value()) ? List.of() : ListText.items(typed.value());
            return items.isEmpty()
                    ? Stream.of(typed)
                    : items.stream()
                            .map(item ->
                                    Printable.resolve(item, placement.names()).orElse(item))
                            .map(BrokerName::new);
        } catch (IllegalArgumentException mistyped) {
            throw new TopicsFailure(mistyped.getMessage());
        }
    }

    private RouteGroup requireTarget(RouteGroup target) {
        if (target.name().equals(source.name())) {
            throw new TopicsFailure(source.name() + " is the source; remove it from --to");
        }
        if (!source.cluster().equals(target.cluster())
                && request.topics().named().isEmpty()) {
            throw new TopicsFailure(source.name() + " is in the cluster " + source.cluster() + ", and " + target.name()
                    + " in " + target.cluster() + "; to copy between clusters, name each topic with --topic");
        }
        return target;
    }

    /** Returns one plan for each target, sorted by the target's name. */
    public List<SpreadPlan> plans() {
        return targets.stream().map(Target::plan).toList();
    }

    /**
     * Runs all plans side by side, so that the failure of one target does not stop the others.
     *
     * @param wait how long consumers get to find the new queues
     */
    public Map<BrokerName, SpreadResult> apply(Duration wait) {
        return InFlight.all(targets, target -> Map.entry(target.group().name(), run(target, wait))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private SpreadResult run(Target target, Duration wait) {
        NameServers own = servers.copy();
        Progress reported = targets.size() > 1 ? progress.of(target.group().name()) : progress;
        MasterPair masters = new MasterPair(
                own,
                connector,
                Broker.masterOf(connector, source),
                Broker.masterOf(connector, target.group()),
                reported);
        return new SpreadRun(own, masters, target.facts(), target.plan(), request.excludedGroups(), reported).run(wait);
    }
}
