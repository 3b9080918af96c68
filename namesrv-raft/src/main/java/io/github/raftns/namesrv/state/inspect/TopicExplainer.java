package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.GroupFinding;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.RouteEntry;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why a topic has the route that it has, or none. It takes the route from the view, as a lookup would, and
 * then finds a cause for each broker name that is missing from the route or cannot be used in it.
 */
public final class TopicExplainer {
    private static final int NEAR_NAMES_MAX = 5;

    private final TopicFacts facts;
    private final RouteView view;
    private final TopicName topic;
    private final Findings words;
    private final List<RouteEntry> route;
    private final Optional<OrderConfiguration> order;
    private final Map<BrokerName, ReplicaRecord> fencedMasters = new TreeMap<>(); // those that the route shows
    private final List<Finding> findings = new ArrayList<>();

    private TopicExplainer(TopicFacts facts) {
        this.facts = facts;
        this.view = facts.view;
        this.topic = facts.topic;
        TopicRoute described = view.describeRoute(topic, facts.zone);
        this.route = entries(described);
        this.order = OrderConfiguration.of(described);
        this.words = new Findings(facts, order);
    }

    public static TopicExplanation.Builder explain(TopicFacts facts) {
        return new TopicExplainer(facts).explain();
    }

    /** Explains the last route that a node without a leader knows. A topic that it lacks may exist nevertheless. */
    public static TopicExplanation.Builder explainWithoutLeader(TopicFacts facts) {
        TopicExplainer explainer = new TopicExplainer(facts);
        explainer.findings.add(explainer.words.noLeader(!explainer.route.isEmpty()));
        return explainer.explain();
    }

    /** Explains a provisional route. Such routes have no events or log index, so the committed index is reported. */
    public static TopicExplanation.Builder explainProvisional(TopicFacts facts, RouteView committed) {
        TopicExplainer explainer = new TopicExplainer(facts);
        explainer.findings.add(explainer.words.provisional());
        return explainer.explain().setIndex(committed.at().index().value());
    }

    private TopicExplanation.Builder explain() {

        Set<String> routed = route.stream().map(RouteEntry::getBroker).collect(Collectors.toSet());
        for (ConflictingBrokers pair : facts.nameConflicts) {
            BrokerName name = pair.one().name();
            if (view.topic(name, topic) != null || facts.losses.containsKey(name)) {
                findings.add(pair.finding());
            }
        }
        for (BrokerName name : view.brokersOf(topic)) {
            examineHolder(view.group(name), routed.contains(name.value()));
        }
        order.ifPresent(configuration -> examineOrder(configuration, routed));
        examineLosses();
        facts.refused.forEach(broker -> findings.add(words.tableFull(broker)));
        view.groups().forEach(this::examineOther);
        examineMastersWithoutTopic();
        view.brokersOf(topic).stream()
                .map(view::failoverGroup)
                .filter(group ->
                        group.routedMaster().isPresent() && group.roles().masterEpoch() > 1)
                .max(Comparator.comparingLong(group -> group.status().sinceMillis()))
                .ifPresent(latest -> findings.add(words.elected(latest)));

        TopicExplanation.Builder explanation = TopicExplanation.newBuilder();
        if (route.isEmpty() && findings.isEmpty()) {
            findings.add(words.neverReported());
            Stream<String> known = view.routedTopics().stream().map(TopicName::value);
            explanation.addAllNearNames(NearNames.of(topic.value(), known, NEAR_NAMES_MAX));
        }
        long writable = route.stream().filter(this::isWritable).count();
        long readable = route.stream().filter(this::isReadable).count();
        List<String> failing = route.stream()
                .filter(entry -> entry.getMasterFenced() && getsSends(entry))
                .map(RouteEntry::getBroker)
                .toList();
        return explanation
                .setTopic(topic.value())
                .setZone(facts.zone == null ? "" : facts.zone)
                .setIndex(view.at().index().value())
                .setHasRoute(!route.isEmpty())
                .setWritable(writable > 0)
                .setReadable(readable > 0)
                .setOrderMark(view.orderMark(topic).map(OrderMark::name).orElse(""))
                .setUnordered(facts.isUnordered())
                .setSummary(words.summary(route.size(), writable, readable, failing))
                .addAllRoute(route)
                .addAllFindings(findings);
    }

    private List<RouteEntry> entries(TopicRoute route) {
        List<RouteEntry> entries = new ArrayList<>();
        for (int i = 0; i < route.groups().size(); i++) {
            RouteGroup group = route.groups().get(i);
            RouteQueues queues = route.queues().get(i);
            ReplicaRecord master =
                    view.replicaByAddress(group.name(), group.addresses().get(BrokerId.MASTER));
            if (master != null && master.isFenced()) {
                fencedMasters.put(group.name(), master);
            }
            entries.add(RouteEntry.newBuilder()
                    .setCluster(group.cluster().value())
                    .setBroker(group.name().value())
                    .setMasterAddress(
                            group.hasMaster()
                                    ? group.addresses().get(BrokerId.MASTER).value()
                                    : "")
                    .setMasterFenced(fencedMasters.containsKey(group.name()))
                    .setReadQueues(queues.readQueues())
                    .setWriteQueues(queues.writeQueues())
                    .setPermission(queues.permission().bits())
                    .build());
        }
        entries.sort(Comparator.comparing(RouteEntry::getBroker));
        return entries;
    }

