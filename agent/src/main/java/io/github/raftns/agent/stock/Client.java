package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stands for a part of RocketMQ that caches routes and sends by them: the {@link ClientInstance} of producers and
 * consumers, or a {@link ProxyInstance}.
 */
public abstract class Client {
    final ClientMembers members;
    final ClientVersion version;

    Client(ClientMembers members, ClientVersion version) {
        this.members = members;
        this.version = version;
    }

    public abstract boolean isRunning();

    /**
     * Wraps the remoting client that looks its routes up.
     *
     * @param extensions the ext-fields to add to every request of the agent
     */
    public abstract RemotingClient newRemotingClient(Map<String, String> extensions);

    /** Returns the remoting clients that carry its sends, which may include the given one. */
    public abstract List<RemotingClient> senders(RemotingClient ofLookups);

    public abstract HeartbeatSender newHeartbeatSender(RemotingClient ofLookups);

    /** Returns a new set of the topics that its producers or a proxy's clients have asked for, with their namespaces. */
    public abstract Set<String> requestedTopics();

    /** Forgets what it has cached about these topics while they had no route, if they have one now. */
    public abstract void evictEmptyRoutes(Set<String> topics);

    /** Looks the topic up and returns whether its cached route changed. It waits for the server, and maybe a lock. */
    public abstract boolean updateRoute(String topic);

    /** Returns the cached route, which callers can only compare with an earlier one. */
    public abstract Optional<Object> route(String topic);

    /** Returns a summary for each of these topics that has a cached route. */
    public final Map<String, RouteSummary> routeSummaries(Set<String> topics) {
        Map<String, RouteSummary> summaries = new HashMap<>();
        topics.forEach(topic -> route(topic).ifPresent(route -> summaries.put(topic, summarize(route))));
        return summaries;
    }

    private RouteSummary summarize(Object route) {
        RouteSummary summary = new RouteSummary(members.topicQueueMappingByBroker
                .<Map<?, ?>>map(field -> get(field, route))
                .orElse(null));
        for (Object broker : Reflection.<List<?>>call(members.getBrokerDatas, route)) {
            summary.addBroker(call(members.nameOfBrokerData, broker), call(members.getBrokerAddrs, broker));
        }
        for (Object queues : Reflection.<List<?>>call(members.getQueueDatas, route)) {
            summary.addQueues(
                    call(members.nameOfQueueData, queues),
                    call(members.getPerm, queues),
                    call(members.getReadQueueNums, queues));
        }
        return summary;
    }

    /** Returns whether the cached route looks like that of the default topic, which a producer uses for an unknown one. */
    public abstract boolean hasDefaultRoute(String topic);

    /** Prepares for {@link #topicQueues}. Until then the path of a send stays as it is. A second call does nothing. */
    public abstract void interceptSends();

    /** Returns a new list of the present queues of the topics that it sends to. */
    public abstract List<TopicQueues> topicQueues();

    /** Returns the {@code DefaultMQProducerImpl}s that send the application's messages. */
    abstract List<Object> applicationProducers();

    /** Returns the address under which routes show the broker that was dialled at this one. */
    abstract String addressInRoutes(String dialled);

    /** @param api an {@code MQClientAPIImpl} */
    final RemotingClient remotingClientOf(Object api, Map<String, String> extensions) {
        return new RemotingClient(members, call(members.getRemotingClient, api), extensions);
    }
}
