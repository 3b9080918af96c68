package io.github.raftns.e2e.sidebyside;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.rocketmq.RocketmqVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/design/compatibility.md} lists exactly the tolerated differences, with their reasons. */
final class CompatibilityDocumentTest {
    private static final String HEADING = "## Tolerated differences";

    @Test
    void documentAndListAgree() throws IOException {
        Map<String, String> listed = new TreeMap<>();
        ToleratedDifferences.ALL.forEach(difference -> listed.put(
                difference.id(),
                difference.stock().stream()
                        .sorted()
                        .map(RocketmqVersion::number)
                        .collect(Collectors.joining(", ", "", ": " + difference.reason()))));
        assertThat(listed).as("an id stands for one difference").hasSameSizeAs(ToleratedDifferences.ALL);
        assertThat(documented()).isEqualTo(listed);
    }

    /** Rows {@code | `id` | releases | reason |} of the section. */
    private static Map<String, String> documented() throws IOException {
        Path page = Path.of(System.getProperty("raftns.basedir"), "docs", "design", "compatibility.md");
        List<String> lines = Files.readAllLines(page);
        assertThat(lines).contains(HEADING);
        Map<String, String> rows = new TreeMap<>();
        for (String line : lines.subList(lines.indexOf(HEADING) + 1, lines.size())) {
            if (line.startsWith("## ")) {
                break;
            }
            if (line.startsWith("| `")) {
                String[] cells = line.split("\\|", -1);
                rows.put(cells[1].strip().replace("`", ""), cells[2].strip() + ": " + cells[3].strip());
            }
        }
        return rows;
    }
}
