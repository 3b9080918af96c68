package io.github.raftns.cli.command.restart;

import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.model.ShellText;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes the advised commands with the addresses and keys that this one was given, so that they reach the same cluster
 * when they are pasted.
 */
record Commands(String nodeOptions, String brokerOptions) {
    static Commands like(CommandSpec command) {
        List<OptionSpec> given = Stream.of(command.root(), command)
                .flatMap(spec -> spec.commandLine().getParseResult().matchedOptionsSet().stream())
                .filter(option -> !option.longestName().equals("--json"))
                .toList();
        Predicate<OptionSpec> isForBrokers = option -> option.longestName().startsWith("--broker-");
        return new Commands(text(given, isForBrokers.negate()), text(given, isForBrokers));
    }

    private static String text(List<OptionSpec> given, Predicate<OptionSpec> selected) {
        return given.stream().filter(selected).map(Commands::text).distinct().collect(Collectors.joining());
    }

    private static String text(OptionSpec option) {
        String name = " " + option.shortestName();
        return option.arity().max() == 0
                ? name
                : option.originalStringValues().stream()
                        .map(value -> name + " " + ShellText.quoted(value))
                        .collect(Collectors.joining());
    }

    String ns(String words) {
        return "ns" + nodeOptions + " " + words;
    }

    String ns(String words, String broker) {
        return ShellText.command(ns(words), broker);
    }

    String waitForNodes() {
        return ns("status --nodes-only --wait 120s");
    }

    String drain(String broker) {
        return ns("drain --wait" + brokerOptions, broker);
    }

    /** It names no topic, because {@code --topic} would overrule the guard for ordered topics. */
    String spread(String from, String to) {
        return ns("topics spread" + brokerOptions + TopicSpread.option("from", from) + TopicSpread.option("to", to));
    }
}
