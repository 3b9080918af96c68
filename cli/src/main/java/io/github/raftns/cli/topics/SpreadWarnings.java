package io.github.raftns.cli.topics;

import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Builds the warnings of a plan. Those about this cluster come first, so that the generic ones do not hide them. */
final class SpreadWarnings {
    /** Each topic makes two events, and the nodes keep 10,000. */
    private static final int MANY_TOPICS = 1_000;

    private static final int GROUPS_DETAILED = 10;

    private final SpreadFacts facts;
    private final SpreadRequest request;
    private final SpreadFacts.Master source;
    private final SpreadFacts.Master target;
    private final List<String> warnings = new ArrayList<>();

    SpreadWarnings(SpreadFacts facts, SpreadRequest request) {
        this.facts = facts;
        this.request = request;
        this.source = facts.source();
        this.target = facts.target();
    }

    List<String> of(List<SpreadPlan.Entry> entries) {
        addDifferingGroups();
        List<TopicName> copied = SpreadPlan.topicsToOpen(entries);
        if (copied.isEmpty()) {
            warnings.addAll(facts.delivery().obstacles());
        } else {
            addAboutThisCopy(copied);
            addAboutEveryCopy();
        }
        return warnings;
    }

    private void addDifferingGroups() {
        Set<String> written = Set.copyOf(source.consumers().groupsToWriteIn(target.consumers()));
        List<String> differing = source.consumers().groups().keySet().stream()
                .filter(group -> !written.contains(group)
                        && !request.excludedGroups().contains(group)
                        && !difference(group).isEmpty())
                .toList();
        differing.stream()
                .limit(GROUPS_DETAILED)
                .forEach(group -> warnings.add("group " + group + " keeps its own settings on " + target.name() + ": "
                        + difference(group)
                        + "; to change them, use mqadmin updateSubGroup, which resets each"
                        + " setting that it is not given"));
        addListed(
                "further groups keep their own settings on " + target.name(),
                differing.stream().skip(GROUPS_DETAILED).toList());
    }

    private String difference(String group) {
        GroupSettings wanted = source.consumers().groups().get(group);
        GroupSettings present = target.consumers().groups().getOrDefault(group, GroupSettings.NONE);
        return wanted.differingKeys(present).stream()
                .map(key -> key + " is " + present.fields().get(key) + " there and "
                        + wanted.fields().get(key) + " on " + source.name())
                .collect(Collectors.joining(", "));
    }

    private void addAboutThisCopy(List<TopicName> copied) {
        addListed(
                "these groups are left out, so they may skip or never read the messages on " + target.name(),
                new TreeSet<>(request.excludedGroups()));
        addListed(
                "these groups did not say whether they consume in order",
                facts.orderliness().silentGroups());
        addListed(
                "afterwards, check that the ORDER_TOPIC_CONFIG items of these topics name " + target.name(),
                copied.stream()
                        .map(TopicName::value)
                        .filter(facts.withOrderItem()::contains)
                        .toList());
        facts.delivery()
                .unaskedSlaves()
                .forEach(why -> warnings.add("the settings of a slave are not compared, because " + why));
        if (source.consumers().requestModes().isPresent()
                && target.consumers().requestModes().isEmpty()) {
            warnings.add(target.name() + " runs RocketMQ 4, so it has no attributes or forbidden groups,"
                    + " delivers timed messages at once, and serves no pop or gRPC consumer");
        }
        if (facts.targetClosed()) {
            warnings.add(target.name()
                    + " is closed for sending, and stays so; check its brokerPermission, or afterwards run: "
                    + ShellText.command("ns undrain", target.name().value()));
        }
        if (facts.deleted().isEmpty()) {
            warnings.add("these NameServers keep no events, so a deleted topic looks like a missing one");
        } else if (copied.size() >= MANY_TOPICS) {
            warnings.add("this makes " + 2 * copied.size()
                    + " events, which displace older ones; later plans may then not know of deletions");
        }
    }

    private void addAboutEveryCopy() {
        warnings.add(
                "keys move, so a producer that chooses queues by key loses its order once; --exclude leaves a topic out");
        warnings.add("a broadcasting consumer, or one that keeps its own offsets, must run during the wait");
    }

    private void addListed(String text, Collection<?> names) {
        if (!names.isEmpty()) {
            warnings.add(text + ": " + Phrases.some(names));
        }
    }
}
