package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Wraps an {@code MQClientInstance}, which holds the routes and connections of some producers and consumers. Two wrappers
 * of one instance are equal.
 */
public final class ClientInstance {
    /** Marks the queues of a topic from which brokers create others, normally {@code TBW102}. */
    private static final int PERM_INHERIT = 1;

    private final ClientMembers members;
    private final ClientVersion version;
    private final Object instance;

    ClientInstance(ClientMembers members, ClientVersion version, Object instance) {
        this.members = members;
        this.version = version;
        this.instance = instance;
    }

    public boolean isRunning() {
        Enum<?> state = get(members.serviceState, instance);
        return state.name().equals("RUNNING");
    }

    /** @param marks the ext-fields to add to every request of the agent */
    public RemotingClient newRemotingClient(Map<String, String> marks) {
        return new RemotingClient(
                members, call(members.getRemotingClient, call(members.getMQClientAPIImpl, instance)), marks);
    }

    public BusyRetry newBusyRetry(RemotingClient remoting) {
        return new BusyRetry(members, version, values(members.producerTable), remoting);
    }

    /** Returns the topics that its producers have sent to, with their namespaces. */
    public Set<String> publishedTopics() {
        Set<String> topics = new HashSet<>();
        values(members.producerTable).forEach(producer -> topics.addAll(call(members.getPublishTopicList, producer)));
        return topics;
    }

    /** Returns the topics of its consumers, with their namespaces, retry topics included. */
    public Set<String> subscribedTopics() {
        Set<String> topics = new HashSet<>();
        subscriptions().forEach(subscription -> topics.add(call(members.getTopic, subscription)));
        return topics;
    }

    /** Looks the topic up and returns whether its cached route changed. It waits for a lock and for the server. */
    public boolean updateRoute(String topic) {
        return call(members.updateTopicRouteInfoFromNameServer, instance, topic);
    }

    /** Returns the cached route, which callers can only compare with an earlier one. */
    public Optional<Object> route(String topic) {
        Map<String, ?> routes = get(members.topicRouteTable, instance);
        return Optional.ofNullable(routes.get(topic));
    }

    public Set<String> brokerAddresses(String topic) {
        Set<String> addresses = new HashSet<>();
        for (Object broker : partsOfRoute(topic, members.getBrokerDatas)) {
            Map<Long, String> byId = call(members.getBrokerAddrs, broker);
            addresses.addAll(byId.values());
        }
        return addresses;
    }

    /** Returns whether the cached route looks like that of the default topic, which a producer uses for an unknown one. */
    public boolean hasDefaultRoute(String topic) {
        for (Object queues : partsOfRoute(topic, members.getQueueDatas)) {
            int permission = call(members.getPerm, queues);
            if ((permission & PERM_INHERIT) != 0) {
                return true;
            }
        }
        return false;
    }

    /** Applies {@link BroadcastOffsets} to the present consumers. Call it again for later ones. */
    public void keepBroadcastOffsets() {
        if (version.isBefore(5, 2)) {
            values(members.consumerTable).forEach(consumer -> BroadcastOffsets.keep(members, consumer));
        }
    }

    public boolean isSendingHeartbeat() {
        ReentrantLock lock = get(members.lockHeartbeat, instance);
        return lock.isLocked();
    }

    /** Wakes the instance's own rebalance thread. */
    public void rebalance() {
        call(members.rebalanceImmediately, instance);
    }

    /**
     * Sends the subscriptions to all brokers, and waits for each. A rebalance raises the version of a subscription, but
     * skips its own heartbeat while another is under way. Brokers would then refuse pulls until the next one, 30 s later,
     * so this repeats until the versions that it sent are current.
     */
    public void sendHeartbeat() {
        Lock lock = get(members.lockHeartbeat, instance);
        List<Long> sent;
        do {
            lock.lock();
            try {
                sent = subscriptionVersions();
                call(members.sendHeartbeatToAllBrokerWithLock, instance);
            } finally {
                lock.unlock();
            }
        } while (isRunning() && !sent.equals(subscriptionVersions()));
    }

    private List<Long> subscriptionVersions() {
        List<Long> versions = new ArrayList<>();
        subscriptions().forEach(subscription -> versions.add(call(members.getSubVersion, subscription)));
        Collections.sort(versions);
        return versions;
    }

    private List<Object> subscriptions() {
        List<Object> all = new ArrayList<>();
        values(members.consumerTable).forEach(consumer -> all.addAll(call(members.subscriptions, consumer)));
        return all;
    }

    private List<Object> partsOfRoute(String topic, Method getter) {
        return route(topic).<List<Object>>map(route -> call(getter, route)).orElse(Collections.emptyList());
    }

    private Collection<?> values(Field table) {
        Map<?, ?> byGroup = get(table, instance);
        return byGroup.values();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClientInstance && ((ClientInstance) other).instance == instance;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(instance);
    }
}
