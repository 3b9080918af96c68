package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.TopicHashes;
import io.github.raftns.namesrv.state.view.Configuration;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.Losses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the topics that have no route, or a route without a live master, because their brokers have failed or left.
 *
 * <p>The state forgets a topic with its last broker, so such topics come from the history of events, for as long as
 * {@link LostBrokers} would report that broker. The hashes in an event say which topics count, and the names come
 * from what the history {@linkplain EventHistory#departedTopics keeps}. The two topics that are named after a broker do
 * not count, because they always fail with it.
 *
 * <p>It reads the events of that time once. While every broker name has a live master, the constructor decodes no
 * topic of the view.
 */
public final class UnroutedTopics {
    /** Bounds the reply to {@code ns}. The console's list has pages instead. */
    private static final int LOSSES_NAMED_MAX = 10_000;

    private final RouteView view;
    private final List<TopicName> withoutRoute = new ArrayList<>();
    private final List<TopicName> withoutMaster = new ArrayList<>();

    /** The hashes of the topics that were removed with a broker name. After construction, only unnamed ones remain. */
    private final Set<Integer> departed = new HashSet<>();

    // Events are read newest first, so these hold what the newer events have shown.
    private final Map<Long, List<TopicName>> namedByDeparture = new LinkedHashMap<>();
    private final Set<Integer> ignoredTopics = new HashSet<>();
    private final Set<BrokerName> decidedBrokers = new HashSet<>();

    /** @param events the recent ones that it {@linkplain #dependsOn depends on}, up to the view, the newest first */
    UnroutedTopics(RouteView view, Stream<Event> events, EventHistory history) {
        this.view = view;
        findRegistered();
        findDeparted(events, history);
    }

    static boolean dependsOn(Event.Change change) {
        return change.kind() == EventKind.WRITE_RESTORED
                || (change.kind().removesTopics() && change.topics().count() > 0);
    }

    /** Reports these topics and the lost brokers to {@code ns}. The topics of applications are named first. */
    public Losses toLosses(List<LostBrokers.Departure> brokers) {
        SystemTopics system = MissingTopics.systemTopicsOf(view);
        return Losses.newBuilder()
                .addAllBrokers(brokers.stream().map(LostBrokers.Departure::row).toList())
                .addAllTopics(withoutRoute.stream()
                        .sorted(Comparator.comparing(system::contains).thenComparing(TopicName::value))
                        .limit(LOSSES_NAMED_MAX)
                        .map(TopicName::value)
                        .toList())
                .setTopicCount(countWithoutRoute())
                .setUnnamedTopicCount(countUnnamed())
                .setUnwritableTopicCount(countWithoutMaster() + findClosed().size())
                .build();
    }

    public int countWithoutRoute() {
        return withoutRoute.size() + countUnnamed();
    }

    /** Counts the topics whose route has only slaves and fenced masters. */
    public int countWithoutMaster() {
        return withoutMaster.size();
    }

    /** Counts the topics without a route that {@link #names} lacks. */
    public int countUnnamed() {
        return departed.size();
    }

    /** Returns the topics of both kinds, in no particular order. */
    public Stream<TopicName> names() {
        return Stream.concat(withoutRoute.stream(), withoutMaster.stream());
    }

    /**
     * Returns the topics that have a live master, but none that producers send to, as after a drain. System topics do
     * not count, because brokers write to most of them themselves. It examines only the topics that have a
     * possible cause: a broker's report, an order configuration, or brokers that are all closed.
     */
    public List<TopicName> findClosed() {
        SystemTopics system = MissingTopics.systemTopicsOf(view);
        Stream<TopicName> ordered = Stream.ofNullable(view.configuration().items(KvNamespace.ORDER_TOPIC_CONFIG))
                .flatMap(items -> items.keySet().stream())
                .map(TopicName::new);
        return Stream.of(
                        view.unusualTopics().map(ReportedTopic::name),
                        ordered,
                        view.topicsOnlyOf(group -> group.routedMaster() == null || group.isMasked()))
                .flatMap(candidates -> candidates)
                .distinct()
                .filter(topic ->
                        hasLiveMaster(view, topic, any -> true) && !isWritable(view, topic) && !system.contains(topic))
                .toList();
    }

    /** Returns whether the topic has a live master that producers send to. */
    public static boolean isWritable(RouteView view, TopicName topic) {
        return hasLiveMaster(view, topic, group -> getsSends(view, group, topic));
    }

    private static boolean hasLiveMaster(RouteView view, TopicName topic, Predicate<GroupView> selected) {
        return view.hasTopic(topic, name -> view.group(name).routedMaster() != null && selected.test(view.group(name)));
    }

    private static boolean getsSends(RouteView view, GroupView group, TopicName topic) {
        ReportedTopic stored = group.topics().get(topic);
        if (stored.mapping() != null) {
            return true; // the producers of a static topic ignore permissions
        }
        TopicConfig reported = stored.config();
        return OrderConfiguration.of(topic, view)
                .map(order -> order.names(group.name().value()))
                .orElse(!group.isMasked() && reported.permission().isWritable() && reported.writeQueues() > 0);
    }

    private void findRegistered() {
        Predicate<GroupView> failed = group -> group.routedMaster() == null;
        Set<String> own = view.groups().stream()
                .filter(failed)
                .flatMap(group -> ownTopics(group.name()))
                .collect(Collectors.toSet());
        view.topicsOnlyOf(failed)
                .filter(topic -> !own.contains(topic.value()))
                .forEach(topic -> (view.hasRoute(topic) ? withoutMaster : withoutRoute).add(topic));
    }

    private void findDeparted(Stream<Event> events, EventHistory history) {
        events.forEach(this::note);
        if (departed.isEmpty()) {
            return;
        }
        view.allTopics().forEach(topic -> departed.remove(TopicHashes.hash(topic.value())));
        // A shared topic is named by the last of its brokers to leave, even if that departure does not count itself.
        namedByDeparture.forEach((sequence, named) -> {
            name(named);
            if (!departed.isEmpty()) {
                name(history.departedTopics(sequence));
            }
        });
    }

    private void name(List<TopicName> candidates) {
        for (TopicName topic : candidates) {
            if (departed.remove(TopicHashes.hash(topic.value()))) {
                withoutRoute.add(topic);
            }
        }
    }

    private void note(Event event) {
        Event.Change change = event.change();
        if (change.kind() == EventKind.WRITE_RESTORED) {
            // The operator has removed the write mask of a name that is gone for good.
            change.brokers().stream().filter(name -> view.group(name) == null).forEach(decidedBrokers::add);
        } else if (change.kind().isDeparture()) {
            namedByDeparture.put(event.sequence(), change.topics().named());
            noteDeparture(change.brokers().get(0), change.topics());
        } else {
            hashes(change.topics()).forEach(ignoredTopics::add);
        }
    }

    /** Only the last departure of a name counts, and only until the name has topics again. */
    private void noteDeparture(BrokerName name, Event.Topics topics) {
        if (decidedBrokers.add(name) && view.topicsOf(name).isEmpty() && !LostBrokers.isDrained(view.group(name))) {
            ownTopics(name).map(TopicHashes::hash).forEach(ignoredTopics::add);
            hashes(topics).filter(hash -> !ignoredTopics.contains(hash)).forEach(departed::add);
        }
    }

    private static IntStream hashes(Event.Topics topics) {
        return IntStream.concat(TopicHashes.of(topics.named()).stream(), topics.unnamed().stream());
    }

    /** Returns the two topics named after a broker, as strings because the second may be too long for a topic name. */
    private static Stream<String> ownTopics(BrokerName name) {
        return Stream.of(name.value(), Configuration.MEMBER_GROUP_TOPIC_PREFIX + name.value());
    }
}
