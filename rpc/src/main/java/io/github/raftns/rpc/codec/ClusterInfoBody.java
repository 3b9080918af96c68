package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.ClusterInfo;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.core.JsonParser;

/**
 * Encodes and decodes {@code ClusterInfo}, the reply body of {@code CLUSTER_INFO} (code 106), in the legacy dialect for
 * every client, as in stock. Any thread.
 *
 * <p>It reads token by token, because the Java client does without the mapper; see {@code JsonRecords}.
 */
public final class ClusterInfoBody {
    private static final int GROUP_BYTES = 192;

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
        return JsonBody.read(body.buffer(), "cluster info", ClusterInfoBody::read);
    }

    private static ClusterInfo read(JsonParser parser) throws BodyException {
        SortedMap<BrokerName, RouteGroup> groups = new TreeMap<>();
        SortedMap<ClusterName, SortedSet<BrokerName>> clusters = new TreeMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            boolean known = name.equals("brokerAddrTable") || name.equals("clusterAddrTable");
            if (!known || !JsonValues.startsObject(parser, name)) {
                parser.skipChildren();
                continue;
            }
            for (String key = parser.nextName(); key != null; key = parser.nextName()) {
                parser.nextToken();
                if (name.equals("brokerAddrTable")) {
                    groups.put(new BrokerName(key), GroupJson.read(parser, name));
                } else {
                    SortedSet<BrokerName> brokers = new TreeSet<>();
                    TextListJson.read(parser, name).forEach(broker -> brokers.add(new BrokerName(broker)));
                    clusters.put(new ClusterName(key), brokers);
                }
            }
        }
        return new ClusterInfo(groups, clusters);
    }
}
