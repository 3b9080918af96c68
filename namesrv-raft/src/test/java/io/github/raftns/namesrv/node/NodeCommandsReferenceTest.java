package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.ReferencePage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Checks the section of docs/reference/cli.md on {@code mqnamesrv} against that command. */
class NodeCommandsReferenceTest {
    @Test
    void thePageListsExactlyTheOptionsOfMqnamesrv() throws IOException {
        List<String> accepted = new ArrayList<>();
        for (OptionSpec option :
                new CommandLine(NodeMain.class).getCommandSpec().options()) {
            for (String name : option.names()) {
                accepted.add(option.arity().max() == 0 ? name : name + " " + option.paramLabel());
            }
        }

        assertThat(ReferencePage.read("cli.md").section("### `mqnamesrv`").bullets())
                .flatMap(item -> ReferencePage.codeSpans(item.split(": ", 2)[0]))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(accepted);
    }
}
