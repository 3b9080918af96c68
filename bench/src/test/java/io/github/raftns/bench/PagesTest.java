package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.raftns.bench.report.JsonResult;
import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the published tables and charts. */
final class PagesTest {
    private static final String PAGE =
            "before\n<!-- bin/bench all: begin -->\nstale\n<!-- bin/bench all: end -->\nafter\n";

    @TempDir
    private Path directory;

    @Test
    void thePagesAndChartsShowTheSavedResults() throws IOException {
        Pages pages = new Pages(TestJvm.projectDirectory());
        if (Boolean.getBoolean("raftns.rewritePages")) {
            pages.write();
        }

        pages.texts()
                .forEach((file, text) -> assertThat(file)
                        .as("after a change of titles or layout, run this test with -Draftns.rewritePages=true")
                        .usingCharset(StandardCharsets.UTF_8)
                        .hasContent(text));
    }

    @Test
    void noPublishedBenchmarkHasFailed() throws IOException {
        for (String command : Pages.COMMANDS) {
            Path file = TestJvm.projectDirectory().resolve("bench/results").resolve(Pages.fileOf(command));
            assertThat(JsonResult.read(file).failures()).as(command).isEmpty();
        }
    }

    @Test
    void savedResultsAreWrittenAgainUnchanged() throws IOException {
        for (String command : Pages.COMMANDS) {
            Path file = TestJvm.projectDirectory().resolve("bench/results").resolve(Pages.fileOf(command));
            Path copy = directory.resolve(file.getFileName());

            JsonResult.read(file).write(copy);

            assertThat(copy).hasSameTextualContentAs(file);
        }
    }

    @Test
    void theSavedResultsMissNoBound() throws IOException {
        for (String command : Pages.COMMANDS) {
            Path file = TestJvm.projectDirectory().resolve("bench/results").resolve(Pages.fileOf(command));
            assertThat(new Catalog(Pace.FULL)
                            .report(JsonResult.read(file))
                            .text()
                            .lines())
                    .as(command)
                    .filteredOn(line -> line.contains("**missed**"))
                    .isEmpty();
        }
    }

    @Test
    void aTableReplacesOnlyTheTextBetweenItsMarkers() throws IOException {
        Path page = Files.writeString(directory.resolve("page.md"), PAGE);

        assertThat(Pages.filled(page, Map.of("all", "new\n"))).isEqualTo(PAGE.replace("stale", "new"));
        assertThatIllegalStateException()
                .isThrownBy(() -> Pages.filled(page, Map.of("polls", "new\n")))
                .withMessageContaining("<!-- bin/bench polls: begin -->");
    }
}
