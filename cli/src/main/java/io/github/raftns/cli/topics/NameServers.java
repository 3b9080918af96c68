package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.cli.node.NodeConnector;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.ClusterInfoBody;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.codec.TopicListBody;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads from raftns nodes or stock NameServers. It stays with the first one that answers. */
public final class NameServers {
    private static final int IN_FLIGHT_MAX = 64;

    private final NodeConnector connector;

    private final List<HostPort> addresses;
    private final Function<Map<HostPort, CallFailed>, TopicsFailure> ifNoneAnswers;

    private interface Read<T> {
        T from(HostPort server) throws CallFailed;
    }

    private interface Decoder<T> {
        T decode(EncodedBody body) throws BodyException;
    }

    /** @param ifNoneAnswers builds the failure from the reason of each server */
    public NameServers(
            NodeConnector connector,
            List<HostPort> addresses,
            Function<Map<HostPort, CallFailed>, TopicsFailure> ifNoneAnswers) {
        this.connector = connector;
        this.addresses = new ArrayList<>(addresses);
        this.ifNoneAnswers = ifNoneAnswers;
    }

    /** Returns a reader with the same servers, for use by another thread. */
    NameServers copy() {
        return new NameServers(connector, addresses, ifNoneAnswers);
    }

    public SortedMap<BrokerName, RouteGroup> brokers() {
        return first(
                server -> decode(server, connector.call(server, NodeConnection::clusterInfo), ClusterInfoBody::decode)
                        .groups());
    }

    /** Returns at least the topics of a broker name. */
    SortedSet<TopicName> topicsOf(BrokerName broker) {
        return first(server ->
                decode(server, connector.call(server, node -> node.topicsOfBroker(broker)), TopicListBody::decode));
    }

    SortedSet<TopicName> topics() {
        return first(server -> decode(server, connector.call(server, NodeConnection::topics), TopicListBody::decode));
    }

    /** Returns what {@code kept} extracts from each topic's route. All routes together may not fit the heap. */
    <T> SortedMap<TopicName, T> routes(Collection<TopicName> topics, Function<TopicRoute, T> kept) {
        return first(server -> routes(server, topics, kept));
    }

    Set<String> topicsWithOrderItem() {
        return items(KvNamespace.ORDER_TOPIC_CONFIG).keySet();
    }

    OuterAddresses outerAddresses() {
        return first(server -> connector.call(server, NodeConnection::outerAddresses));
    }

    private Map<String, String> items(KvNamespace namespace) {
        return first(server -> connector
                .call(server, node -> node.kvTable(namespace))
                .<Map<String, String>>map(body -> decode(server, body, KvTableBody::decode))
                .orElse(Map.of()));
    }

    /** Returns whether a drain, a wipe or its {@code brokerPermission} closes the whole broker for sending. */
    boolean isClosed(BrokerName broker) {
        return routes(List.of(Broker.SELF_TEST_TOPIC), route -> queuesOf(route, broker)).values().stream()
                .flatMap(Optional::stream)
                .anyMatch(queues -> !queues.permission().isWritable());
    }

    /** Returns the broker names whose master is fenced. Most routes still show those as writable. */
    public Set<BrokerName> fencedMasters() {
        return first(server -> connector.call(server, NodeConnection::isNode)
                ? connector.call(server, NodeConnection::brokers).getBrokersList().stream()
                        .filter(row -> row.getFenced() && row.getId() == 0)
                        .map(row -> new BrokerName(row.getName()))
                        .collect(Collectors.toSet())
                : Set.of());
    }

    /** Returns the leader's line about each failover group that has no master or is held. Routes may not show those. */
    public List<String> failoverProblems() {
        return first(server -> connector.call(server, NodeConnection::isNode)
                ? connector.call(server, NodeConnection::statusWithGroups).getGroupProblemsList()
                : List.of());
    }

    /**
     * Returns the leader's report if two brokers claim this name. All nodes are asked, since any may lead by now.
     *
     * @throws TopicsFailure if no leader answers, because followers know of no conflict
     */
    Optional<String> nameConflict(BrokerName broker) {
        NodeStatus leader =
                InFlight.all(addresses, server -> connector.ask(server, NodeConnection::statusWithGroups)).stream()
                        .filter(Answer::given)
                        .map(Answer::value)
                        .filter(status -> status.getRole().equals("LEADER"))
                        .max(Comparator.comparingLong(NodeStatus::getTerm)) // a deposed leader may not know it yet
                        .orElseThrow(() -> new TopicsFailure(
                                FailureKind.UNAVAILABLE,
                                "no leader answers, and only a leader knows whether two brokers" + " claim the name "
                                        + broker + "; run this again when ns status shows one"));
        return leader.getNameConflictsList().stream()
                .filter(conflict -> conflict.getBroker().equals(broker.value()))
                .map(Finding::getDetail)
                .findFirst();
    }

