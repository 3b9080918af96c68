package io.github.raftns.namesrv.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.rpc.inspect.BrokerState;
import io.github.raftns.rpc.inspect.GroupFinding;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks those parts of the console's Chinese that the type check of its scripts cannot see. */
class ChineseTextsTest {
    private static final Path PROJECT = Path.of(System.getProperty("raftns.basedir"));
    private static final Path FILES =
            PROJECT.resolve("namesrv-raft/src/main/resources/io/github/raftns/namesrv/server/console");
    private static final Pattern ENTRY = Pattern.compile("(?m)^  ([\"']?)(.+?)\\1:\\s+\"(.+)\",$");

    @Test
    void everyTextOfThePageIsTranslated() throws IOException {
        assertThat(table("TEXTS").keySet()).containsAll(textsOfThePage());
    }

    @Test
    void everyTranslationIsUsed() throws IOException {
        Set<String> unused = new HashSet<>(table("TEXTS").keySet());
        unused.removeAll(textsOfThePage());
        try (DirectoryStream<Path> scripts = Files.newDirectoryStream(FILES, "*.js")) {
            for (Path script : scripts) {
                String source = script.endsWith("chinese.js") ? "" : Files.readString(script);
                unused.removeIf(text -> source.contains('"' + text + '"') || source.contains("'" + text + "'"));
            }
        }
        assertThat(unused).isEmpty();
    }

    @Test
    void aTranslationShowsTheSameValuesAsItsEnglishText() throws IOException {
        assertThat(table("TEXTS"))
                .isNotEmpty()
                .allSatisfy((english, chinese) ->
                        assertThat(found("\\{(.*?)}", chinese)).as(english).isEqualTo(found("\\{(\\d)}", english)));
    }

    @Test
    void everyStateOfABrokerHasALabel() throws IOException {
        assertThat(table("LABELS").keySet())
                .containsAll(Stream.of(BrokerState.values())
                        .map(BrokerState::toString)
                        .toList());
    }

    @Test
    void everyKindOfEventAndFindingHasALabelAndAMeaning() throws IOException {
        String causes = between(PROJECT.resolve("docs/reference/cli.md"), "| cause | meaning |", "\n\n");
        Set<String> codes = new HashSet<>(found("`(.+?)`", String.join("", found("(?m)^\\|(.+?)\\|", causes))));
        assertThat(codes).contains("never-reported");
        Stream.of(EventKind.values()).map(EventKind::label).forEach(codes::add);
        Stream.of(GroupFinding.Kind.values()).map(GroupFinding.Kind::toString).forEach(codes::add);

        assertThat(table("LABELS").keySet()).containsAll(codes);
        assertThat(table("MEANINGS").keySet()).containsAll(codes);
    }

    private static Set<String> textsOfThePage() throws IOException {
        String body = between(FILES.resolve("index.html"), "<body>", "</body>").replaceAll(".*translate=\"no\".*", "");
        Set<String> texts = new HashSet<>(found(">\\s*([^<\\s][^<]*?)\\s*<", body));
        texts.addAll(found("(?:placeholder|aria-label)=\"(.+?)\"", body));
        assertThat(texts).contains("Overview", "The whole name");
        return texts;
    }

    private static Map<String, String> table(String name) throws IOException {
        return ENTRY.matcher(between(FILES.resolve("chinese.js"), "export const " + name, "\n};"))
                .results()
                .collect(Collectors.toMap(entry -> entry.group(2), entry -> entry.group(3)));
    }

    private static String between(Path file, String start, String end) throws IOException {
        String text = Files.readString(file);
        assertThat(text).contains(start);
        return text.substring(text.indexOf(start), text.indexOf(end, text.indexOf(start)));
    }

    /** Returns the first group of each match. */
    private static Set<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }
}