    private boolean isWritable(RouteEntry entry) {
        return getsSends(entry) && !entry.getMasterFenced();
    }

    /** A stock producer skips a broker name without a master. */
    private boolean getsSends(RouteEntry entry) {
        return !entry.getMasterAddress().isEmpty()
                && order.map(configuration -> configuration.names(entry.getBroker()))
                        .orElse(Permission.of(entry.getPermission()).isWritable() && entry.getWriteQueues() > 0);
    }

    private boolean hasWritePermission(BrokerName name) {
        return route.stream()
                .anyMatch(entry -> entry.getBroker().equals(name.value())
                        && Permission.of(entry.getPermission()).isWritable());
    }

    private boolean isReadable(RouteEntry entry) {
        return view.group(new BrokerName(entry.getBroker())).hasLiveReplica()
                && Permission.of(entry.getPermission()).isReadable()
                && entry.getReadQueues() > 0;
    }

    /** Finds every restriction on a broker name that has the topic, so that fixing one does not reveal another. */
    private void examineHolder(GroupView group, boolean routed) {
        ReplicaRecord master = group.replicas().get(BrokerId.MASTER);
        if (fencedMasters.containsKey(group.name())) {
            findings.add(words.fencedInRoute(fencedMasters.get(group.name()), hasWritePermission(group.name())));
        } else if (!group.hasLiveReplica()) {
            findings.add(words.fenced(group.replicas().get(group.replicas().firstKey()), routed));
        } else if (group.lacksMaster()) {
            findings.add(words.noMaster(group.name(), master != null && master.isFenced() ? master : null));
        }
        facts.failover
                .problemOf(group.name())
                .filter(problem -> !group.lacksMaster() || problem.kind() != GroupFinding.Kind.NO_MASTER)
                .ifPresent(problem -> findings.add(words.ofGroup(group.name(), problem)));
        if (!routed && view.lists(group.name())) {
            findings.add(words.zoneFiltered(group));
        }
        if (group.isMasked()) {
            findings.add(words.masked(group));
        }
        TopicConfig reported = view.topic(group.name(), topic).config();
        if (!reported.permission().isWritable() || reported.writeQueues() <= 0) {
            findings.add(words.readOnly(group, reported));
        }
        if (!reported.permission().isReadable() || reported.readQueues() <= 0) {
            findings.add(words.notReadable(group, reported));
        }
    }

    private void examineOrder(OrderConfiguration configuration, Set<String> routed) {
        if (configuration.queues().isEmpty()) {
            findings.add(words.orderUnusable(configuration));
            return;
        }
        List<String> missing = configuration.queues().keySet().stream()
                .filter(name -> !routed.contains(name))
                .toList();
        if (!missing.isEmpty()) {
            findings.add(words.orderNamesMissing(missing));
        }
        List<String> omitted = routed.stream()
                .filter(name -> !configuration.names(name))
                .sorted()
                .toList();
        if (!omitted.isEmpty()) {
            findings.add(words.orderOmits(omitted));
        }
    }

    /** Explains the broker names that have lost the topic. A deletion from many names is one finding. */
    private void examineLosses() {
        Map<Long, List<BrokerName>> byEvent = new TreeMap<>(Comparator.reverseOrder());
        facts.losses.forEach((name, event) -> byEvent.computeIfAbsent(event.sequence(), sequence -> new ArrayList<>())
                .add(name));
        byEvent.values().forEach(names -> findings.add(words.topicRemoved(facts.losses.get(names.get(0)), names)));
        facts.losses.forEach((name, event) -> facts.failover
                .problemOf(name)
                .filter(problem -> !event.kind().isAboutTopicsOnly())
                .ifPresent(problem -> findings.add(words.ofGroup(name, problem))));
    }

    /** Reports the masters that lack the topic, except those that another finding already explains. */
    private void examineMastersWithoutTopic() {
        Set<String> explained = findings.stream().map(Finding::getBroker).collect(Collectors.toSet());
        List<BrokerName> names = facts.missing
                .mastersWithout(topic)
                .filter(name -> !explained.contains(name.value()) && !facts.losses.containsKey(name))
                .toList();
        if (!names.isEmpty()) {
            findings.add(words.missing(names));
        }
    }

    private void examineOther(GroupView group) {
        Event loss = facts.losses.get(group.name());
        if (group.isMasked() && loss != null && !loss.kind().isAboutTopicsOnly()) {
            findings.add(words.masked(group)); // starting the broker would not make the topic writable
        }
        Tombstone tombstone = view.tombstone(group.name(), topic);
        if (tombstone != null && loss == null) {
            findings.add(words.deleted(facts.origin(tombstone.since(), 0), List.of(group.name())));
        }
        group.replicas().values().stream()
                .flatMap(replica -> facts.skippedTopics.apply(replica).stream())
                .filter(skipped -> skipped.isOf(topic))
                .findFirst()
                .ifPresent(skipped -> findings.add(words.skipped(group.name(), skipped)));
    }
}
