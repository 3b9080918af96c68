package io.github.raftns.rpc.codec;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.github.raftns.rpc.message.ClusterInfo;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Encodes and decodes {@code ClusterInfo}, the reply body of {@code CLUSTER_INFO} (code 106), in the legacy dialect for
 * every client, as in stock. Any thread.
 */
public final class ClusterInfoBody {
    private static final int GROUP_BYTES = 192;

    record Tables(
            @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.FAIL)
            Map<String, Group> brokerAddrTable,

            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, List<String>> clusterAddrTable) {
        ClusterInfo toInfo() {
            SortedMap<BrokerName, RouteGroup> groups = new TreeMap<>();
            brokerAddrTable.forEach((name, group) -> groups.put(new BrokerName(name), group.toGroup()));
            SortedMap<ClusterName, SortedSet<BrokerName>> clusters = new TreeMap<>();
            clusterAddrTable.forEach((cluster, names) -> clusters.put(
                    new ClusterName(cluster),
                    Stream.ofNullable(names)
                            .flatMap(List::stream)
                            .filter(Objects::nonNull)
                            .map(BrokerName::new)
                            .collect(Collectors.toCollection(TreeSet::new))));
            return new ClusterInfo(groups, clusters);
        }
    }

    record Group(
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<Long, String> brokerAddrs,
            String brokerName,
            String cluster,
            boolean enableActingMaster,
            String zoneName) {
        RouteGroup toGroup() {
            SortedMap<BrokerId, BrokerAddress> addresses = new TreeMap<>();
            brokerAddrs.forEach((id, address) -> addresses.put(new BrokerId(id), new BrokerAddress(address)));
            return new RouteGroup(
                    new BrokerName(brokerName), new ClusterName(cluster), addresses, enableActingMaster, zoneName);
        }
    }

    private ClusterInfoBody() {}

    public static EncodedBody encode(ClusterInfo info) {
        BodyText json = new BodyText(BodyDialect.LEGACY, 64 + info.groups().size() * GROUP_BYTES);
        json.structure("{\"brokerAddrTable\":{");
        boolean first = true;
        for (Map.Entry<BrokerName, RouteGroup> row : info.groups().entrySet()) {
            if (!first) {
                json.comma();
            }
            first = false;
            json.key(row.getKey().value());
            GroupJson.write(json, row.getValue());
        }
        json.structure("},\"clusterAddrTable\":{");
        first = true;
        for (Map.Entry<ClusterName, SortedSet<BrokerName>> row : info.clusters().entrySet()) {
            if (!first) {
                json.comma();
            }
            first = false;
            json.key(row.getKey().value());
            TextListJson.write(
                    json, () -> row.getValue().stream().map(BrokerName::value).iterator());
        }
        return json.structure("}}").toBody();
    }

    /** @throws BodyException if the body is not a valid {@code ClusterInfo} */
    public static ClusterInfo decode(EncodedBody body) throws BodyException {
        return JsonRecords.decode(body, "cluster info", Tables.class, Tables::toInfo);
    }
}
