package io.github.raftns.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.testing.ReferencePage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Compares the {@code ns} sections of {@code docs/reference/cli.md} with picocli's model. Each command has a heading,
 * and each option a list item that starts with its names and its value in backticks. Common options are listed once,
 * under {@code ns}.
 */
class CliReferenceTest {
    private static final Pattern HEADING = Pattern.compile("`(ns(?: [^`]+)?)`");
    private static final Pattern OPTION_ITEM = Pattern.compile("- (`-[^`]+`(?:, `-[^`]+`)*):.*");

    private final CommandSpec ns = NsMain.commandLine(
                    new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()))
            .getCommandSpec();

    @Test
    void thePageListsExactlyTheCommandsAndOptionsThatExist() throws IOException {
        List<String> implemented = new ArrayList<>();
        collect(ns, implemented);

        assertThat(implemented).contains("ns: --json", "ns verify", "ns verify: --deep");
        assertThat(documented()).containsExactlyInAnyOrderElementsOf(implemented);
    }

    @Test
    void thePageShowsThePositionalParametersOfEachCommand() throws IOException {
        Map<String, List<String>> sections = ReferencePage.sections("cli.md");
        for (CommandLine command : ns.subcommands().values()) {
            CommandSpec spec = command.getCommandSpec();
            if (!spec.positionalParameters().isEmpty()) {
                String labels = spec.positionalParameters().stream()
                        .map(PositionalParamSpec::paramLabel)
                        .collect(Collectors.joining(" "));
                assertThat(String.join(" ", sections.get("`" + spec.qualifiedName() + "`")))
                        .contains("`" + spec.qualifiedName() + " " + labels + "`");
            }
        }
    }

    private static List<String> documented() throws IOException {
        List<String> entries = new ArrayList<>();
        ReferencePage.sections("cli.md").forEach((heading, lines) -> {
            Matcher command = HEADING.matcher(heading);
            if (!command.matches()) {
                return;
            }
            entries.add(command.group(1));
            for (String line : lines) {
                Matcher item = OPTION_ITEM.matcher(line);
                if (item.matches()) {
                    for (String option : item.group(1).split(", ", -1)) {
                        entries.add(command.group(1) + ": " + option.replace("`", ""));
                    }
                }
            }
        });
        return entries;
    }

    private static void collect(CommandSpec command, List<String> entries) {
        entries.add(command.qualifiedName());
        for (OptionSpec option : command.options()) {
            for (String name : option.names()) {
                if (command.parent() == null || command.parent().findOption(name) == null) {
                    entries.add(command.qualifiedName() + ": " + name + value(option));
                }
            }
        }
        command.subcommands().values().forEach(child -> collect(child.getCommandSpec(), entries));
    }

    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        return " " + option.paramLabel() + (option.isMultiValue() ? ",..." : "");
    }
}
