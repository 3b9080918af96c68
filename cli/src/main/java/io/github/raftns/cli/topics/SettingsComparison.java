package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the settings that decide delivery among the masters of each cluster.
 *
 * @param unasked the reason for each master whose settings could not be read
 */
public record SettingsComparison(List<UnequalSetting> differences, SortedMap<BrokerName, String> unasked) {
    /** Holds the masters by their value of a setting. Equivalent values are grouped under the first one seen. */
    public record UnequalSetting(ClusterName cluster, DeliverySetting setting, Map<String, List<BrokerName>> masters) {}

    /** Asks all masters at once, except one that is alone in its cluster. */
    public static SettingsComparison read(
            BrokerConnector connector, List<RouteGroup> masters, Collection<DeliverySetting> ignored) {
        SortedMap<ClusterName, List<RouteGroup>> clusters =
                masters.stream().collect(Collectors.groupingBy(RouteGroup::cluster, TreeMap::new, Collectors.toList()));
        clusters.values().removeIf(cluster -> cluster.size() == 1);
        List<RouteGroup> asked =
                clusters.values().stream().flatMap(List::stream).toList();
        SortedMap<BrokerName, String> unasked = new TreeMap<>();
        SortedMap<ClusterName, SortedMap<BrokerName, BrokerSettings>> settings = new TreeMap<>();
        for (Reply reply : InFlight.all(asked, master -> ask(connector, master))) {
            if (reply.settings() == null) {
                unasked.put(reply.master().name(), reply.problem());
            } else {
                settings.computeIfAbsent(reply.master().cluster(), _ -> new TreeMap<>())
                        .put(reply.master().name(), reply.settings());
            }
        }
        List<UnequalSetting> differences = new ArrayList<>();
        settings.forEach((cluster, members) -> differences.addAll(differences(cluster, members)));
        differences.removeIf(difference -> ignored.contains(difference.setting()));
        return new SettingsComparison(differences, unasked);
    }

    /** Holds either the settings of a master, or why they could not be read. The other one is null. */
    private record Reply(RouteGroup master, BrokerSettings settings, String problem) {}

    private static Reply ask(BrokerConnector connector, RouteGroup master) {
        try {
            return new Reply(master, Broker.masterOf(connector, master).settings(), null);
        } catch (TopicsFailure failed) {
            return new Reply(master, null, failed.getMessage());
        }
    }

    static List<UnequalSetting> differences(ClusterName cluster, SortedMap<BrokerName, BrokerSettings> masters) {
        List<UnequalSetting> differences = new ArrayList<>();
        for (DeliverySetting setting : DeliverySetting.values()) {
            Map<String, String> firstValues = new HashMap<>();
            Map<String, List<BrokerName>> byValue = new LinkedHashMap<>();
            masters.forEach((name, settings) -> setting.valueIn(settings)
                    .map(value -> firstValues.computeIfAbsent(setting.meaningOf(value), meaning -> value))
                    .ifPresent(value -> byValue.computeIfAbsent(value, first -> new ArrayList<>())
                            .add(name)));
            if (byValue.size() > 1) {
                differences.add(new UnequalSetting(cluster, setting, byValue));
            }
        }
        return differences;
    }
}
