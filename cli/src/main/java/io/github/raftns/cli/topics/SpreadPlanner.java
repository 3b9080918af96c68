package io.github.raftns.cli.topics;

import io.github.raftns.cli.topics.SpreadPlan.Action;
import io.github.raftns.cli.topics.SpreadPlan.Cause;
import io.github.raftns.cli.topics.SpreadPlan.Reason;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.TopicName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides from {@link SpreadFacts} which topics to copy and which to skip. It sends no requests. */
final class SpreadPlanner {
    private final SpreadFacts facts;
    private final SpreadFacts.Master source;
    private final SpreadFacts.Master target;
    private final SpreadRequest request;
    private final Set<BrokerName> targets;
    private final TopicSelection selection;
    private final Map<String, List<String>> readers;
    private final Map<String, List<String>> orderlyReaders;
    private final Map<String, List<String>> forbiddenReaders;

    /** @param targets all targets of this run. A topic that they lack is not taken to be left out on purpose */
    SpreadPlanner(SpreadFacts facts, SpreadRequest request, Set<BrokerName> targets) {
        this.facts = facts;
        this.source = facts.source();
        this.target = facts.target();
        this.request = request;
        this.targets = targets;
        this.selection = request.topics();
        ConsumerState consumers = source.consumers();
        this.readers = groupsByTopic(consumers.subscriptions().filter(each -> isIncluded(each.group())));
        this.orderlyReaders = groupsByTopic(Stream.concat(
                facts.orderliness().orderly().stream(),
                consumers
                        .subscriptions()
                        .filter(each -> consumers.groups().get(each.group()).isOrderly())));
        this.forbiddenReaders = groupsByTopic(consumers.forbidden().stream());
    }

    SpreadPlan plan() {
        List<SpreadPlan.Entry> entries = target.topicsMissingOf(source)
                .filter(topic ->
                        selection.named().isEmpty() || selection.named().contains(topic))
                .map(this::entry)
                .toList();
        List<TopicName> opened = SpreadPlan.topicsToOpen(entries);
        Map<Boolean, List<String>> groups = source.consumers().groupsToWriteIn(target.consumers()).stream()
                .filter(this::isIncluded)
                .collect(Collectors.partitioningBy(
                        group -> target.consumers().groups().containsKey(group)));
        return new SpreadPlan(
                target.name(),
                entries,
                groups.get(false),
                groups.get(true),
                firstOffsets(Set.copyOf(opened)),
                opened.isEmpty() ? List.of() : facts.delivery().obstacles(),
                new SpreadWarnings(facts, request).of(entries));
    }

    private boolean isIncluded(String group) {
        return !request.excludedGroups().contains(group);
    }

    /** An empty copy that this run opens is left out, since its entry names its groups. */
    private List<SpreadPlan.FirstOffsets> firstOffsets(Set<TopicName> opened) {
        return target.subscriptionsWithoutOffset(source, source.applicationTopics(selection, facts.placement()))
                .filter(each -> isIncluded(each.group()))
                .sorted(Comparator.comparing(Subscription::topic).thenComparing(Subscription::group))
                .map(this::firstOffsets)
                .filter(offsets -> !opened.contains(offsets.topic()) || facts.hasHeldMessages(offsets.topic()))
                .toList();
    }

    private SpreadPlan.FirstOffsets firstOffsets(Subscription subscription) {
        TopicName topic = new TopicName(subscription.topic());
        SortedMap<Integer, Long> byQueue = new TreeMap<>();
        long messages = 0;
        for (int queue = 0; queue < target.topics().get(topic).readQueues(); queue++) {
            if (target.consumers().lacksOffset(subscription, queue)) {
                QueueRange stored = facts.stored().get(topic.value()).get(queue);
                byQueue.put(queue, stored.start());
                messages += stored.countFrom(0);
            }
        }
        return new SpreadPlan.FirstOffsets(topic, subscription.group(), byQueue, messages);
    }

    private SpreadPlan.Entry entry(TopicName topic) {
        Optional<Reason> reason = whyNever(topic).or(() -> whyOnlyIfNamed(topic));
        boolean skipped = reason.filter(why ->
                        !why.cause().isOverruledByName() || !selection.named().contains(topic))
                .isPresent();
        Action action = target.topics().containsKey(topic) ? Action.FINISH : Action.COPY;
        return new SpreadPlan.Entry(
                topic,
                skipped ? Action.SKIP : action,
                source.topics().get(topic).readQueues(),
                readers.getOrDefault(topic.value(), List.of()),
                reason);
    }

