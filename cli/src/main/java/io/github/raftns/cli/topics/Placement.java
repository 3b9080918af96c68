package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.rpc.inspect.OrderQueues;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Records which broker names have which application topics, according to the routes. */
public final class Placement {
    private final Map<BrokerName, RouteGroup> brokers; // sorted by name
    private final SortedMap<TopicName, Holders> routes; // includes the system topics that applications can send to
    private final SystemTopics systemTopics;
    private final Set<TopicName> inUse;
    private final SortedMap<TopicName, Holders> topics;
    private final Set<BrokerName> withTopics = new HashSet<>();

    /**
     * Holds the broker names that have one topic.
     *
     * @param unfinished the names with a copy that {@code spread} has not opened; these are not in {@code finished}
     * @param writable the names with a master that the permissions open to producers
     * @param fixed the names to which producers send whatever the permissions say, as for a static topic or one with an
     *     order configuration; empty for any other topic
     */
    record Holders(
            Set<BrokerName> finished,
            Set<BrokerName> unfinished,
            Set<BrokerName> writable,
            Optional<Set<BrokerName>> fixed,
            boolean isStatic) {
        static Holders of(TopicRoute route) {
            Map<Boolean, Set<BrokerName>> names = route.queues().stream()
                    .collect(Collectors.partitioningBy(
                            queues -> TopicSpread.isUnfinished(queues.permission(), queues.systemFlags()),
                            Collectors.mapping(RouteQueues::broker, Collectors.toSet())));
            Set<BrokerName> writable = route.queues().stream()
                    .filter(queues -> queues.permission().isWritable() && queues.writeQueues() > 0)
                    .map(RouteQueues::broker)
                    .collect(Collectors.toSet());
            route.groups().stream().filter(group -> !group.hasMaster()).forEach(group -> writable.remove(group.name()));
            return new Holders(
                    names.get(false),
                    names.get(true),
                    writable,
                    fixed(route),
                    !route.mappings().isEmpty());
        }

        private static Optional<Set<BrokerName>> fixed(TopicRoute route) {
            Predicate<BrokerName> isNamed;
            if (route.orderConfiguration() != null
                    && !route.orderConfiguration().isEmpty()) {
                Set<String> names =
                        OrderQueues.parse(route.orderConfiguration()).keySet();
                isNamed = name -> names.contains(name.value());
            } else if (!route.mappings().isEmpty()) {
                isNamed = name -> route.mappings().containsKey(name);
            } else {
                return Optional.empty();
            }
            return Optional.of(route.groups().stream()
                    .filter(RouteGroup::hasMaster)
                    .map(RouteGroup::name)
                    .filter(isNamed)
                    .collect(Collectors.toSet()));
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
    public record Missing(TopicName topic, boolean unfinished, Optional<BrokerName> source) {}

    /** @param inUse the system topics that count as application topics */
    Placement(Map<BrokerName, RouteGroup> brokers, SortedMap<TopicName, Holders> routes, Set<TopicName> inUse) {
        this.brokers = brokers;
        this.routes = routes;
        this.systemTopics = systemTopics(brokers);
        this.inUse = inUse;
        this.topics = new TreeMap<>(routes);
        topics.keySet().removeIf(this::isSystem);
        topics.values().forEach(holders -> withTopics.addAll(holders.finished()));
    }

    public static Placement read(NameServers servers, Progress progress) {
        return read(servers, servers.topics(), progress);
    }

    /** Reads at least the routes of one broker name's topics, which is enough for questions about that name. */
    public static Placement readForBroker(BrokerName name, NameServers servers, Progress progress) {
        return read(servers, servers.topicsOf(name), progress);
    }

    private static Placement read(NameServers servers, Collection<TopicName> listed, Progress progress) {
        SortedMap<BrokerName, RouteGroup> brokers = servers.brokers();
        SystemTopics system = systemTopics(brokers);
        List<TopicName> topics = listed.stream()
                .filter(topic -> !system.contains(topic) || system.isUsable(topic) || isSwitchedOnBySetting(topic))
                .toList();
        Map<Holders, Holders> shared = new HashMap<>(); // most topics have the same holders
        AtomicInteger done = new AtomicInteger();
        return new Placement(
                brokers,
                servers.routes(topics, route -> {
                    progress.countIfMany(
                            "reading routes", Math.min(done.incrementAndGet(), topics.size()), topics.size());
                    return shared.computeIfAbsent(Holders.of(route), same -> same);
                }),
                Set.of());
    }

    /** Returns whether clients need the route of this system topic, which a broker has only with a certain setting. */
    private static boolean isSwitchedOnBySetting(TopicName topic) {
        return topic.equals(SystemTopics.TRACES) || topic.equals(SystemTopics.AUTO_CREATION);
    }

    /**
     * Returns a placement in which a system topic counts as an application topic if an application uses it, as it
     * may use the one named like its cluster. It asks all chosen masters at once.
     *
     * @param warning gets one text if any of them does not answer
     */
    public Placement withTopicsInUse(BrokerConnector connector, Predicate<BrokerName> asked, Consumer<String> warning) {
        SortedMap<BrokerName, String> failures = new ConcurrentSkipListMap<>();
        List<TopicName> usable =
                routes.keySet().stream().filter(systemTopics::isUsable).toList();
        List<Question> questions = new ArrayList<>();
        for (RouteGroup group : brokers.values()) {
            List<TopicName> own = usable.stream()
                    .filter(topic -> routes.get(topic).contains(group.name()))
                    .toList();
            if (asked.test(group.name()) && group.hasMaster() && !own.isEmpty()) {
                try {
                    Broker master = Broker.masterOf(connector, group);
                    own.forEach(topic -> questions.add(new Question(master, topic)));
                } catch (TopicsFailure failed) {
                    failures.put(group.name(), failed.getMessage());
                }
            }
        }
        Set<TopicName> used = InFlight.all(questions, each -> each.topicIfUsed(failures)).stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        if (!failures.isEmpty()) {
            warning.accept("topics named like a broker or a cluster are taken to be unused, because "
                    + failures.firstEntry().getValue());
        }
        return new Placement(brokers, routes, used);
    }

    /** Asks one master whether an application uses a topic. */
    private record Question(Broker master, TopicName topic) {
        /** @param failures gets the first failure of each master, from any thread */
        Optional<TopicName> topicIfUsed(Map<BrokerName, String> failures) {
            try {
                return Optional.of(topic).filter(master::isUsed);
            } catch (TopicsFailure failed) {
                failures.putIfAbsent(master.name, failed.getMessage());
                return Optional.empty();
            }
        }
    }

    public Set<TopicName> topics() {
        return topics.keySet();
    }

    /** Returns each broker name of the routes, with or without a master. */
    public Collection<RouteGroup> groups() {
        return brokers.values();
    }

    /** Returns the topics that a master lacks, sorted. Static topics are left out, since their mapping places them. */
    public List<Missing> missingAt(RouteGroup master, Predicate<TopicName> selected) {
        List<Missing> missing = new ArrayList<>();
        topics.forEach((topic, holders) -> {
            if (holders.isStatic() || holders.finished().contains(master.name()) || !selected.test(topic)) {
                return;
            }
            List<RouteGroup> others = holders.finished().stream()
                    .map(brokers::get)
                    .filter(other -> other != null && other.cluster().equals(master.cluster()))
                    .toList();
            boolean unfinished = holders.unfinished().contains(master.name());
            if (unfinished || !others.isEmpty()) {
                missing.add(new Missing(
                        topic,
                        unfinished,
                        others.stream()
                                .filter(RouteGroup::hasMaster)
                                .map(RouteGroup::name)
                                .min(Comparator.naturalOrder())));
            }
        });
        return missing;
    }

    /**
     * Returns the topics whose producers send only to this broker name. A drain does not close a static topic.
     *
     * @param withinZone whether the producers stay in the broker's zone, if it has one
     * @param fenced the other broker names that take no sends, whatever the routes say
     */
    public List<TopicName> writableOnlyAt(BrokerName name, boolean withinZone, Collection<BrokerName> fenced) {
        return onlyAt(name, withinZone, fenced, Holders::writable).stream()
                .filter(topic -> !isStatic(topic))
                .toList();
    }

    /** Returns the same for a broker that stops, which also takes the topics with it that no drain closes. */
    public List<TopicName> lastWritableAt(BrokerName name, Collection<BrokerName> fenced) {
        return onlyAt(name, true, fenced, holders -> holders.fixed().orElse(holders.writable()));
    }

    /** Returns the topics whose producers send to this broker name even while it is drained. */
    public List<TopicName> beyondDrainAt(BrokerName name) {
        return topics.keySet().stream()
                .filter(topic -> topics.get(topic).fixed().orElse(Set.of()).contains(name))
                .toList();
    }

    private List<TopicName> onlyAt(
            BrokerName name,
            boolean withinZone,
            Collection<BrokerName> fenced,
            Function<Holders, Set<BrokerName>> targets) {
        Optional<String> zone = zoneOf(name).filter(any -> withinZone);
        return routes.keySet().stream()
                .filter(topic -> !isSystem(topic) || isSwitchedOnBySetting(topic))
                .filter(topic -> targets.apply(routes.get(topic)).stream()
                        .filter(writable -> !fenced.contains(writable))
                        .filter(writable -> zone.isEmpty() || zoneOf(writable).equals(zone))
                        .toList()
                        .equals(List.of(name)))
                .toList();
    }

    private boolean isStatic(TopicName topic) {
        return routes.get(topic).isStatic();
    }

    /** Returns whether {@code ns topics spread} can copy this topic of the routes. */
    public boolean canBeCopied(TopicName topic) {
        return !isStatic(topic) && !isSystem(topic);
    }

    /** Returns the zone in lower case, since the NameServers ignore its case. */
    Optional<String> zoneOf(BrokerName name) {
        return Optional.ofNullable(brokers.get(name))
                .map(RouteGroup::zone)
                .filter(zone -> !zone.isBlank())
                .map(zone -> zone.toLowerCase(Locale.ROOT));
    }

    /** Returns the other broker names that have a topic of this one. */
    List<RouteGroup> sharingTopicsWith(BrokerName name) {
        Set<BrokerName> sharing = topics.values().stream()
                .distinct()
                .filter(holders -> holders.contains(name))
                .flatMap(holders -> holders.finished().stream())
                .collect(Collectors.toSet());
        return brokers.values().stream()
                .filter(other -> sharing.contains(other.name()) && !other.name().equals(name))
                .toList();
    }

    boolean isOnlyAt(TopicName topic, BrokerName name) {
        return topics.containsKey(topic) && topics.get(topic).finished().equals(Set.of(name));
    }

    /** Returns another master of the cluster that lacks the topic. A master without topics is new, and is ignored. */
    Optional<BrokerName> otherMasterWithout(TopicName topic, BrokerName source, Set<BrokerName> targets) {
        ClusterName cluster = brokers.get(source).cluster();
        Holders holders = topics.get(topic);
        return brokers.values().stream()
                .filter(other -> other.hasMaster() && other.cluster().equals(cluster))
                .map(RouteGroup::name)
                .filter(name -> !name.equals(source) && !targets.contains(name) && withTopics.contains(name))
                .filter(name -> holders == null || !holders.contains(name))
                .findFirst();
    }

    List<String> names() {
        return brokers.keySet().stream().map(BrokerName::value).toList();
    }

    /** @throws TopicsFailure if the name is unknown or has no master */
    public RouteGroup master(BrokerName name, NameServers servers) {
        RouteGroup group = brokers.get(name);
        if (group != null && group.hasMaster()) {
            return group;
        }
        Optional<String> problem = servers.failoverProblems().stream()
                .filter(line -> line.startsWith(name + " "))
                .findFirst();
        if (problem.isPresent()) {
            throw new TopicsFailure(FailureKind.PROBLEM, problem.get());
        }
        if (group != null) {
            throw new TopicsFailure(FailureKind.PROBLEM, name + " has no master; start it, or wait for the election");
        }
        throw new TopicsFailure(
                FailureKind.NOT_FOUND,
                "no broker name '" + name + "' is in the routes; start that broker, or check the spelling"
                        + NearNames.question(name.value(), names()));
    }

    boolean isSystem(TopicName topic) {
        return systemTopics.contains(topic) && !inUse.contains(topic);
    }

    static SystemTopics systemTopics(Map<BrokerName, RouteGroup> brokers) {
        return new SystemTopics(
                brokers.values().stream().collect(Collectors.toMap(RouteGroup::name, RouteGroup::cluster)));
    }
}
