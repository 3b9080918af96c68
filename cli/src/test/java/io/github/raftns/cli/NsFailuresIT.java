package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.TopicExplanation;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;

/** Checks that a script finds one document with the kind of each failure. */
class NsFailuresIT {
    private static final String CLOSED = "127.0.0.1:" + FreePorts.one();

    /** These ask no node, and the proxy waits for one. */
    private static final Set<String> WITHOUT_NODES =
            Set.of("ns keygen", "ns inspect", "ns completion", "ns help", "ns version", "ns proxy");

    private static final Map<String, String> SAMPLES = Map.of(
            "host:port", CLOSED, "REGISTERED", CLOSED, "OUTER", CLOSED, "KEY", "orderMessageEnable", "VALUE", "true");

    private static final Map<String, String> FILES =
            Map.of("ns import-kv", "{\"configTable\":{}}", "ns address import", "a " + CLOSED + " " + CLOSED);

    @TempDir
    Path directory;

    static Stream<CommandSpec> commands() {
        return withSubcommands(Ns.parser().getCommandSpec());
    }

    static Stream<CommandSpec> commandsThatAskNodes() {
        return commands()
                .filter(command -> command.userObject() instanceof Callable)
                .filter(command -> !WITHOUT_NODES.contains(command.qualifiedName()));
    }

    private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream().flatMap(child -> withSubcommands(child.getCommandSpec())));
    }

    @ParameterizedTest
    @MethodSource("commandsThatAskNodes")
    void everyCommandSaysThatNoNodeAnswers(CommandSpec command) throws IOException {
        List<String> words = wordsOf(command);
        for (ArgSpec parameter : command.positionalParameters()) {
            words.add(sample(parameter, words.size()));
        }
        for (OptionSpec option : command.options()) {
            if (option.required() || option.longestName().equals("--http")) {
                words.addAll(List.of(option.longestName(), sample(option, words.size())));
            }
        }
        words.addAll(List.of("--json", "--address", CLOSED + ",127.0.0.1:" + FreePorts.one()));

        Ns ns = Ns.run(words.toArray(String[]::new));

        assertThat(kindOf(ns)).as("ns %s said %s", words, ns.err()).isEqualTo("unreachable");
        assertThat(ns.code()).isEqualTo(command.exitCodeOnExecutionException());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandSaysThatItsUsageIsWrong(CommandSpec command) {
        List<String> words = wordsOf(command);
        words.addAll(List.of("--timeout", "soon", "--json"));

        Ns ns = Ns.exactly(words.toArray(String[]::new));

        assertThat(kindOf(ns)).isEqualTo("usage");
        assertThat(ns.code()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "stauts --json, usage",
        "help stauts --json, usage",
        "route --json=true, usage",
        "import-kv absent.json --json, failed",
        "status --until leader --json, unreachable"
    })
    void aFailureBeforeAnyAnswerHasItsKind(String line, String kind) {
        assertThat(kindOf(Ns.run((line + (line.startsWith("status") ? " --http " + CLOSED : "")).split(" "))))
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"route --json=false", "route a b --address 127.0.0.1:1 --timeout 1s -- --json"})
    void aFailureWithoutThatOptionPrintsNoJson(String line) {
        assertThat(Ns.run(line.split(" ")).out()).isEmpty();
    }

    @Nested
    class WithANode {
        @AutoClose
        private final FakeNode node = FakeNode.start("1");

        WithANode() throws IOException {
            node.lead();
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "route T",
                    "route T --all",
                    "explain T",
                    "brokers a",
                    "brokers -c a",
                    "drain a",
                    "drain a --dry-run",
                    "undrain a"
                })
        void aMissingNameIsNotFound(String line) {
            assertThat(kindOf(ask(line))).isEqualTo("not-found");
        }

        @ParameterizedTest
        @ValueSource(strings = {"status", "route T", "kv get a b", "topics check"})
        void aRefusedCallerIsDenied(String line) {
            node.refusing = true;

            assertThat(kindOf(ask(line))).isEqualTo("denied");
        }

        @Test
        void aCommandsOwnDocumentKeepsItsFields() {
            node.status =
                    node.status.toBuilder().addTroubles("the disk is full").build();

            Ns ns = ask("status");

            assertThat(kindOf(ns)).isEqualTo("problem");
            assertThat(ns.out()).startsWith("[{\"node\":\"1\"");
        }

        @Test
        void aNodeWithoutALeaderDoesNotSayNo() {
            node.explain = _ -> TopicExplanation.newBuilder()
                    .addFindings(Finding.newBuilder().setCause("no-leader"))
                    .build();
            assertThat(kindOf(ask("explain T"))).isEqualTo("unavailable");

            node.error = Response.error(ResponseCode.NOT_LEADER, "no leader");
            assertThat(kindOf(ask("brokers"))).isEqualTo("unavailable");
        }

        @Test
        void aChangeWithoutAClearReplyIsUncertain() {
            node.error = Response.error(ResponseCode.SYSTEM_ERROR, "timed out");

            assertThat(kindOf(ask("undrain a"))).isEqualTo("uncertain");
        }

        @Test
        void aClusterCommandTellsAMissingTokenFromARefusedChange() {
            assertThat(kindOf(ask("upgrade finalize"))).isEqualTo("denied");

            node.replies(AdminReply.newBuilder().setResult(AdminResult.REFUSED).build());
            assertThat(kindOf(ask("upgrade finalize"))).isEqualTo("problem");
        }

        private Ns ask(String line) {
            return Ns.ask(List.of(node), (line + " --json").split(" "));
        }
    }

    private static List<String> wordsOf(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(command.qualifiedName().split(" ", -1)));
        words.removeFirst();
        return words;
    }

    /** Returns a value that the argument accepts. The number keeps two names apart. */
    private String sample(ArgSpec argument, int number) throws IOException {
        if (argument.auxiliaryTypes()[0] == Path.class) {
            Path file = directory.resolve("file");
            String content = FILES.get(argument.command().qualifiedName());
            return (content == null ? file : Files.writeString(file, content)).toString();
        }
        return argument.paramLabel().startsWith("ID=")
                ? "4=" + CLOSED + ":1"
                : SAMPLES.getOrDefault(argument.paramLabel(), Integer.toString(number));
    }

    /** Fails unless the output is one document with one error. */
    private static String kindOf(Ns ns) {
        assertThat(ns.code()).isNotZero();
        assertThat(ns.out()).hasLineCount(1).containsOnlyOnce("\"error\":");
        JsonNode document = JsonRecords.MAPPER.readTree(ns.out());
        JsonNode error = (document.isArray() ? document.get(document.size() - 1) : document).get("error");
        return error.get("kind").asString();
    }
}
