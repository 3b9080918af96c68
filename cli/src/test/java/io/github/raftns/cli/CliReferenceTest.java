package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.command.BrokerSecurityOptions;
import io.github.raftns.cli.command.manage.AdminOptions;
import io.github.raftns.testkit.ReferencePage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Compares the {@code ns} sections of {@code docs/reference/cli.md} with picocli's model. Each command has a heading,
 * and each option a list item that starts with its names and its value in backticks. Common options are listed once,
 * under {@code ns}, and so are those of {@link AdminOptions} and {@link BrokerSecurityOptions}, in sections of their own.
 */
class CliReferenceTest {
    private static final Map<Class<?>, String> SHARED_SECTIONS = Map.of(
            AdminOptions.class, "Commands that manage the cluster", BrokerSecurityOptions.class, "Options for brokers");
    private static final Pattern HEADING = Pattern.compile("`(ns(?: [^`]+)?)`");
    private static final Pattern OPTION_ITEM = Pattern.compile("- (`-[^`]+`(?:, `-[^`]+`)*):.*");

    private final CommandSpec ns = Ns.parser().getCommandSpec();

    @Test
    void thePageListsExactlyTheCommandsAndOptionsThatExist() throws IOException {
        Set<String> implemented = new HashSet<>();
        commands(ns).forEach(command -> collect(command, implemented));

        assertThat(implemented).contains("ns: --json", "ns verify", "ns verify: --deep");
        assertThat(documented()).containsExactlyInAnyOrderElementsOf(implemented);
    }

    @Test
    void thePageShowsThePositionalParametersOfEachCommand() throws IOException {
        Map<String, List<String>> sections = ReferencePage.read("cli.md").sections();
        for (CommandSpec spec : commands(ns)) {
            if (!spec.positionalParameters().isEmpty()) {
                String labels = spec.positionalParameters().stream()
                        .map(CliReferenceTest::label)
                        .collect(Collectors.joining(" "));
                assertThat(String.join(" ", sections.get("`" + spec.qualifiedName() + "`")))
                        .contains("`" + spec.qualifiedName() + " " + labels + "`");
            }
        }
    }

    private static List<String> documented() throws IOException {
        List<String> entries = new ArrayList<>();
        ReferencePage.read("cli.md").sections().forEach((heading, lines) -> {
            Matcher command = HEADING.matcher(heading);
            String owner = command.matches() ? command.group(1) : heading;
            if (command.matches()) {
                entries.add(owner);
            } else if (!SHARED_SECTIONS.containsValue(heading)) {
                return;
            }
            for (String line : lines) {
                Matcher item = OPTION_ITEM.matcher(line);
                if (item.matches()) {
                    for (String option : item.group(1).split(", ", -1)) {
                        entries.add(owner + ": " + option.replace("`", ""));
                    }
                }
            }
        });
        return entries;
    }

    /** Returns the command and those below it, without mere groups such as {@code ns member}. */
    private static List<CommandSpec> commands(CommandSpec command) {
        List<CommandSpec> all = new ArrayList<>();
        if (command.parent() == null || command.userObject() instanceof Callable) {
            all.add(command);
        }
        command.subcommands().values().forEach(child -> all.addAll(commands(child.getCommandSpec())));
        return all;
    }

    private static String label(PositionalParamSpec parameter) {
        String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
        return parameter.arity().min() == 0 ? "[" + label + "]" : label;
    }

    private static void collect(CommandSpec command, Set<String> entries) {
        entries.add(command.qualifiedName());
        for (OptionSpec option : command.options()) {
            for (String name : option.names()) {
                if (command.parent() == null || command.root().findOption(name) == null) {
                    String section = command.mixins().values().stream()
                            .filter(mixin -> mixin.findOption(name) != null)
                            .map(mixin -> SHARED_SECTIONS.get(mixin.userObject().getClass()))
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(command.qualifiedName());
                    entries.add(section + ": " + name + value(option));
                }
            }
        }
    }

    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        return " " + option.paramLabel() + (option.isMultiValue() ? ",..." : "");
    }
}
