package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicMapping;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes the brokers and queues of one topic ({@code TopicRouteData} on the wire). Lists stay in the order given;
 * a node orders them by the broker names alone, so that equal states give equal bytes.
 *
 * @param groups unmodifiable
 * @param queues unmodifiable
 * @param filterServers those of addresses in {@code groups}; sorted, unmodifiable, usually empty
 * @param mappings of a static topic; sorted, unmodifiable; left out of the body when empty
 * @param orderConfiguration {@code orderTopicConf}, as in {@code broker-name:queues;...}; left out of the body when
 *     null
 */
public record TopicRoute(
        List<RouteGroup> groups,
        List<RouteQueues> queues,
        SortedMap<BrokerAddress, List<String>> filterServers,
        SortedMap<BrokerName, TopicMapping> mappings,
        String orderConfiguration) {
    public TopicRoute {
        groups = Collections.unmodifiableList(new ArrayList<>(groups));
        queues = Collections.unmodifiableList(new ArrayList<>(queues));
        filterServers = Collections.unmodifiableSortedMap(new TreeMap<>(filterServers));
        mappings = Collections.unmodifiableSortedMap(new TreeMap<>(mappings));
    }
}
