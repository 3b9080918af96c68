package io.github.raftns.cli.command.topics;

import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.cli.topics.Placement;
import io.github.raftns.cli.topics.Placement.Missing;
import io.github.raftns.cli.topics.SettingsComparison;
import io.github.raftns.cli.topics.TopicSelection;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints what {@code ns topics check} finds. It checks one master at a time, since there may be a million rows. */
final class CheckPrinter {
    private static final int COMMANDS_SHOWN = 10;

    private final NsContext ns;
    private final Placement placement;
    private final TopicSelection selection;
    private final List<RouteGroup> masters;
    private final SettingsComparison settings;

    /** Masters that lack the same topics of a source were added together, and so share one command. */
    private final Map<Copy, List<BrokerName>> targets = new LinkedHashMap<>();

    private int incompleteMasters;

    private record Copy(BrokerName source, List<TopicName> topics) {}

    CheckPrinter(
            NsContext ns,
            Placement placement,
            TopicSelection selection,
            List<RouteGroup> masters,
            SettingsComparison settings) {
        this.ns = ns;
        this.placement = placement;
        this.selection = selection;
        this.masters = masters;
        this.settings = settings;
    }

    /** Call it after {@link #print}. */
    boolean hasMissingTopics() {
        return incompleteMasters > 0;
    }

    void print(boolean all, List<String> earlierWarnings) {
        List<String> warnings = new ArrayList<>(earlierWarnings);
        if (!settings.unasked().isEmpty()) {
            warnings.add("the settings of " + Phrases.some(settings.unasked().keySet()) + " are not compared: "
                    + settings.unasked().get(settings.unasked().firstKey()));
        }
        if (ns.json()) {
            Json.print(ns.out(), report(warnings));
            return;
        }
        warnings.forEach(warning -> ns.note("warning: " + warning));
        printSettings();
        if (all) {
            printEachTopic();
        } else {
            printEachMaster();
        }
        if (incompleteMasters == 0) {
            ns.print(masters.isEmpty() ? "No master is registered." : "Every master has the topics of its cluster.");
        } else {
            printCommands(all);
        }
    }

    private void printSettings() {
        Table table = new Table("CLUSTER", "SETTING", "VALUE", "MASTERS");
        for (SettingsComparison.UnequalSetting difference : settings.differences()) {
            difference
                    .masters()
                    .forEach((value, names) ->
                            table.row(difference.cluster(), difference.setting(), value, Phrases.some(names)));
        }
        if (table.hasNewRows()) {
            table.printTo(ns.out());
            ns.print("These settings decide delivery. Make them equal, or leave one out with --ignore-setting.");
            ns.print("");
        }
    }

    private void printEachMaster() {
        Table table = new Table("CLUSTER", "BROKER", "MISSING", "UNFINISHED", "TOPICS");
        for (RouteGroup master : masters) {
            List<Missing> missing = check(master);
            long unfinished = missing.stream().filter(Missing::unfinished).count();
            if (!missing.isEmpty()) {
                table.row(
                        master.cluster(),
                        master.name(),
                        missing.size() - unfinished,
                        unfinished,
                        Phrases.some(missing.stream().map(Missing::topic).toList()));
            }
        }
        if (table.hasNewRows()) {
            table.printTo(ns.out());
        }
    }

    private void printEachTopic() {
        Table table = new Table("CLUSTER", "BROKER", "TOPIC", "STATE");
        for (RouteGroup master : masters) {
            check(master)
                    .forEach(each -> table.row(
                            master.cluster(),
                            master.name(),
                            each.topic(),
                            state(each) + (each.source().isEmpty() ? "; no master of its cluster has it now" : "")));
            if (table.hasNewRows()) {
                table.printTo(ns.out());
            }
        }
    }

    private void printCommands(boolean all) {
        ns.print("Topics are missing or unfinished on " + incompleteMasters + " of "
                + Phrases.count(masters.size(), "master") + (all ? "." : "; --all lists each."));
        List<String> commands = commands();
        if (!commands.isEmpty()) {
            ns.print(
                    "Leave out with --exclude what is ordered or placed on purpose. To see what would be copied, run:");
            commands.stream()
                    .limit(all ? commands.size() : COMMANDS_SHOWN)
                    .forEach(command -> ns.print("  " + command));
        }
        if (!all && commands.size() > COMMANDS_SHOWN) {
            ns.print("There are " + (commands.size() - COMMANDS_SHOWN) + " more commands; add --broker or --all.");
        }
    }

    /** Returns the topics that the master lacks, and records them for the suggested commands. */
    private List<Missing> check(RouteGroup master) {
        List<Missing> missing = placement.missingAt(master, selection::contains);
        Map<BrokerName, List<TopicName>> bySource = new LinkedHashMap<>();
        missing.forEach(each -> each.source()
                .ifPresent(source -> bySource.computeIfAbsent(source, first -> new ArrayList<>())
                        .add(each.topic())));
        bySource.forEach(
                (source, topics) -> targets.computeIfAbsent(new Copy(source, topics), first -> new ArrayList<>())
                        .add(master.name()));
        incompleteMasters += missing.isEmpty() ? 0 : 1;
        return missing;
    }

    /** Returns the suggested {@code spread} commands, which respect {@code --topic} and {@code --exclude}. */
    private List<String> commands() {
        return targets.entrySet().stream()
                .map(copy -> TopicSpread.command(copy.getKey().source(), copy.getValue())
                        + (selection.named().isEmpty()
                                ? ""
                                : options("topic", copy.getKey().topics()))
                        + options("exclude", selection.excluded()))
                .toList();
    }

    private static String options(String name, Collection<?> values) {
        return values.stream()
                .map(value -> TopicSpread.option(name, value.toString()))
                .collect(Collectors.joining());
    }

    private static String state(Missing missing) {
        return missing.unfinished() ? "unfinished" : "missing";
    }

    private Report report(List<String> warnings) {
        return new Report(
                masters.stream().flatMap(master -> check(master).stream().map(each -> new MissingJson(master, each))),
                () -> commands().iterator(),
                settings.differences().stream().flatMap(SettingJson::forEachValue),
                warnings);
    }

    /** @param commands computed when they are printed, because printing {@code missing} is what finds them */
    private record Report(
            Stream<MissingJson> missing,
            Iterable<String> commands,
            Stream<SettingJson> settings,
            List<String> warnings) {}

    private record MissingJson(String cluster, String broker, String topic, String state, Optional<String> source) {
        MissingJson(RouteGroup master, Missing each) {
            this(
                    master.cluster().value(),
                    master.name().value(),
                    each.topic().value(),
                    CheckPrinter.state(each),
                    each.source().map(BrokerName::value));
        }
    }

    private record SettingJson(String cluster, String key, String value, List<String> brokers) {
        static Stream<SettingJson> forEachValue(SettingsComparison.UnequalSetting unequal) {
            return unequal.masters().entrySet().stream()
                    .map(value -> new SettingJson(
                            unequal.cluster().value(),
                            unequal.setting().toString(),
                            value.getKey(),
                            Json.texts(value.getValue())));
        }
    }
}
