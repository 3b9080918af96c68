package io.github.raftns.cli.command.compare;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Masks;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.WriteMask;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the differences between one stock NameServer and one node of the cluster. A change reaches the two at different
 * times, so a difference is checked again a moment later and reported only if it persists. Main thread only.
 */
final class Comparison {
    /** This limit applies to each server. A NameServer can queue thousands of requests. */
    private static final int IN_FLIGHT_MAX = 64;
    /** The comparison is given up when more requests than this have failed in one pass. */
    private static final int FAILURES_MAX = 16;
    /** A registration reaches the NameServers at different times, so a difference is checked again after this. */
    private static final Duration BEFORE_ASKING_AGAIN = Duration.ofSeconds(1);

    private static final String PERMISSION = " perm";

    /** Identifies one request that is sent to both servers. */
    private record Unit(Difference.Part part, String name) {}

    private static final Unit TOPIC_LISTS = new Unit(Difference.Part.TOPIC, "");

    /** Holds both servers' answers to one request. */
    private record Pair(Answer<Optional<EncodedBody>> atStock, Answer<Optional<EncodedBody>> here) {}

    /** Collects the differences and failures of one pass over some units. */
    private static final class Walk {
        private final List<Difference> differences = new ArrayList<>();
        private final SortedMap<String, String> failures = new TreeMap<>();
        private final List<Unit> again = new ArrayList<>();

        boolean hasTooManyFailures() {
            return failures.size() > FAILURES_MAX;
        }
    }

    /**
     * Holds the outcome of the comparison.
     *
     * @param topics how many were compared
     * @param problems what could not be compared, one line each
     */
    record Result(List<Difference> differences, List<String> problems, int brokers, int topics) {}

    private final Nodes nodes;
    private final NodeConnection stock;
    private final NodeConnection here;
    private final QueueOrderCheck queueOrder;
    private int brokers;

    Comparison(Nodes nodes, NodeConnection stock, NodeConnection here) {
        this.nodes = nodes;
        this.stock = stock;
        this.here = here;
        this.queueOrder = new QueueOrderCheck(stock.address());
    }

    /** Returns the namespaces to compare: the named ones, and the node's without those that mean nothing to stock. */
    static List<KvNamespace> namespaces(Nodes nodes, HostPort node, List<KvNamespace> named) throws CliFailure {
        Stream<KvNamespace> ofNode =
                nodes.kvNamespaces(node).stream().filter(namespace -> !OwnNamespaces.contains(namespace));
        return Stream.concat(Stream.concat(Stream.of(KvNamespace.ORDER_TOPIC_CONFIG), named.stream()), ofNode)
                .distinct()
                .toList();
    }

    /** Returns a warning about a difference that {@link #run} has found and that no setting can remove. */
    Optional<String> warning() {
        return queueOrder.warning();
    }

    Result run(List<KvNamespace> namespaces) {
        List<Unit> general = new ArrayList<>();
        general.add(new Unit(Difference.Part.BROKER, ""));
        general.add(TOPIC_LISTS);
        namespaces.forEach(namespace -> general.add(new Unit(Difference.Part.KV, namespace.value())));
        general.add(new Unit(Difference.Part.SETTING, ""));
        SortedSet<String> topics = new TreeSet<>();
        Walk first = walk(general, topics);
        if (first.again.contains(TOPIC_LISTS) && topics.isEmpty()) {
            // Without both topic lists, it is unknown which routes to compare.
            return new Result(List.of(), List.copyOf(first.failures.values()), brokers, 0);
        }
        List<Unit> routes = topics.stream()
                .map(topic -> new Unit(Difference.Part.ROUTE, topic))
                .toList();
        Walk firstRoutes = walk(routes, topics);
        List<Unit> again = new ArrayList<>(first.again);
        again.addAll(firstRoutes.again);
        if (again.isEmpty()) {
            return new Result(List.of(), List.of(), brokers, topics.size());
        }
        if (firstRoutes.hasTooManyFailures()) {
            List<String> problems = new ArrayList<>(
                    firstRoutes.failures.values().stream().limit(1).toList());
            problems.add(givenUp());
            return new Result(List.of(), problems, brokers, topics.size());
        }
        nodes.pause(BEFORE_ASKING_AGAIN);
        Walk second = walk(again, new TreeSet<>());
        List<Difference> lasting = lasting(first, firstRoutes, second);
        List<String> problems = new ArrayList<>(second.failures.values());
        if (second.hasTooManyFailures()) {
            problems.add(givenUp());
        }
        return new Result(noted(withoutDuplicates(lasting)), problems, brokers, topics.size());
    }

