package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.HeartbeatSender;
import io.github.raftns.agent.client.RouteSummary;
import io.github.raftns.agent.client.Routes;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and updates the routes of a {@link ClientInstance}, and announces its producers to single masters. */
final class ClientRoutes implements Routes, HeartbeatSender {
    private final ClientInstance client;
    private final RouteMembers members;
    private final RemotingClient remoting;
    private final LookupReplies replies;

    /** A summary takes many reflective calls, so it is cached until the client replaces the route. */
    private final Map<String, Map.Entry<Object, RouteSummary>> summaries = new HashMap<>();

    ClientRoutes(ClientInstance client, Executor guard) {
        this.client = client;
        this.members = client.members.part(RouteMembers.class, RouteMembers::new);
        this.remoting = client.newRemotingClient();
        this.replies = new LookupReplies(remoting, guard);
    }

    @Override
    public Set<String> requestedTopics() {
        Set<String> topics = new HashSet<>();
        client.table(members.producerTable)
                .forEach((group, producer) -> topics.addAll(call(members.getPublishTopicList, producer)));
        return topics;
    }

    @Override
    public Set<String> subscribedTopics() {
        return consumers().values().stream()
                .flatMap(this::subscriptions)
                .<String>map(subscription -> call(members.getTopic, subscription))
                .collect(Collectors.toSet());
    }

    Map<String, Object> consumers() {
        return client.table(members.consumerTable);
    }

    Stream<?> subscriptions(Object consumer) {
        return Reflection.<Set<?>>call(members.subscriptions, consumer).stream();
    }

    @Override
    public boolean hasRoute(String topic) {
        return summary(topic).isPresent();
    }

    @Override
    public boolean hasDefaultRoute(String topic) {
        return summary(topic).filter(RouteSummary::isInheritable).isPresent();
    }

    @Override
    public boolean hasProducers() {
        return !client.applicationProducers(members.producerTable).isEmpty();
    }

    /** The client makes the only lookup, under its lock, so the route that is judged is the one that it would take. */
    @Override
    public boolean updateRoute(String topic, BiPredicate<RouteSummary, RouteSummary> withholds) {
        return replies.discarding(
                body -> {
                    Object cached = client.table(members.topicRouteTable).get(topic);
                    return cached != null && withholds.test(members.route.summarize(cached), summaryIn(body));
                },
                () -> call(members.updateTopicRouteInfo, client.instance, topic));
    }

    private RouteSummary summaryIn(byte[] reply) {
        return members.route.summarize(call(members.decodeRoute, null, reply, members.route.type));
    }

    /** Returns a summary for each of these topics that has a cached route, and forgets those of all other topics. */
    Map<String, RouteSummary> summariesOf(Set<String> topics) {
        summaries.keySet().retainAll(topics);
        Map<String, RouteSummary> found = new HashMap<>();
        topics.forEach(topic -> summary(topic).ifPresent(summary -> found.put(topic, summary)));
        return found;
    }

    @SuppressWarnings("ReferenceEquality") // the client stores a new object for a changed route
    private Optional<RouteSummary> summary(String topic) {
        Object route = client.table(members.topicRouteTable).get(topic);
        Map.Entry<Object, RouteSummary> known = summaries.get(topic);
        if (known == null || known.getKey() != route) {
            known = new AbstractMap.SimpleImmutableEntry<>(
                    route, route == null ? null : members.route.summarize(route));
            summaries.put(topic, known);
        }
        return Optional.ofNullable(known.getValue());
    }

    @Override
    public HeartbeatSender heartbeatSender() {
        return this;
    }

    /** The last route of a deleted topic keeps former addresses, so a master is found by its name, as for a send. */
    @Override
    public Map<String, Set<String>> groupsByMaster(Set<String> topics) {
        Set<String> groups = client.applicationProducers(members.producerTable).keySet();
        Set<String> names = new HashSet<>();
        summariesOf(topics).values().forEach(summary -> names.addAll(summary.brokerNames()));
        Map<String, Set<String>> byMaster = new HashMap<>();
        for (String name : names) {
            client.masterAddress(name).ifPresent(master -> byMaster.put(master, groups));
        }
        return byMaster;
    }

    @Override
    public Optional<Connection> connection(String address) {
        return remoting.connection(address);
    }

    @Override
    public Optional<Connection> send(String address, Set<String> groups) {
        return remoting.connect(address).filter(connection -> {
            Set<String> running =
                    client.applicationProducers(members.producerTable).keySet();
            running.retainAll(groups); // a producer may have shut down meanwhile
            return members.sendHeartbeat(connection, call(members.getClientId, client.instance), running);
        });
    }
}