    /** Returns the topics deleted from a broker name and not created again, or empty if the server keeps no events. */
    Optional<Set<String>> topicsDeletedFrom(BrokerName broker) {
        return first(server -> {
            try {
                return connector.call(server, NodeConnection::isNode)
                        ? Optional.of(topicsDeletedFrom(broker, server))
                        : Optional.empty();
            } catch (CallFailed failed) {
                if (failed.kind() == CallFailed.Kind.REJECTED) {
                    return Optional.empty();
                }
                throw failed;
            }
        });
    }

    private Set<String> topicsDeletedFrom(BrokerName broker, HostPort server) throws CallFailed {
        Set<String> deleted = new HashSet<>();
        EventQuery.Builder query = EventQuery.newBuilder().setBroker(broker.value());
        EventPage page;
        do {
            page = connector.call(server, node -> node.events(query.build()));
            for (Event event : page.getEventsList()) {
                if (event.getKind().equals("topic-deleted")) {
                    deleted.addAll(event.getTopicsList());
                } else if (event.getKind().equals("topics-changed")) {
                    event.getTopicsList().forEach(deleted::remove);
                }
                query.setAfterSequence(event.getSequence());
            }
        } while (page.getMore());
        return deleted;
    }

    /**
     * Checks the routes at every server, since a consumer may use any. A server that is down only causes a warning, so
     * that it does not block the run.
     *
     * @return a text naming a server and a topic for which the broker's queues are missing or not as wanted
     */
    Optional<String> findOutdatedRoute(
            Collection<TopicName> topics,
            BrokerName broker,
            BiPredicate<TopicName, RouteQueues> wanted,
            Progress progress) {
        Map<HostPort, CallFailed> failures = new LinkedHashMap<>();
        for (HostPort server : addresses) {
            try {
                Map<TopicName, Optional<RouteQueues>> shown = routes(server, topics, route -> queuesOf(route, broker));
                for (TopicName topic : topics) {
                    if (shown.getOrDefault(topic, Optional.empty())
                            .filter(queues -> wanted.test(topic, queues))
                            .isEmpty()) {
                        return Optional.of("the route of " + topic + " at " + server);
                    }
                }
            } catch (CallFailed failed) {
                failures.put(server, failed);
            }
        }
        if (failures.size() == addresses.size()) {
            throw ifNoneAnswers.apply(failures);
        }
        failures.forEach((server, failed) -> progress.warn(
                server + " could not be checked, so consumers that use it may not get the new queues in time: "
                        + failed.getMessage()));
        return Optional.empty();
    }

    private static Optional<RouteQueues> queuesOf(TopicRoute route, BrokerName broker) {
        return route.queues().stream()
                .filter(queues -> queues.broker().equals(broker))
                .findFirst();
    }

    private <T> SortedMap<TopicName, T> routes(
            HostPort server, Collection<TopicName> topics, Function<TopicRoute, T> kept) throws CallFailed {
        SortedMap<TopicName, T> routes = new TreeMap<>();
        List<CallFailed> failures = new ArrayList<>();
        InFlight.ask(
                topics,
                IN_FLIGHT_MAX,
                topic -> connector.ask(server, node -> node.route(topic.value())),
                (topic, answer) -> {
                    if (!answer.given()) {
                        failures.add(answer.failure());
                        return false;
                    }
                    answer.value()
                            .ifPresent(body -> routes.put(topic, kept.apply(decode(server, body, RouteBody::decode))));
                    return true;
                });
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return routes;
    }

    private <T> T first(Read<T> read) {
        Map<HostPort, CallFailed> failures = new LinkedHashMap<>();
        while (failures.size() < addresses.size()) {
            try {
                return read.from(addresses.get(0));
            } catch (CallFailed failed) {
                failures.put(addresses.get(0), failed);
                Collections.rotate(addresses, -1);
            }
        }
        throw ifNoneAnswers.apply(failures);
    }

    private static <T> T decode(HostPort server, EncodedBody body, Decoder<T> decoder) {
        try {
            return decoder.decode(body);
        } catch (BodyException unreadable) {
            throw new TopicsFailure(server + ": its answer cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }
}
