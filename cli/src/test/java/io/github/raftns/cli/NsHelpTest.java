package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class NsHelpTest {
    static Stream<String> commands() {
        return withSubcommands(Ns.parser())
                .map(command -> command.getCommandSpec().qualifiedName());
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(NsHelpTest::withSubcommands));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void theHelpOfEveryCommandHasJsonAndExamplesThatParse(String command) {
        Ns help = Ns.exactly(arguments(command + " --help"));
        List<String> examples = help.out()
                .lines()
                .dropWhile(line -> !line.equals("Examples:"))
                .skip(1)
                .map(String::strip)
                .toList();

        assertThat(help.out()).contains("--json");
        assertThat(examples).isNotEmpty();
        for (String example : examples) {
            assertThat(Ns.parser().parseArgs(arguments(example)).asCommandLineList())
                    .as(example)
                    .map(CommandLine::getCommandSpec)
                    .map(CommandSpec::qualifiedName)
                    .contains(command);
        }
    }

    @ParameterizedTest
    @CsvSource({"ns expl, explain", "ns kv d, delete", "ns events --fo, --follow", "ns member add --re, --replica"})
    void bashCompletesCommandsAndOptions(String typed, String completed) throws IOException, InterruptedException {
        String script = Ns.exactly("completion", "bash").out() + """
                compopt() { :; } # the builtin works only under readline
                COMP_LINE=$1
                COMP_WORDS=($1)
                COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                _complete_ns
                echo "${COMPREPLY[@]}"
                """;
        Process bash = new ProcessBuilder("bash", "-s", typed)
                .redirectErrorStream(true)
                .start();
        try (OutputStream input = bash.getOutputStream()) {
            input.write(script.getBytes(StandardCharsets.UTF_8));
        }

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(completed + "\n");
        assertThat(bash.waitFor()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"inspect, --store", "completion, SHELL"})
    void theHelpOfACommandThatAsksNoNodeHasNoNetworkOptions(String command, String own) {
        assertThat(Ns.exactly(command, "--help").out())
                .contains(own, "--help")
                .doesNotContain("--address", "--timeout", "--tls", "--credentials");
    }

    @Test
    void everyCommandIsListedOnceUnderItsTask() {
        String help = Ns.exactly("--help").out();

        assertThat(help.lines()
                        .takeWhile(line -> !line.equals("Options:"))
                        .filter(line -> line.matches("  [a-z].*"))
                        .map(line -> line.strip().split(" ", -1)[0]))
                .as("name each command in one CommandGroup")
                .containsExactlyInAnyOrderElementsOf(
                        Ns.parser().getSubcommands().keySet());
        assertThat(help)
                .containsSubsequence("To manage brokers and hosts:", "  drain ", "To manage the nodes:", "  member ");
    }

    @Test
    void theCompletionScriptComesAsJsonToo() {
        assertThat(Ns.exactly("completion", "zsh", "--json").out()).startsWith("{\"shell\":\"zsh\",\"script\":\"#!");
    }

    private static String[] arguments(String line) {
        return line.substring("ns ".length()).split(" ", -1);
    }

    @Test
    void withoutArgumentsTheCommandsComeFirstAndNoNameIsBroken() {
        Ns bare = Ns.exactly();

        assertThat(bare.code()).isEqualTo(2);
        assertThat(bare.err()).containsSubsequence("Commands to find out", "explain", "Options:", "dns:///name:port");
        assertThat(Ns.exactly("backup", "--help").out()).contains("raft.restoreFrom");
    }
}
