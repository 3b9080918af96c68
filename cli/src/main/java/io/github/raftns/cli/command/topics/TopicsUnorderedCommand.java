package io.github.raftns.cli.command.topics;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.ListConverter;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.command.kv.KvCommand;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.client.NameServer;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.rpc.model.ListText;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.UnorderedTopics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns topics unordered}, which lists and changes the {@link UnorderedTopics}. */
@Command(
        name = "unordered",
        description = {
            "Lists, adds or removes the topics whose sends may move away from a hung master.",
            "Their keys then move too, so name only topics whose messages need no order. A topic that is marked as"
                    + " ordered never moves."
        },
        footer = {
            "  ns topics unordered",
            "  ns topics unordered --add 'clicks,logs-*'",
            "  ns topics unordered --remove clicks"
        })
final class TopicsUnorderedCommand implements Callable<Integer> {
    private static final String NAMESPACE = UnorderedTopics.NAMESPACE.value();

    @ParentCommand
    private TopicsCommand parent;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--add",
            paramLabel = "PATTERN",
            converter = ListConverter.TopicPatterns.class,
            description = "Add these: a topic's name, a prefix followed by *, or * for all topics.")
    private List<String> added = new ArrayList<>();

    @Option(
            names = "--remove",
            paramLabel = "PATTERN",
            converter = ListConverter.Words.class,
            description = "Remove these, written as they are listed.")
    private List<String> removed = new ArrayList<>();

    @Mixin
    private KvCommand.Reading reading;

    @Override
    public Integer call() throws CliFailure {
        parent.refuseCluster();
        if (added.contains("*") && added.size() > 1) {
            throw new CliFailure("nothing was changed, because '*' names all topics, and so must be added alone; for a"
                    + " prefix, write it without a space, as in logs-*");
        }
        NsContext ns = parent.ns();
        try (NameServerClient client = NameServerClient.start(ns.clientOptions())) {
            NameServer cluster = reading.of(client);
            SortedSet<String> patterns =
                    new TreeSet<>(cluster.kv(NAMESPACE).value().keySet());
            Optional<Set<TopicName>> topics = topics(ns, cluster);
            added = asListed("--add", topics.map(Json::texts).orElse(List.of()));
            removed = asListed("--remove", patterns);
            for (String pattern : removed) {
                checkRemoval(pattern, patterns);
            }
            // Additions come first, so that a topic whose pattern is replaced keeps its route meanwhile.
            for (String pattern : added) {
                client.putKv(NAMESPACE, pattern, "");
                patterns.add(pattern);
            }
            for (String pattern : removed) {
                client.deleteKv(NAMESPACE, pattern);
                patterns.remove(pattern);
            }
            print(ns, patterns, topics);
            topics.ifPresent(all -> warnOfUnmatched(ns, all));
            warnOfStillMatched(ns, new UnorderedTopics(patterns));
        }
        return 0;
    }

    /** Returns the patterns of an option, with known names in place of their printed form. Such a name is not split. */
    private List<String> asListed(String option, Collection<String> known) {
        return spec.findOption(option).originalStringValues().stream()
                .flatMap(text ->
                        Printable.resolve(text, known).map(Stream::of).orElseGet(() -> ListText.items(text).stream()))
                .map(item -> Printable.resolve(item, known).orElse(item))
                .toList();
    }

    /** Returns empty if the cluster does not list its topics, as with {@code enableAllTopicList=false}. */
    private static Optional<Set<TopicName>> topics(NsContext ns, NameServer cluster) {
        try {
            return Optional.of(cluster.topics().value());
        } catch (NameServerException unlisted) {
            ns.note("the matching topics are not counted, because the nodes do not list them: "
                    + unlisted.getMessage());
            return Optional.empty();
        }
    }

    private void checkRemoval(String pattern, Set<String> patterns) throws CliFailure {
        if (added.contains(pattern)) {
            throw new CliFailure("nothing was changed, because '" + pattern + "' is both to be added and removed");
        }
        if (!patterns.contains(pattern)) {
            throw new CliFailure(
                    FailureKind.NOT_FOUND,
                    "nothing was changed, because '" + pattern + "' is not in the list"
                            + patterns.stream()
                                    .filter(other ->
                                            new UnorderedTopics(List.of(other)).includes(new TopicName(pattern)))
                                    .findFirst()
                                    .map(other -> "; the pattern '" + other + "' matches it")
                                    .orElseGet(() -> NearNames.question(pattern, patterns)));
        }
    }

    private void warnOfUnmatched(NsContext ns, Set<TopicName> topics) {
        List<String> names = topics.stream().map(TopicName::value).toList();
        added.stream()
                .filter(pattern -> matches(pattern, topics) == 0)
                .forEach(pattern -> ns.note(
                        "warning: '" + pattern + "' matches no topic yet" + NearNames.question(pattern, names)));
    }

    private void warnOfStillMatched(NsContext ns, UnorderedTopics unordered) {
        removed.stream()
                .filter(pattern -> unordered.includes(new TopicName(pattern)))
                .forEach(pattern -> ns.note("warning: another pattern in the list still matches '" + pattern + "'"));
    }

    private record PatternJson(
            String pattern, @JsonInclude(Include.NON_ABSENT) Optional<Long> topics) {}

    private static void print(NsContext ns, Set<String> patterns, Optional<Set<TopicName>> topics) {
        if (ns.json()) {
            Json.print(
                    ns.out(),
                    patterns.stream()
                            .map(pattern -> new PatternJson(pattern, topics.map(all -> matches(pattern, all))))
                            .toList());
        } else if (patterns.isEmpty()) {
            ns.print("No topic is named as unordered, so a hung master stays writable in every route.");
        } else {
            Table table = new Table("PATTERN", "TOPICS");
            patterns.forEach(pattern -> table.row(
                    pattern,
                    topics.map(all -> Long.toString(matches(pattern, all))).orElse("")));
            table.printTo(ns.out());
        }
    }

    private static long matches(String pattern, Set<TopicName> topics) {
        return topics.stream()
                .filter(new UnorderedTopics(List.of(pattern))::includes)
                .count();
    }
}
