package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.config.ConfigFile;
import io.github.raftns.namesrv.testing.ReferencePage;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks docs/reference/metrics.md against what a running node exports on {@code /metrics}. */
class MetricsReferenceIT {
    /** Micrometer's standard metrics, which the page does not list. */
    private static final Pattern JVM_METRIC = Pattern.compile("(jvm|process|system)_.*");

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    /** The metrics whose label values are under "Label values", by the start of their item there. */
    private static final Map<String, String> VALUE_LISTS = Map.of(
            "raftns_lookups_total", "**Lookups**",
            "raftns_registrations_total", "**Registrations**",
            "raftns_confirmations_total", "**Confirmations**",
            "raftns_transitions_total", "**Transitions**",
            "raftns_sheds_total", "**Lanes**",
            "raftns_watch_messages_total", "**Watch messages**");

    /** The values of each label of each exported metric. */
    private static final Map<String, Map<String, Set<String>>> EXPORTED = new TreeMap<>();

    @BeforeAll
    @Timeout(120)
    static void scrapeANode(@TempDir Path directory) throws Exception {
        for (String line : scrape(directory).lines().toList()) {
            String name = line.split("[{ ]", 2)[0];
            if (!line.startsWith("#") && !JVM_METRIC.matcher(name).matches()) {
                Map<String, Set<String>> labels = EXPORTED.computeIfAbsent(name, metric -> new TreeMap<>());
                LABEL.matcher(line).results().forEach(label -> labels.computeIfAbsent(
                                label.group(1), key -> new TreeSet<>())
                        .add(label.group(2)));
            }
        }
    }

    @Test
    void thePageListsExactlyTheExportedMetricsWithTheirLabels() throws IOException {
        List<String> documented = rows().stream()
                .map(row -> name(row) + new TreeSet<>(ReferencePage.codeSpans(row.get(1))))
                .toList();
        List<String> exported = EXPORTED.entrySet().stream()
                .map(metric -> metric.getKey() + metric.getValue().keySet())
                .toList();

        assertThat(documented).isNotEmpty().containsExactlyInAnyOrderElementsOf(exported);
    }

    @Test
    void thePageListsExactlyTheExportedLabelValues() throws IOException {
        for (List<String> row : rows()) {
            for (Set<String> exported :
                    EXPORTED.getOrDefault(name(row), Map.of()).values()) {
                assertThat(documentedValues(row)).as(name(row)).containsExactlyInAnyOrderElementsOf(exported);
            }
        }
    }

    /** A label value is a lower-case word in backticks, in the metric's own row or in its item below the table. */
    private static List<String> documentedValues(List<String> row) throws IOException {
        String item = VALUE_LISTS.get(name(row));
        String text = item == null
                ? row.get(2)
                : ReferencePage.read("metrics.md").section("### Label values").bullets().stream()
                        .filter(bullet -> bullet.startsWith(item))
                        .findFirst()
                        .orElse("");
        return ReferencePage.codeSpans(text).stream()
                .filter(span -> span.matches("[a-z_]+"))
                .toList();
    }

    private static List<List<String>> rows() throws IOException {
        return ReferencePage.read("metrics.md").section("## Node metrics").rows();
    }

    private static String name(List<String> row) {
        return row.get(0).replace("`", "");
    }

    private static String scrape(Path directory) throws Exception {
        List<Integer> ports = FreePorts.take(3);
        Path file = Files.write(
                directory.resolve("node.properties"),
                List.of(
                        "bindAddress=127.0.0.1",
                        "listenPort=" + ports.get(0),
                        "raft.peers=1=127.0.0.1:" + ports.get(0) + ":" + ports.get(1),
                        "raft.httpPort=" + ports.get(2),
                        "raft.dataDir=" + Files.createDirectory(directory.resolve("data"))));
        try (NameServerNode node =
                NameServerNode.start(ConfigFile.read(file, directory, new Properties()), (reason, cause) -> {
                    throw new AssertionError(reason, cause);
                })) {
            node.serving().toCompletableFuture().get(60, TimeUnit.SECONDS);
            HttpResponse<String> response = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(2) + "/metrics"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(200);
            return response.body();
        }
    }
}
