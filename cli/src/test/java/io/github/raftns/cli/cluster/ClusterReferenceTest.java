package io.github.raftns.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.ReferencePage;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks the section of docs/reference/cli.md on {@code cluster} against that command. */
class ClusterReferenceTest {
    private final CommandLine cluster = ClusterMain.commandLine(new Terminal("cluster"));

    @Test
    void thePageListsExactlyTheOptionsAndTheirValues() throws IOException {
        List<String> accepted = cluster.getCommandSpec().options().stream()
                .flatMap(option -> Stream.of(option.names())
                        .map(name -> option.arity().max() == 0 ? name : name + " " + option.paramLabel()))
                .toList();

        assertThat(section().bullets())
                .flatMap(item -> ReferencePage.codeSpans(item.split(": ", 2)[0]))
                .containsExactlyInAnyOrderElementsOf(accepted);
    }

    @Test
    void thePageAndTheHelpListExactlyTheCommands() throws IOException {
        List<String> usages = section().rows().stream()
                .flatMap(row -> ReferencePage.codeSpans(row.get(0)).stream())
                .toList();

        assertThat(usages)
                .map(usage -> usage.split(" ", 2)[0])
                .containsExactlyInAnyOrderElementsOf(Stream.of(ClusterMain.Action.values())
                        .map(ClusterMain.Action::word)
                        .toList());
        assertThat(usages)
                .allSatisfy(usage -> assertThat(cluster.getUsageMessage()).contains("\n  " + usage + "  "));
    }

    private static ReferencePage section() throws IOException {
        return ReferencePage.read("cli.md").section("### `cluster`");
    }
}
