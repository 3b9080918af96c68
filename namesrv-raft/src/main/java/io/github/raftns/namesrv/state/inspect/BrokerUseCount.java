package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.BrokerUse;
import io.github.raftns.rpc.wire.BrokerApplications;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts the applications at this node that send to each broker name, and those that avoid it. Names that are not
 * registered are left out, so a client cannot create arbitrary metric series.
 */
public final class BrokerUseCount {
    private final Set<String> registered;

    public BrokerUseCount(RouteView view) {
        registered = view.groups().stream().map(group -> group.name().value()).collect(Collectors.toSet());
    }

    public List<BrokerApplications> count(List<ClientProfile> connections) {
        SortedMap<String, BrokerApplications.Builder> counts = new TreeMap<>();
        connections.stream()
                .collect(Collectors.groupingBy(ClientProfile::brokers, Collectors.summingInt(connection -> 1)))
                .forEach((use, applications) -> {
                    Set<String> avoided = use.avoidedNames();
                    use.usedNames().stream().filter(registered::contains).forEach(name -> {
                        BrokerApplications.Builder count = counts.computeIfAbsent(
                                name, first -> BrokerApplications.newBuilder().setBroker(name));
                        count.setApplications(count.getApplications() + applications);
                        count.setAvoiding(count.getAvoiding() + (avoided.contains(name) ? applications : 0));
                    });
                });
        return counts.values().stream().map(BrokerApplications.Builder::build).toList();
    }

    List<String> avoidedBy(BrokerUse use) {
        return use.avoidedNames().stream().filter(registered::contains).toList();
    }
}