    private String givenUp() {
        return "the comparison with " + stock.address() + " was given up";
    }

    private Walk walk(Collection<Unit> units, SortedSet<String> topics) {
        Walk walk = new Walk();
        InFlight.ask(units, IN_FLIGHT_MAX, this::ask, (unit, pair) -> {
            boolean silent = false;
            for (Answer<Optional<EncodedBody>> side : List.of(pair.atStock(), pair.here())) {
                if (!side.given()) {
                    silent = true;
                    walk.failures.put(
                            side.address() + " " + unit,
                            "cannot compare " + (unit.part() + " " + unit.name()).strip() + ": " + side.address() + ": "
                                    + side.problem());
                }
            }
            if (silent) {
                walk.again.add(unit);
                return !walk.hasTooManyFailures();
            }
            List<Difference> found = compare(unit, pair, topics, walk);
            if (!found.isEmpty()) {
                walk.again.add(unit);
                walk.differences.addAll(found);
            }
            return true;
        });
        return walk;
    }

    /** Asks both servers at once, on virtual threads. */
    private Pair ask(Unit unit) {
        List<Answer<Optional<EncodedBody>>> both =
                InFlight.all(List.of(stock, here), server -> Answer.of(server, node -> ask(unit, node)));
        return new Pair(both.getFirst(), both.getLast());
    }

    private static Optional<EncodedBody> ask(Unit unit, NodeConnection node) throws CallFailed {
        return switch (unit.part()) {
            case BROKER -> Optional.of(node.clusterInfo());
            case TOPIC -> Optional.of(node.topics());
            case ROUTE -> node.route(unit.name());
            case KV -> node.kvTable(new KvNamespace(unit.name()));
            case SETTING -> Optional.of(node.configuration());
        };
    }

    private List<Difference> compare(Unit unit, Pair pair, SortedSet<String> topics, Walk walk) {
        Optional<EncodedBody> atStock = pair.atStock().value();
        Optional<EncodedBody> ours = pair.here().value();
        if (unit.part() == Difference.Part.ROUTE && atStock.equals(ours)) {
            return List.of();
        }
        Optional<Optional<Facts>> theirFacts = facts(unit, stock.address(), atStock, walk);
        Optional<Optional<Facts>> ourFacts = facts(unit, here.address(), ours, walk);
        if (theirFacts.isEmpty() || ourFacts.isEmpty()) {
            walk.again.add(unit);
            return List.of();
        }
        if (unit.part() == Difference.Part.ROUTE) {
            return compareRoutes(unit.name(), theirFacts.get(), ourFacts.get());
        }
        Facts theirs = theirFacts.get().orElseGet(Facts::ofNoItems);
        Facts own = ourFacts.get().orElseGet(Facts::ofNoItems);
        if (unit.part() == Difference.Part.TOPIC) {
            topics.addAll(theirs.things().keySet());
            topics.addAll(own.things().keySet());
        }
        if (unit.part() == Difference.Part.BROKER) {
            Set<String> names = new HashSet<>(theirs.things().keySet());
            names.addAll(own.things().keySet());
            names.removeIf(name -> name.startsWith(Facts.CLUSTER_PREFIX));
            brokers = Math.max(brokers, names.size());
        }
        return Difference.ofThings(stock.address(), unit.part(), unit.name(), theirs, own);
    }

