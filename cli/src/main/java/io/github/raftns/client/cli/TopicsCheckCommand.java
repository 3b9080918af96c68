package io.github.raftns.client.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import io.github.raftns.client.topics.Placement;
import io.github.raftns.client.topics.TopicSelection;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.model.BrokerName;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns topics check}. */
@Command(
        name = "check",
        description = {
            "Lists the masters that lack topics of their cluster. It reads only routes, also those of stock NameServers.",
            "Exits with 1 when one does."
        },
        footer = {"  ns topics check", "  ns topics check --exclude audit --json"})
final class TopicsCheckCommand implements Callable<Integer> {
    @ParentCommand
    private TopicsCommand parent;

    @Mixin
    private TopicsCommand.Selection options;

    TopicsCheckCommand() {}

    @Override
    public Integer call() throws CliFailure {
        NsMain ns = parent.ns();
        Placement placement;
        try (Nodes nodes = ns.connect()) {
            placement = Placement.read(parent.nameServers(nodes));
        }
        TopicSelection selection = options.selection();
        selection.requireKnown("the cluster", placement.topics(), Set.of());
        List<Placement.Missing> missing = placement.missing(selection::contains);
        List<String> commands = commands(missing, selection);
        if (ns.json()) {
            Json.print(ns.out(), json -> write(json, missing, commands));
        } else if (missing.isEmpty()) {
            ns.print(
                    placement.masters().isEmpty()
                            ? "No master is registered."
                            : "Every master has the topics of its cluster.");
        } else {
            print(ns, missing, commands);
        }
        return missing.isEmpty() ? 0 : 1;
    }

    /** The commands keep to the selection. */
    private static List<String> commands(List<Placement.Missing> missing, TopicSelection selection) {
        String excluded = selection.excluded().stream()
                .map(topic -> TopicSpread.option("exclude", topic.value()))
                .collect(Collectors.joining());
        Map<String, String> named = new LinkedHashMap<>();
        for (Placement.Missing each : missing) {
            each.source()
                    .ifPresent(source -> named.merge(
                            TopicSpread.command(source, each.broker()),
                            selection.named().isEmpty()
                                    ? ""
                                    : TopicSpread.option("topic", each.topic().value()),
                            String::concat));
        }
        return named.entrySet().stream()
                .map(command -> command.getKey() + command.getValue() + excluded)
                .toList();
    }

    private static void print(NsMain ns, List<Placement.Missing> missing, List<String> commands) {
        Table table = new Table("CLUSTER", "BROKER", "TOPIC", "STATE");
        missing.forEach(each -> table.row(
                each.cluster(),
                each.broker(),
                each.topic(),
                state(each) + (each.source().isEmpty() ? "; no master of its cluster has it now" : "")));
        table.printTo(ns.out());
        if (!commands.isEmpty()) {
            ns.print(
                    "Leave out with --exclude what is ordered or placed on purpose. To see what would be copied, run:");
            commands.forEach(command -> ns.print("  " + command));
        }
    }

    private static String state(Placement.Missing missing) {
        return missing.unfinished() ? "unfinished" : "missing";
    }

    private static void write(JsonGenerator json, List<Placement.Missing> missing, List<String> commands)
            throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("missing");
        for (Placement.Missing each : missing) {
            json.writeStartObject();
            json.writeStringField("cluster", each.cluster().value());
            json.writeStringField("broker", each.broker().value());
            json.writeStringField("topic", each.topic().value());
            json.writeStringField("state", state(each));
            json.writeStringField("source", each.source().map(BrokerName::value).orElse(null));
            json.writeEndObject();
        }
        json.writeEndArray();
        Json.texts(json, "commands", commands);
        json.writeEndObject();
    }
}
