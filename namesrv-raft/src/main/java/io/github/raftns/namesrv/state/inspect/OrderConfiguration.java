package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.view.Configuration;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.OrderQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Holds a route's {@code orderTopicConf}, such as {@code broker-a:8;broker-b:8}. A stock producer takes its queues from
 * that alone, and ignores the permissions in the route.
 *
 * @param queues the number of queues by broker name, where it is positive; empty if a producer cannot parse the text
 */
public record OrderConfiguration(String text, SortedMap<String, Integer> queues) {
    static Optional<OrderConfiguration> of(TopicRoute route) {
        return Optional.ofNullable(route.orderConfiguration())
                .filter(text -> !text.isEmpty())
                .map(OrderConfiguration::parse);
    }

    private static OrderConfiguration parse(String text) {
        return new OrderConfiguration(text, OrderQueues.parse(text));
    }

    /** Returns the one that the topic's route has, without building that route. */
    static Optional<OrderConfiguration> of(TopicName topic, RouteView view) {
        Configuration cluster = view.configuration();
        SortedMap<String, KvValue> items = cluster.items(KvNamespace.ORDER_TOPIC_CONFIG);
        if (items == null || !cluster.settings().isOn(ClusterSetting.ORDER_MESSAGE_ENABLE)) {
            return Optional.empty();
        }
        return Optional.ofNullable(items.get(topic.value()))
                .map(KvValue::text)
                .filter(text -> !text.isEmpty())
                .map(OrderConfiguration::parse);
    }

    /** Returns the topics whose producers send to this broker name even while it is drained, sorted. */
    public static List<String> topicsSentTo(BrokerName broker, RouteView view) {
        return view.topicsOf(broker).names().stream()
                .filter(topic -> of(topic, view)
                        .filter(order -> order.names(broker.value()))
                        .isPresent())
                .map(TopicName::value)
                .sorted()
                .toList();
    }

    boolean names(String broker) {
        return queues.containsKey(broker);
    }
}
