package io.github.raftns;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the product, the alerts and the index lead to the manual's pages. */
final class ManualTest {
    private static final Path PROJECT = TestJvm.projectDirectory();
    private static final Path ALERTS = PROJECT.resolve("etc/monitoring/alerts.yml");

    @Test
    void everyPageThatTheProductNamesExists() throws IOException {
        List<String> named = new ArrayList<>();
        for (String place : List.of(
                "agent/src/main",
                "cli/src/main",
                "client/src/main",
                "lab/src/main",
                "namesrv-raft/src/main",
                "rpc/src/main",
                "bin",
                "deploy",
                "etc/monitoring")) {
            for (Path file : filesIn(place)) {
                matches("docs/[\\w/-]+\\.md", Files.readString(file)).forEach(found -> named.add(found.group()));
            }
        }

        assertThat(named)
                .contains("docs/operations/recovery.md")
                .allSatisfy(page -> assertThat(PROJECT.resolve(page)).isRegularFile());
    }

    @Test
    void everyHeadingThatAnAlertNamesIsInItsGuide() throws IOException {
        String alerts = Files.readString(ALERTS).replace("\\\"", "\"").replaceAll("\\s+", " ");

        assertThat(matches("\"([^\"]+)\" in the (\\w+) guide", alerts))
                .isNotEmpty()
                .allSatisfy(named -> assertThat(guide(named.group(2).replace("backup", "backups")))
                        .contains("# " + named.group(1) + "\n"));
    }

    @Test
    void everyAlertIsExplained() throws IOException {
        String page = guide("monitoring");

        assertThat(matches("- alert: (\\w+)", Files.readString(ALERTS)))
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(page).contains("`" + alert.group(1) + "`"));
    }

    @Test
    void everyPageIsInAnIndex() throws IOException {
        Path docs = PROJECT.resolve("docs");
        for (Path page : filesIn("docs")) {
            Path part = Stream.of(docs.resolve("design/decisions"), docs.resolve("design"), docs)
                    .filter(page::startsWith)
                    .findFirst()
                    .orElseThrow();
            if (page.toString().endsWith(".md") && !page.endsWith("README.md")) {
                assertThat(part.resolve("README.md")).content().contains("](" + part.relativize(page));
            }
        }
    }

    private static String guide(String name) throws IOException {
        return Files.readString(PROJECT.resolve("docs/operations/" + name + ".md"));
    }

    private static List<Path> filesIn(String place) throws IOException {
        try (Stream<Path> all = Files.walk(PROJECT.resolve(place))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static List<MatchResult> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().toList();
    }
}
