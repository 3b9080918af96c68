package io.github.raftns.client.topics;

import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Knows from the routes which broker names have which application topics. */
public final class Placement {
    private final SortedMap<BrokerName, RouteGroup> brokers;
    private final SortedMap<TopicName, Holders> topics;
    private final Set<BrokerName> withTopics = new HashSet<>();

    /** @param unfinished those with a copy that {@code spread} has not opened, which are not among the finished ones */
    record Holders(Set<BrokerName> finished, Set<BrokerName> unfinished, boolean isStatic) {
        static Holders of(TopicRoute route) {
            Map<Boolean, Set<BrokerName>> names = route.queues().stream()
                    .collect(Collectors.partitioningBy(
                            queues -> TopicSpread.isUnfinished(queues.permission(), queues.systemFlags()),
                            Collectors.mapping(RouteQueues::broker, Collectors.toSet())));
            return new Holders(
                    names.get(false), names.get(true), !route.mappings().isEmpty());
        }

        boolean contains(BrokerName name) {
            return finished.contains(name) || unfinished.contains(name);
        }
    }

    /**
     * Says that a master lacks a topic of its cluster.
     *
     * @param source empty if no broker name that has the topic has a master now
     */
    public record Missing(
            ClusterName cluster, BrokerName broker, TopicName topic, boolean unfinished, Optional<BrokerName> source) {}

    Placement(SortedMap<BrokerName, RouteGroup> brokers, SortedMap<TopicName, Holders> topics) {
        this.brokers = brokers;
        this.topics = topics;
        topics.values().forEach(holders -> withTopics.addAll(holders.finished()));
    }

    public static Placement read(NameServers servers) {
        SortedMap<BrokerName, RouteGroup> brokers = servers.brokers();
        List<TopicName> topics = servers.topics().stream()
                .filter(Predicate.not(systemTopics(brokers)::contains))
                .toList();
        Map<Holders, Holders> shared = new HashMap<>(); // most topics have the same holders
        return new Placement(
                brokers, servers.routes(topics, route -> shared.computeIfAbsent(Holders.of(route), same -> same)));
    }

    public Set<TopicName> topics() {
        return topics.keySet();
    }

    public List<RouteGroup> masters() {
        return brokers.values().stream().filter(RouteGroup::hasMaster).toList();
    }

    /** Returns what each master lacks, by broker name and topic. A static topic is placed by its mapping. */
    public List<Missing> missing(Predicate<TopicName> selected) {
        List<Missing> missing = new ArrayList<>();
        for (RouteGroup master : masters()) {
            List<RouteGroup> cluster = brokers.values().stream()
                    .filter(other -> other.cluster().equals(master.cluster()))
                    .toList();
            topics.forEach((topic, holders) -> {
                if (holders.isStatic() || holders.finished().contains(master.name()) || !selected.test(topic)) {
                    return;
                }
                List<RouteGroup> others = cluster.stream()
                        .filter(other -> holders.finished().contains(other.name()))
                        .toList();
                boolean unfinished = holders.unfinished().contains(master.name());
                if (unfinished || !others.isEmpty()) {
                    missing.add(new Missing(
                            master.cluster(),
                            master.name(),
                            topic,
                            unfinished,
                            others.stream()
                                    .filter(RouteGroup::hasMaster)
                                    .map(RouteGroup::name)
                                    .findFirst()));
                }
            });
        }
        return missing;
    }

    /** Returns a third master of the cluster that lacks the topic. One without any topic is new, and does not count. */
    Optional<BrokerName> otherMasterWithout(TopicName topic, BrokerName source, BrokerName target) {
        ClusterName cluster = brokers.get(source).cluster();
        Holders holders = topics.get(topic);
        return masters().stream()
                .filter(master -> master.cluster().equals(cluster))
                .map(RouteGroup::name)
                .filter(name -> !name.equals(source) && !name.equals(target) && withTopics.contains(name))
                .filter(name -> holders == null || !holders.contains(name))
                .findFirst();
    }

    /** @throws TopicsFailure if the name is unknown or has no master */
    RouteGroup master(BrokerName name) {
        RouteGroup group = brokers.get(name);
        if (group == null) {
            throw new TopicsFailure(
                    "no broker name '" + name + "' is in the routes; start that broker, or check the spelling"
                            + TopicSelection.suggestion(
                                    name.value(), brokers.keySet().stream().map(BrokerName::value)));
        }
        if (!group.hasMaster()) {
            throw new TopicsFailure(name + " has no master; start it, or wait for the election");
        }
        return group;
    }

    SystemTopics systemTopics() {
        return systemTopics(brokers);
    }

    private static SystemTopics systemTopics(Map<BrokerName, RouteGroup> brokers) {
        return new SystemTopics(
                brokers.values().stream().collect(Collectors.toMap(RouteGroup::name, RouteGroup::cluster)));
    }
}
