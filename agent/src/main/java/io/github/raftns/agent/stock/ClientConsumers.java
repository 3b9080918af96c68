package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.Consumers;
import io.github.raftns.agent.client.RouteSummary;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and drives the consumers of a {@link ClientInstance}. */
final class ClientConsumers implements Consumers {
    /** The queue id by which a pop consumer gets all queues of a broker. */
    private static final int ALL_QUEUES = -1;

    private final ClientInstance client;
    private final ClientRoutes routes;
    private final ConsumerMembers members;
    private final BroadcastOffsets offsets;
    private final ClusteringOffsets clusteringOffsets;
    private final Object remotingSettings;
    private boolean hasTurnedOffClosing;

    /** Holds the running consumers whose setting the agent has turned on. One that was shut down cannot start again. */
    private Set<Object> changedSettings = Collections.emptySet();

    ClientConsumers(ClientInstance client, Executor guard) {
        this.client = client;
        this.routes = new ClientRoutes(client, guard);
        this.members = client.members.part(ConsumerMembers.class, ConsumerMembers::new);
        this.offsets = new BroadcastOffsets(members, guard);
        this.clusteringOffsets = new ClusteringOffsets(members, client.instance, guard);
        this.remotingSettings = get(members.nettyClientConfig, client.newRemotingClient().client);
    }

    @Override
    public Map<String, RouteSummary> routes(Set<String> topics) {
        return routes.summariesOf(topics);
    }

    @Override
    public Map<String, List<Long>> subscriptionVersions() {
        Map<String, List<Long>> byGroup = new HashMap<>();
        routes.consumers().forEach((group, consumer) -> {
            Stream<Long> versions = routes.subscriptions(consumer).map(each -> call(members.getSubVersion, each));
            byGroup.put(group, versions.sorted().collect(Collectors.toList()));
        });
        return byGroup;
    }

    @Override
    public void postSubscriptions(boolean posts) {
        if (posts) {
            Set<Object> changed = Collections.newSetFromMap(new IdentityHashMap<>());
            pushConsumers()
                    .map(consumer -> get(members.defaultMQPushConsumer, consumer))
                    .filter(settings -> changedSettings.contains(settings)
                            || !Reflection.<Boolean>call(members.isPostSubscriptionWhenPull, settings))
                    .forEach(changed::add);
            changedSettings = changed;
        }
        changedSettings.forEach(settings -> call(members.setPostSubscriptionWhenPull, settings, posts));
        if (!posts) {
            changedSettings = Collections.emptySet();
        }
    }

    /** Clients have that setting on from 4.9.1. */
    @Override
    public void keepConnections(boolean keeps) {
        boolean quotaOff = keeps
                && (hasTurnedOffClosing
                        || Reflection.<Boolean>get(members.clientCloseSocketIfTimeout, remotingSettings))
                && !client.applicationProducers(members.producerTable).isEmpty();
        if (quotaOff != hasTurnedOffClosing) {
            Reflection.set(members.clientCloseSocketIfTimeout, remotingSettings, !quotaOff);
            hasTurnedOffClosing = quotaOff;
        }
    }

    @Override
    public void rebalance() {
        call(members.rebalanceImmediately, client.instance);
    }

    @Override
    public void sendHeartbeat(Runnable meanwhile) {
        Lock lock = get(members.lockHeartbeat, client.instance);
        boolean wasFree = lock.tryLock();
        if (!wasFree) {
            meanwhile.run();
            lock.lock();
        }
        try {
            if (wasFree) {
                meanwhile.run();
            }
            forgetSentSubscriptions();
            call(members.sendHeartbeatToAllBrokerWithLock, client.instance);
        } finally {
            lock.unlock();
        }
    }

    /**
     * With {@code useHeartbeatV2}, a heartbeat leaves out the subscriptions if only their versions have changed. A
     * rebalance prevents that by clearing this table, but not if the agent holds the lock.
     */
    private void forgetSentSubscriptions() {
        members.brokerAddrHeartbeatFingerprintTable.ifPresent(
                table -> client.table(table).clear());
    }

    @Override
    public void unregister(String group) {
        call(members.unregisterClient, client.instance, null, group);
    }

    @Override
    public boolean hasOnlyPopConsumers() {
        return routes.consumers().values().stream().map(this::poppedBrokers).noneMatch(Map::isEmpty);
    }

    @Override
    public Set<String> topicsLackingPopBroker() {
        return pushConsumers().flatMap(this::lackingPopBroker).collect(Collectors.toSet());
    }

    @Override
    public void queryPopAssignments(Set<String> topics) {
        boolean isOrderly = false; // an orderly consumer never pops
        pushConsumers().forEach(consumer -> {
            Object rebalance = get(members.rebalanceImpl, consumer);
            lackingPopBroker(consumer)
                    .filter(topics::contains)
                    .forEach(topic -> call(members.getRebalanceResultFromBroker.get(), rebalance, topic, isOrderly));
        });
    }

    private Stream<String> lackingPopBroker(Object consumer) {
        Map<String, Set<?>> readable = get(members.topicSubscribeInfoTable, get(members.rebalanceImpl, consumer));
        Map<String, Set<String>> popped = poppedBrokers(consumer);
        return popped.keySet().stream()
                .filter(topic -> !readable.getOrDefault(topic, Collections.emptySet()).stream()
                        .<String>map(queue -> call(members.getBrokerName, queue))
                        .allMatch(popped.get(topic)::contains));
    }

    /** Returns, by topic, the brokers of which it pops all queues. A suspended consumer must not rebalance, and has none. */
    private Map<String, Set<String>> poppedBrokers(Object consumer) {
        Map<String, Set<String>> byTopic = new HashMap<>();
        if (members.popProcessQueueTable.isPresent()
                && members.pushConsumer.isInstance(consumer)
                && !Reflection.<Boolean>call(members.isPause, consumer)) {
            Map<?, ?> popped = get(members.popProcessQueueTable.get(), get(members.rebalanceImpl, consumer));
            for (Object queue : popped.keySet()) {
                if (Reflection.<Integer>call(members.getQueueId, queue) == ALL_QUEUES) {
                    byTopic.computeIfAbsent(call(members.getTopic, queue), first -> new HashSet<>())
                            .add(call(members.getBrokerName, queue));
                }
            }
        }
        return byTopic;
    }

    @Override
    public void keepOffsets(BiPredicate<String, Boolean> keeps) {
        if (client.members.version.isBefore(5, 2)) {
            routes.consumers().values().forEach(consumer -> offsets.keep(consumer, keeps));
        }
    }

    @Override
    public void startEmptyQueuesAtZero(Predicate<String> includesTopic) {
        routes.consumers()
                .values()
                .forEach(consumer -> clusteringOffsets.startEmptyQueuesAtZero(consumer, includesTopic));
    }

    @Override
    public Set<String> topicsLackingOffset() {
        return pushConsumers()
                .flatMap(offsets::queuesLackingOffset)
                .map(offsets::topicOf)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean storeOffsets(Set<String> topics) {
        return pushConsumers().map(consumer -> offsets.store(consumer, topics)).reduce(true, Boolean::logicalAnd);
    }

    private Stream<Object> pushConsumers() {
        return routes.consumers().values().stream().filter(members.pushConsumer::isInstance);
    }
}
