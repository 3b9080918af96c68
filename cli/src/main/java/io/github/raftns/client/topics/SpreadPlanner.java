package io.github.raftns.client.topics;

import io.github.raftns.client.json.JsonObject;
import io.github.raftns.client.topics.SpreadPlan.Action;
import io.github.raftns.client.topics.SpreadPlan.Cause;
import io.github.raftns.client.topics.SpreadPlan.Reason;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which topics to copy and which to skip. It asks nobody. */
final class SpreadPlanner {
    /** Each topic makes two events, and the nodes keep 10,000. */
    private static final int MANY_TOPICS = 1_000;

    private static final int NAMES_SHOWN = 5;

    private final SpreadFacts facts;
    private final SpreadFacts.Master source;
    private final SpreadFacts.Master target;
    private final TopicSelection selection;
    private final SystemTopics systemTopics;
    private final Map<String, List<String>> readers;
    private final Map<String, List<String>> orderlyReaders;
    private final Map<String, List<String>> forbiddenReaders;

    SpreadPlanner(SpreadFacts facts, TopicSelection selection) {
        this.facts = facts;
        this.source = facts.source();
        this.target = facts.target();
        this.selection = selection;
        this.systemTopics = facts.placement().systemTopics();
        ConsumerState consumers = source.consumers();
        this.readers = groupsByTopic(consumers.subscriptions());
        this.orderlyReaders = groupsByTopic(Stream.concat(
                facts.orderly().stream(),
                consumers
                        .subscriptions()
                        .filter(each -> consumers.groups().get(each.group()).flag("consumeMessageOrderly"))));
        this.forbiddenReaders = groupsByTopic(consumers.forbidden().stream());
    }

    SpreadPlan plan() {
        List<SpreadPlan.Entry> entries = target.topicsMissingOf(source)
                .filter(topic ->
                        selection.named().isEmpty() || selection.named().contains(topic))
                .map(this::entry)
                .toList();
        SpreadPlan plan = new SpreadPlan(entries, source.consumers().groupsMissingIn(target.consumers()), List.of());
        return plan.topicsToOpen().isEmpty()
                ? plan
                : new SpreadPlan(entries, plan.groups(), warnings(plan.topicsToOpen()));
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
        if (systemTopics.contains(topic)) {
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
        if (present != null
                && !present.isUnfinishedCopy()
                && !facts.emptyReadOnly().contains(topic)) {
            return reason(Cause.IN_USE, "it has had messages on " + target.name() + ", and was made read-only");
        }
        return Optional.empty();
    }

    /** Has the first cause, but the texts of all, so that nobody overrules one without having seen it. */
    private Optional<Reason> whyOnlyIfNamed(TopicName topic) {
        return Stream.of(
                        whyOrdered(topic).map(text -> new Reason(Cause.ORDERED, text)),
                        whyDeleted(topic),
                        whyPlaced(topic),
                        firstGroup(forbiddenReaders, topic)
                                .map(group -> new Reason(Cause.FORBIDDEN, "group " + group + " may not read it")))
                .flatMap(Optional::stream)
                .reduce((first, next) -> new Reason(first.cause(), first.text() + ", and " + next.text()));
    }

    private Optional<String> whyOrdered(TopicName topic) {
        TopicSettings original = source.topics().get(topic);
        if (facts.withOrderItem().contains(topic.value())) {
            return Optional.of("it is ordered, by its item in " + OrderMark.ORDER_TOPIC_CONFIG);
        }
        if (original.order()) {
            return Optional.of("it is ordered, by its order flag");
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

    /** What other masters have no longer matters once a copy is begun. */
    private Optional<Reason> whyPlaced(TopicName topic) {
        if (!source.topics().get(topic).permission().isWritable()) {
            return reason(Cause.PLACED, "it is not writable on " + source.name());
        }
        return facts.placement()
                .otherMasterWithout(topic, source.name(), target.name())
                .filter(other -> !target.topics().containsKey(topic)
                        || !target.topics().get(topic).isUnfinishedCopy())
                .map(other -> new Reason(Cause.PLACED, other + " lacks it too"));
    }

    private List<String> warnings(List<TopicName> copied) {
        List<String> warnings = new ArrayList<>();
        warnings.add("keys move to other queues, so producers that choose queues by key lose their order once;"
                + " stop them and let consumers catch up first, or leave such topics out with --exclude");
        warnings.add(
                "a consumer that keeps its own offsets, as a broadcasting one does, can skip messages unless it runs during the wait");
        addListed(warnings, "these groups did not say whether they consume in order", facts.silentGroups());
        addListed(warnings, "these groups have other settings on " + target.name() + ", which stay", differingGroups());
        addListed(
                warnings,
                "afterwards, check that the ORDER_TOPIC_CONFIG items of these topics name " + target.name(),
                copied.stream()
                        .map(TopicName::value)
                        .filter(facts.withOrderItem()::contains)
                        .toList());
        if (facts.deleted().isEmpty()) {
            warnings.add("these NameServers keep no events, so a deleted topic looks like a missing one");
        } else if (copied.size() >= MANY_TOPICS) {
            warnings.add("this makes " + 2 * copied.size()
                    + " events, which displace older ones; later plans may then not know of deletions");
        }
        if (source.consumers().requestModes().isPresent()
                && target.consumers().requestModes().isEmpty()) {
            warnings.add(
                    target.name()
                            + " runs RocketMQ 4, so it has no attributes or forbidden groups, and serves no pop or gRPC consumer");
        }
        if (facts.targetClosed()) {
            warnings.add(target.name()
                    + " is closed for sending, and stays so; check its brokerPermission, or afterwards run: "
                    + ShellText.command("ns undrain", target.name().value()));
        }
        return warnings;
    }

    /** A broker may have created them with its defaults. Only the settings that both releases know are compared. */
    private List<String> differingGroups() {
        return source.consumers().groups().entrySet().stream()
                .filter(group -> {
                    Map<String, Object> other = target.consumers()
                            .groups()
                            .getOrDefault(group.getKey(), JsonObject.EMPTY)
                            .fields();
                    return group.getValue().fields().entrySet().stream()
                            .anyMatch(field -> other.containsKey(field.getKey())
                                    && !Objects.equals(field.getValue(), other.get(field.getKey())));
                })
                .map(Map.Entry::getKey)
                .toList();
    }

    private static void addListed(List<String> warnings, String text, List<String> names) {
        if (!names.isEmpty()) {
            warnings.add(text + ": " + names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
                    + (names.size() > NAMES_SHOWN ? " and " + (names.size() - NAMES_SHOWN) + " more" : ""));
        }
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
