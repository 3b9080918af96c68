package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TableRunTest {

    private static final String FORMER = "<!-- bin/bench some: begin -->\nformer\n<!-- bin/bench some: end -->\n";

    @TempDir
    private Path root;

    private Path document;

    @BeforeEach
    void writeDocument() throws IOException {
        document = Files.writeString(Files.createDirectory(root.resolve("docs")).resolve("performance.md"), FORMER);
    }

    private int report(String pace, String check, String... missed) throws IOException {
        return TableRun.begin(new String[] {pace, check, root.toString(), "c0ffee"})
                .report("some", "head", List.of("row"), List.of(missed));
    }

    @Test
    void aMissedBoundFailsARunThatChecks() throws IOException {
        assertThat(report("quick", "check", "too slow")).isOne();
        assertThat(report("quick", "check")).isZero();
        assertThat(report("quick", "report", "too slow")).isZero();
    }

    @Test
    void onlyAFullRunIsWrittenDown() throws IOException {
        report("quick", "report");
        assertThat(document).hasContent(FORMER);

        report("full", "report", "too slow");
        assertThat(document)
                .content()
                .containsSubsequence("head\nrow\n", "- too slow", "| commit | c0ffee |")
                .doesNotContain("former");
    }
}