    private Optional<Reason> whyNever(TopicName topic) {
        TopicSettings original = source.topics().get(topic);
        TopicSettings present = target.topics().get(topic);
        if (facts.placement().isSystem(topic)) {
            return reason(Cause.SYSTEM, "it is a system topic, which brokers create themselves");
        }
        if (original.isStatic() || (present != null && present.isStatic())) {
            return reason(Cause.STATIC, "it is static; use mqadmin remappingStaticTopic");
        }
        if (selection.excluded().contains(topic)) {
            return reason(Cause.EXCLUDED, "it is excluded");
        }
        if (original.isUnfinishedCopy()) {
            return reason(Cause.UNFINISHED_SOURCE, "its copy on " + source.name() + " is unfinished");
        }
        if (present != null && !present.isUnfinishedCopy() && facts.hasHeldMessages(topic)) {
            return reason(Cause.IN_USE, "it has had messages on " + target.name() + ", and was made read-only");
        }
        return Optional.empty();
    }

    /** Returns the first cause with the texts of all, so that the user sees every reason before overruling them. */
    private Optional<Reason> whyOnlyIfNamed(TopicName topic) {
        return Stream.of(
                        whyMaybeClosed(topic),
                        whyOrdered(topic).map(text -> new Reason(Cause.ORDERED, text)),
                        whyDeleted(topic),
                        whyPlaced(topic),
                        firstGroup(forbiddenReaders, topic)
                                .map(group -> new Reason(Cause.FORBIDDEN, "group " + group + " may not read it")))
                .flatMap(Optional::stream)
                .reduce((first, next) -> new Reason(first.cause(), first.text() + ", and " + next.text()));
    }

    /**
     * Skips an unfinished copy that has had messages. A failover can leave one, but it may also have been closed on
     * purpose, because {@code mqadmin updateTopicPerm} copies the unfinished flag to other masters.
     */
    private Optional<Reason> whyMaybeClosed(TopicName topic) {
        if (target.topics().containsKey(topic) && facts.hasHeldMessages(topic)) {
            return reason(
                    Cause.HAS_MESSAGES,
                    "it has had messages on " + target.name() + ", so it may have been closed on purpose");
        }
        return Optional.empty();
    }

    private Optional<String> whyOrdered(TopicName topic) {
        TopicSettings original = source.topics().get(topic);
        if (facts.withOrderItem().contains(topic.value())) {
            return Optional.of("it is ordered, by its item in " + OrderMark.ORDER_TOPIC_CONFIG);
        }
        if (original.order()) {
            return Optional.of("it is ordered, by its order flag");
        }
        if (original.writeQueues() == 1 && facts.placement().isOnlyAt(topic, source.name())) {
            return Optional.of("it is ordered, by having only one queue");
        }
        return OrderMark.among(original.attributes())
                .map(mark -> "it is ordered, by " + mark.attribute() + "=" + mark)
                .or(() -> firstGroup(orderlyReaders, topic).map(group -> "group " + group + " consumes it in order"));
    }

    /** A broker that was down during a deletion brings the topic back, which then looks like a missing one. */
    private Optional<Reason> whyDeleted(TopicName topic) {
        if (!target.topics().containsKey(topic)
                && facts.deleted().orElse(Set.of()).contains(topic.value())) {
            return reason(Cause.DELETED, "it was deleted from " + target.name());
        }
        return Optional.empty();
    }

    /** Skips a topic that seems to be placed on purpose. Once a copy is begun, other masters no longer matter. */
    private Optional<Reason> whyPlaced(TopicName topic) {
        if (!source.topics().get(topic).permission().isWritable()) {
            return reason(Cause.PLACED, "it is not writable on " + source.name());
        }
        return facts.placement()
                .otherMasterWithout(topic, source.name(), targets)
                .filter(other -> !target.topics().containsKey(topic)
                        || !target.topics().get(topic).isUnfinishedCopy())
                .map(other -> new Reason(Cause.PLACED, other + " lacks it too"));
    }

    private static Optional<Reason> reason(Cause cause, String text) {
        return Optional.of(new Reason(cause, text));
    }

    private static Optional<String> firstGroup(Map<String, List<String>> groups, TopicName topic) {
        return groups.getOrDefault(topic.value(), List.of()).stream().findFirst();
    }

    private static Map<String, List<String>> groupsByTopic(Stream<Subscription> subscriptions) {
        return subscriptions
                .sorted(Comparator.comparing(Subscription::group))
                .collect(Collectors.groupingBy(
                        Subscription::topic, Collectors.mapping(Subscription::group, Collectors.toList())));
    }
}
