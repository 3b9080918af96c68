package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;
import static io.github.raftns.agent.stock.RouteSummary.MASTER_ID;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;

/**
 * Wraps an {@code MQClientInstance}, which holds the routes and connections of some producers and consumers. Two wrappers
 * of one instance are equal.
 */
public final class ClientInstance extends Client {
    /** Marks the queues of a topic from which brokers create others, normally {@code TBW102}. */
    private static final int PERM_INHERIT = 1;

    /** The producer by which consumers return messages. */
    private static final String INNER_PRODUCER = "CLIENT_INNER_PRODUCER";

    /** A broker's VIP channel listens this far below the port that routes show. */
    private static final int VIP_PORT_OFFSET = 2;

    private final Object instance;

    ClientInstance(ClientMembers members, ClientVersion version, Object instance) {
        super(members, version);
        this.instance = instance;
    }

    @Override
    public boolean isRunning() {
        Enum<?> state = get(members.serviceState, instance);
        return state.name().equals("RUNNING");
    }

    @Override
    public RemotingClient newRemotingClient(Map<String, String> extensions) {
        return remotingClientOf(call(members.getMQClientAPIImpl, instance), extensions);
    }

    @Override
    public List<RemotingClient> senders(RemotingClient ofLookups) {
        return Collections.singletonList(ofLookups);
    }

    @Override
    public HeartbeatSender newHeartbeatSender(RemotingClient ofLookups) {
        return new ClientHeartbeatSender(this, ofLookups);
    }

    String clientId() {
        return call(members.getClientId, instance);
    }

    /** Returns a new set of the groups of the application's producers. */
    Set<String> producerGroups() {
        return applicationProducersByGroup().keySet();
    }

    public BusyRetry newBusyRetry(RemotingClient remoting) {
        return new BusyRetry(members, version, values(members.producerTable), remoting);
    }

    public PushConsumers newPushConsumers() {
        return new PushConsumers(members, values(members.consumerTable));
    }

    /** Producers list their topics themselves. */
    @Override
    public void interceptSends() {}

    /** The application's producers mostly share a topic's queues. */
    @Override
    public List<TopicQueues> topicQueues() {
        IdentityHashMap<Object, String> topicOfQueues = new IdentityHashMap<>();
        for (Object producer : applicationProducers()) {
            Map<String, ?> topics = get(members.sends.topicPublishInfoTable, producer);
            topics.forEach((topic, queues) -> topicOfQueues.put(queues, topic));
        }
        List<TopicQueues> all = new ArrayList<>();
        topicOfQueues.forEach((queues, topic) -> all.add(new ProducerQueues(this, topic, queues)));
        return all;
    }

    @Override
    List<Object> applicationProducers() {
        return new ArrayList<>(applicationProducersByGroup().values());
    }

    private Map<String, Object> applicationProducersByGroup() {
        Map<String, Object> byGroup = new HashMap<>(get(members.producerTable, instance));
        byGroup.remove(INNER_PRODUCER);
        return byGroup;
    }

    Optional<String> masterAddress(String brokerName) {
        return Optional.ofNullable(brokerAddressTable().get(brokerName)).map(byId -> byId.get(MASTER_ID));
    }

    /** Turns the address of a master's VIP channel into the one that routes show, and returns any other unchanged. */
    @Override
    String addressInRoutes(String dialled) {
        Set<String> masters = new HashSet<>();
        brokerAddressTable().values().forEach(byId -> masters.add(byId.get(MASTER_ID)));
        int port = dialled.lastIndexOf(':') + 1;
        String regular = dialled.substring(0, port) + (Integer.parseInt(dialled.substring(port)) + VIP_PORT_OFFSET);
        return !masters.contains(dialled) && masters.contains(regular) ? regular : dialled;
    }

    private Map<String, Map<Long, String>> brokerAddressTable() {
        return get(members.sends.brokerAddrTable, instance);
    }

    @Override
    public Set<String> requestedTopics() {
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

    @Override
    public boolean updateRoute(String topic) {
        return call(members.updateTopicRouteInfoFromNameServer, instance, topic);
    }

    @Override
    public Optional<Object> route(String topic) {
        Map<String, ?> routes = get(members.topicRouteTable, instance);
        return Optional.ofNullable(routes.get(topic));
    }

    @Override
    public boolean hasDefaultRoute(String topic) {
        for (Object queues : partsOfRoute(topic, members.getQueueDatas)) {
            int permission = call(members.getPerm, queues);
            if ((permission & PERM_INHERIT) != 0) {
                return true;
            }
        }
        return false;
    }

    /** A client does not cache that a topic has no route. */
    @Override
    public void evictEmptyRoutes(Set<String> topics) {}

    /** Applies {@link BroadcastOffsets} to the present consumers. */
    public void keepBroadcastOffsets() {
        if (version.isBefore(5, 2)) {
            values(members.consumerTable).forEach(consumer -> BroadcastOffsets.keep(members, consumer));
        }
    }

    public List<InitialConsumeOffset> missingInitialOffsets() {
        return values(members.consumerTable).stream()
                .flatMap(consumer -> InitialConsumeOffset.missingIn(members, consumer))
                .collect(Collectors.toList());
    }

    /** Returns a new list of the present assignments of its pop consumers. */
    public List<PopAssignment> popAssignments() {
        List<PopAssignment> all = new ArrayList<>();
        values(members.consumerTable).forEach(consumer -> all.addAll(popAssignmentsOf(consumer)));
        return all;
    }

    /** Returns whether every consumer has a {@link PopAssignment}. */
    public boolean hasOnlyPopConsumers() {
        return values(members.consumerTable).stream()
                .map(this::popAssignmentsOf)
                .noneMatch(List::isEmpty);
    }

    private List<PopAssignment> popAssignmentsOf(Object consumer) {
        return members.pops
                .map(pops -> PopAssignment.of(members, pops, consumer))
                .orElse(Collections.emptyList());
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

    /**
     * Rebalances while this thread sends a heartbeat. The rebalance then skips its own heartbeats, of which each would
     * wait 3 s for a hung broker before the next topic has its turn.
     */
    public void rebalanceDuringHeartbeat() {
        Lock lock = get(members.lockHeartbeat, instance);
        boolean locked = lock.tryLock(); // or else the client is sending one, which serves as well
        try {
            rebalance();
            sendHeartbeat();
        } finally {
            if (locked) {
                lock.unlock();
            }
        }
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