    private List<Difference> compareRoutes(String topic, Optional<Facts> atStock, Optional<Facts> ours) {
        List<Difference> found = new ArrayList<>(Difference.ofRoutes(stock.address(), topic, atStock, ours));
        if (atStock.isPresent() && ours.isPresent()) {
            queueOrder
                    .compare(topic, atStock.get().queueOrder(), ours.get().queueOrder())
                    .ifPresent(found::add);
        }
        return found;
    }

    /** Parses an answer. If it is malformed, this records a failure in the walk and returns an empty outer optional. */
    private static Optional<Optional<Facts>> facts(Unit unit, HostPort from, Optional<EncodedBody> answer, Walk walk) {
        if (answer.isEmpty()) {
            return Optional.of(Optional.empty());
        }
        EncodedBody body = answer.get();
        try {
            return Optional.of(Optional.of(
                    switch (unit.part()) {
                        case BROKER -> Facts.ofClusterInfo(body);
                        case TOPIC -> Facts.ofTopics(body);
                        case ROUTE -> Facts.ofRoute(body);
                        case KV -> Facts.ofKvTable(body);
                        case SETTING -> Facts.ofConfiguration(body);
                    }));
        } catch (IOException unreadable) {
            walk.failures.put(
                    from + " " + unit,
                    "cannot compare " + (unit.part() + " " + unit.name()).strip() + ": the answer of " + from
                            + " cannot be read: " + unreadable.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the differences of the second pass that the first also found, or could not check. */
    private static List<Difference> lasting(Walk first, Walk firstRoutes, Walk second) {
        Set<String> before = new HashSet<>();
        first.differences.forEach(difference -> before.add(difference.about()));
        firstRoutes.differences.forEach(difference -> before.add(difference.about()));
        Set<Unit> unknown = new HashSet<>();
        for (Walk walk : List.of(first, firstRoutes)) {
            unknown.addAll(walk.again);
            walk.differences.forEach(difference -> unknown.remove(unit(difference)));
        }
        return second.differences.stream()
                .filter(difference -> before.contains(difference.about()) || unknown.contains(unit(difference)))
                .toList();
    }

    private static Unit unit(Difference difference) {
        return switch (difference.part()) {
            case BROKER, TOPIC, SETTING -> new Unit(difference.part(), "");
            case ROUTE, KV -> new Unit(difference.part(), difference.subject());
        };
    }

    /** Drops a difference in the topic lists if that topic's route differs too, since one line is enough. */
    private static List<Difference> withoutDuplicates(List<Difference> differences) {
        Set<String> routes = new HashSet<>();
        differences.stream()
                .filter(difference -> difference.part() == Difference.Part.ROUTE)
                .forEach(difference -> routes.add(difference.subject()));
        return differences.stream()
                .filter(difference ->
                        difference.part() != Difference.Part.TOPIC || !routes.contains(difference.subject()))
                .toList();
    }

    /** Adds a note to each differing permission whose broker name has a write mask in the cluster. */
    private List<Difference> noted(List<Difference> differences) {
        boolean permissions = differences.stream().anyMatch(Comparison::isPermission);
        if (!permissions) {
            return differences;
        }
        Answer<RegisteredBrokers> table = Answer.of(here, NodeConnection::brokers);
        if (!table.given()) {
            return differences;
        }
        SortedMap<String, WriteMask> masks = new TreeMap<>();
        table.value().getMasksList().forEach(mask -> masks.put(mask.getBrokerName(), mask));
        long now = nodes.wallMillis();
        return differences.stream()
                .map(difference -> {
                    for (Map.Entry<String, WriteMask> mask : masks.entrySet()) {
                        if (isPermission(difference) && difference.field().equals(mask.getKey() + PERMISSION)) {
                            return difference.with("write permission of " + mask.getKey() + " "
                                    + Masks.text(mask.getValue(), now)
                                    + " here; stock forgets that at the broker's next changed registration");
                        }
                    }
                    return difference;
                })
                .toList();
    }

    private static boolean isPermission(Difference difference) {
        return difference.part() == Difference.Part.ROUTE && difference.field().endsWith(PERMISSION);
    }
}
