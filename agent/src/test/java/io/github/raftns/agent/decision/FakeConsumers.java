package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Consumers;
import io.github.raftns.agent.client.RouteSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Records what the agent asks of consumers. */
final class FakeConsumers implements Consumers {
    final List<String> calls = new ArrayList<>();
    final Map<String, RouteSummary> routes = new HashMap<>();
    final Map<String, List<Long>> versions = new HashMap<>(Map.of("group", List.of(1L)));
    Set<String> lackingOffset = Set.of();
    Set<String> lackingPopBroker = Set.of();
    BiPredicate<String, Boolean> keptOffsets = (topic, hasQueues) -> false;
    Predicate<String> startsAtZero = topic -> false;
    boolean pops;
    boolean postsSubscriptions;
    boolean keepsConnections;
    boolean brokersReply = true;
    Runnable duringHeartbeat = () -> {};

    @Override
    public Map<String, RouteSummary> routes(Set<String> topics) {
        return topics.stream().filter(routes::containsKey).collect(Collectors.toMap(topic -> topic, routes::get));
    }

    @Override
    public Map<String, List<Long>> subscriptionVersions() {
        return Map.copyOf(versions);
    }

    @Override
    public void postSubscriptions(boolean posts) {
        postsSubscriptions = posts;
    }

    @Override
    public void keepConnections(boolean keeps) {
        keepsConnections = keeps;
    }

    @Override
    public void rebalance() {
        calls.add("rebalance");
    }

    @Override
    public void sendHeartbeat(Runnable meanwhile) {
        meanwhile.run();
        calls.add("heartbeat");
        duringHeartbeat.run();
    }

    @Override
    public void unregister(String group) {
        calls.add("unregister " + group);
    }

    @Override
    public boolean hasOnlyPopConsumers() {
        return pops;
    }

    @Override
    public Set<String> topicsLackingPopBroker() {
        return lackingPopBroker;
    }

    @Override
    public void queryPopAssignments(Set<String> topics) {
        calls.add("query " + topics);
    }

    @Override
    public void keepOffsets(BiPredicate<String, Boolean> keeps) {
        keptOffsets = keeps;
    }

    @Override
    public void startEmptyQueuesAtZero(Predicate<String> includesTopic) {
        startsAtZero = includesTopic;
    }

    @Override
    public Set<String> topicsLackingOffset() {
        return Set.copyOf(lackingOffset);
    }

    @Override
    public boolean storeOffsets(Set<String> topics) {
        calls.add("store " + topics);
        lackingOffset = brokersReply ? Set.of() : lackingOffset;
        return brokersReply;
    }
}
