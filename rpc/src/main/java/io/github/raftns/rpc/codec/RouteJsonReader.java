package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads a {@code TopicRouteData} as clients get it, in either dialect. One thread, one body.
 *
 * <p>It reads token by token, because the Java client does without the mapper; see {@code JsonRecords}.
 */
final class RouteJsonReader {
    private final List<RouteGroup> groups = new ArrayList<>();
    private final List<RouteQueues> queues = new ArrayList<>();
    private final SortedMap<BrokerAddress, List<String>> filterServers = new TreeMap<>();
    private final SortedMap<BrokerName, TopicMapping> mappings = new TreeMap<>();
    private String orderConfiguration;

    static TopicRoute read(JsonParser parser) throws BodyException {
        return new RouteJsonReader().route(parser);
    }

    private TopicRoute route(JsonParser parser) throws BodyException {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "brokerDatas" -> groups(parser, name);
                case "queueDatas" -> queues(parser, name);
                case "filterServerTable" -> filterServers(parser, name);
                case "topicQueueMappingByBroker" -> mappings(parser, name);
                case "orderTopicConf" -> orderConfiguration = JsonValues.text(parser, name);
                default -> parser.skipChildren();
            }
        }
        return new TopicRoute(groups, queues, filterServers, mappings, orderConfiguration);
    }

    private void groups(JsonParser parser, String where) throws BodyException {
        if (JsonValues.startsArray(parser, where)) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                groups.add(GroupJson.read(parser, where));
            }
        }
    }

    private void queues(JsonParser parser, String where) throws BodyException {
        if (JsonValues.startsArray(parser, where)) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                queues.add(TopicQueuesBody.readQueues(parser));
            }
        }
    }

    private void filterServers(JsonParser parser, String where) throws BodyException {
        if (JsonValues.startsObject(parser, where)) {
            for (String key = parser.nextName(); key != null; key = parser.nextName()) {
                parser.nextToken();
                filterServers.put(new BrokerAddress(key), TextListJson.read(parser, where));
            }
        }
    }

    private void mappings(JsonParser parser, String where) throws BodyException {
        if (JsonValues.startsObject(parser, where)) {
            for (String key = parser.nextName(); key != null; key = parser.nextName()) {
                parser.nextToken();
                if (JsonValues.startsObject(parser, where)) {
                    // The queues are not counted, because the frame limit already bounds a node's reply.
                    mappings.put(
                            new BrokerName(key),
                            MappingJson.read(parser, null, () -> {}).toMapping());
                }
            }
        }
    }
}
