package io.github.raftns.e2e.faults;

import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.RequestResults.Summary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the lookups that clients missed, with a column for each client and a row for each fault. The table is
 * printed at the end and written beside the {@link Figures}. Owned by the test thread.
 */
final class FaultReport {
    private static final Logger LOG = LoggerFactory.getLogger(FaultReport.class);

    private final Map<String, Map<NodeFault, List<Summary>>> byClient = new LinkedHashMap<>();

    void add(String client, NodeFault fault, Summary lookups) {
        byClient.computeIfAbsent(client, any -> new EnumMap<>(NodeFault.class))
                .computeIfAbsent(fault, any -> new ArrayList<>())
                .add(lookups);
    }

    void print() {
        List<String> lines = new ArrayList<>();
        lines.add("### Lookups that failed, and for how long at most; the slowest of a thousand others");
        lines.add("");
        lines.add("| to the node in use | " + String.join(" | ", byClient.keySet()) + " |");
        lines.add("|---|" + "---|".repeat(byClient.size()));
        for (NodeFault fault : NodeFault.values()) {
            List<String> cells = byClient.values().stream()
                    .map(all -> cell(all.getOrDefault(fault, List.of())))
                    .toList();
            lines.add("| " + fault + " | " + String.join(" | ", cells) + " |");
        }
        LOG.info("\n{}", String.join("\n", lines));
        Path file = TestJvm.buildDirectory().resolve("figures").resolve("client-table.md");
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String cell(List<Summary> rounds) {
        if (rounds.isEmpty()) {
            return "-";
        }
        long asked = rounds.stream().mapToLong(Summary::asked).sum();
        long failed = rounds.stream().mapToLong(Summary::failed).sum();
        Duration longest = rounds.stream()
                .map(Summary::failedFor)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Duration slow = rounds.stream()
                .map(Summary::p999)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return String.format(
                Locale.ROOT,
                "%d of %d%s; %d ms",
                failed,
                asked,
                failed == 0 ? "" : String.format(Locale.ROOT, ", %.1f s", longest.toMillis() / 1_000.0),
                slow.toMillis());
    }
}
