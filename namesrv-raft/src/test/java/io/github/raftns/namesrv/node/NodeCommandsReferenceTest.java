package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.ReferencePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Checks the sections of docs/reference/cli.md on {@code mqnamesrv} and {@code cluster} against those commands. */
class NodeCommandsReferenceTest {
    /** A branch of a shell {@code case} whose patterns are options or commands, such as {@code --help | -h)}. */
    private static final Pattern CASE_BRANCH = Pattern.compile("(?m)^ +([-a-z][-a-z=* |]*)\\)");

    /** An option in the help of {@code bin/cluster}, with the name of its value if it takes one. */
    private static final Pattern OPTION_IN_HELP = Pattern.compile("(?m)(?<=^  |, )--?[a-z]+( [A-Z]+\\b)?");

    @Test
    void thePageListsExactlyTheOptionsOfMqnamesrv() throws IOException {
        List<String> accepted = new ArrayList<>();
        for (OptionSpec option :
                new CommandLine(NodeMain.class).getCommandSpec().options()) {
            for (String name : option.names()) {
                accepted.add(option.arity().max() == 0 ? name : name + " " + option.paramLabel());
            }
        }

        assertThat(options("mqnamesrv")).isNotEmpty().containsExactlyInAnyOrderElementsOf(accepted);
    }

    @Test
    void thePageListsExactlyTheOptionsAndCommandsThatClusterParses() throws IOException {
        Set<String> parsed = new TreeSet<>();
        CASE_BRANCH.matcher(clusterFunction("parse_arguments")).results().forEach(branch -> {
            for (String pattern : branch.group(1).split(" \\| ", -1)) {
                parsed.add(pattern.split("=", 2)[0]);
            }
        });
        parsed.remove("-*"); // the branch for unknown options
        List<String> documented = new ArrayList<>(options("cluster"));
        section("cluster").rows().forEach(row -> documented.addAll(ReferencePage.codeSpans(row.get(0))));

        assertThat(documented)
                .isNotEmpty()
                .map(usage -> usage.split(" ", 2)[0])
                .containsExactlyInAnyOrderElementsOf(parsed);
    }

    @Test
    void theHelpOfClusterHasTheSameOptionsAndValuesAsThePage() throws IOException {
        List<String> help = OPTION_IN_HELP
                .matcher(clusterFunction("usage"))
                .results()
                .map(MatchResult::group)
                .toList();

        assertThat(options("cluster")).containsExactlyInAnyOrderElementsOf(help);
    }

    private static ReferencePage section(String command) throws IOException {
        return ReferencePage.read("cli.md").section("### `" + command + "`");
    }

    /** Returns the options that the list items start with, such as {@code -c FILE}. */
    private static List<String> options(String command) throws IOException {
        return section(command).bullets().stream()
                .flatMap(item -> ReferencePage.codeSpans(item.split(": ", 2)[0]).stream())
                .toList();
    }

    private static String clusterFunction(String name) throws IOException {
        String script = Files.readString(Path.of(System.getProperty("raftns.basedir"), "bin", "cluster"));
        assertThat(script).contains("\n" + name + "() {");
        int start = script.indexOf("\n" + name + "() {");
        return script.substring(start, script.indexOf("\n}\n", start));
    }
}
