package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.topics.SpreadFacts.Delivery;
import io.github.raftns.cli.topics.SpreadFacts.Master;
import io.github.raftns.cli.topics.SpreadFacts.Orderliness;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the facts for one target after another. It asks the source for its tables only once. */
final class SpreadFactsReader {
    private final NameServers servers;
    private final BrokerConnector connector;
    private final Placement placement;
    private final SpreadRequest request;
    private final Progress progress;
    private final RouteGroup sourceGroup;
    private final Master source;

    SpreadFactsReader(
            NameServers servers,
            BrokerConnector connector,
            Placement placement,
            SpreadRequest request,
            Progress progress) {
        this.servers = servers;
        this.connector = connector;
        this.placement = placement;
        this.request = request;
        this.progress = progress;
        sourceGroup = placement.master(request.source(), servers);
        source = Master.read(Broker.masterOf(connector, sourceGroup));
        request.topics().requireKnown(source.name().value(), source.topics().keySet(), placement.topics());
        Set<String> groups = source.consumers().groups().keySet();
        for (String group : request.excludedGroups()) {
            if (!groups.contains(group)) {
                throw new TopicsFailure(
                        FailureKind.NOT_FOUND,
                        source.name() + " has no group '" + group + "'; correct --exclude-group"
                                + NearNames.question(group, groups));
            }
        }
    }

    SpreadFacts read(RouteGroup targetGroup) {
        Broker to = Broker.masterOf(connector, targetGroup);
        Master target = Master.read(to);
        Set<TopicName> wanted = source.applicationTopics(request.topics(), placement);
        Set<String> missing = target.topicsMissingOf(source)
                .filter(wanted::contains)
                .map(TopicName::value)
                .collect(Collectors.toSet());
        Set<String> counted = Stream.concat(
                        missing.stream(),
                        target.subscriptionsWithoutOffset(source, wanted).map(Subscription::topic))
                .collect(Collectors.toSet());
        SortedMap<String, Broker.Members> connected = Broker.masterOf(connector, sourceGroup)
                .membersOf(source.consumers().groups().keySet());
        return new SpreadFacts(
                source,
                target,
                placement,
                servers.topicsWithOrderItem(),
                servers.topicsDeletedFrom(to.name),
                orderliness(connected.values(), missing),
                stored(to, target, counted),
                delivery(targetGroup, to, target, connected.keySet()),
                servers.isClosed(to.name));
    }

    private Orderliness orderliness(Collection<Broker.Members> connected, Set<String> topics) {
        Broker from = Broker.masterOf(connector, sourceGroup);
        List<Broker.Members> readers = connected.stream()
                .filter(members -> members.isPush() && !Collections.disjoint(topics, members.topics()))
                .toList();
        Orderliness said = new Orderliness(new HashSet<>(), new ArrayList<>());
        for (int i = 0; i < readers.size(); i++) {
            Broker.Members members = readers.get(i);
            Optional<Boolean> inOrder = from.consumesInOrder(members);
            if (inOrder.isEmpty()) {
                said.silentGroups().add(members.group());
                progress.count("asking consumers", i + 1, readers.size()); // A hung consumer takes 10 s.
            } else if (inOrder.get()) {
                members.topics().forEach(topic -> said.orderly().add(new Subscription(topic, members.group())));
            }
            progress.countIfMany("asking consumers", i + 1, readers.size());
        }
        return said;
    }

    private Map<String, List<QueueRange>> stored(Broker to, Master target, Set<String> names) {
        List<TopicName> topics = target.topics().keySet().stream()
                .filter(topic -> names.contains(topic.value())
                        && !target.topics().get(topic).isStatic())
                .toList();
        Map<String, List<QueueRange>> stored = new HashMap<>();
        for (TopicName topic : topics) {
            stored.put(
                    topic.value(),
                    to.store().ranges(topic.value(), target.topics().get(topic).queues()));
            progress.countIfMany("counting the messages of " + to.name, stored.size(), topics.size());
        }
        return stored;
    }

    private Delivery delivery(RouteGroup group, Broker to, Master target, Set<String> connected) {
        Delivery delivery = new Delivery(new ArrayList<>(), new ArrayList<>());
        delivery.obstacles()
                .addAll(DeliveryObstacles.inSettings(request, source.settings(), to.name.value(), target.settings()));
        for (BrokerAddress address : group.addresses().values()) {
            try {
                if (!address.equals(to.address)) {
                    delivery.obstacles()
                            .addAll(DeliveryObstacles.inSettings(
                                    request,
                                    source.settings(),
                                    "the slave of " + to.name + " at " + address,
                                    new Broker(connector, to.name, address).settings()));
                }
            } catch (TopicsFailure failed) {
                delivery.unaskedSlaves().add(failed.getMessage());
            }
        }
        delivery.obstacles().addAll(DeliveryObstacles.inAddresses(request, group, servers.outerAddresses()));
        DeliveryObstacles.inGroups(request, source, connected).ifPresent(delivery.obstacles()::add);
        return delivery;
    }
}
