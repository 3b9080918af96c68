package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.MonitoringFiles;
import io.github.raftns.namesrv.testing.MonitoringFiles.Query;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.testkit.ReferencePage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks docs/reference/metrics.md, the alert rules and the dashboard against what a leader exports on {@code /metrics}. */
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
            "raftns_watch_messages_total", "**Watch messages**",
            "raftns_request_duration_seconds", "**Requests**",
            "raftns_jraft_operation_duration_seconds", "**JRaft's operations**");

    /** The labels whose values depend on the installation. */
    private static final Set<String> OPEN_LABELS = Set.of("broker", "build", "follower", "role", "version");

    /** The values of each label of each name that a time series has. */
    private static final Map<String, Map<String, Set<String>>> EXPORTED = new TreeMap<>();

    /** The metrics of raftns by the names in their {@code TYPE} lines, which lack suffixes such as {@code _bucket}. */
    private static final Set<String> METRICS = new TreeSet<>();

    /** The leader exports all that a follower does. The JVM's pause metrics appear after the first collection. */
    @BeforeAll
    @Timeout(120)
    static void scrapeALeader(@TempDir Path directory) throws Exception {
        try (Cluster cluster = Cluster.start(directory, 2, Map.of());
                RawConnection agent = new RawConnection(
                        "127.0.0.1", cluster.member(cluster.leader()).remoting(), HeaderForm.JSON)) {
            cluster.broker("b").withTopics("orders").register(cluster.leader());
            ClientsIT.report(agent, "b", "b");
            cluster.page(cluster.leader(), "/metrics"); // a node counts collections only from its first scrape on
            System.gc();
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> cluster.page(cluster.leader(), "/metrics"), text -> text.contains("jvm_gc_pause"))
                    .lines()
                    .forEach(MetricsReferenceIT::read);
        }
    }

    private static void read(String line) {
        if (line.startsWith("# TYPE ")) {
            String name = line.split(" ", -1)[2];
            if (!JVM_METRIC.matcher(name).matches()) {
                METRICS.add(name);
            }
        } else if (!line.startsWith("#")) {
            Map<String, Set<String>> labels =
                    EXPORTED.computeIfAbsent(line.split("[{ ]", 2)[0], name -> new TreeMap<>());
            LABEL.matcher(line)
                    .results()
                    .forEach(label -> labels.computeIfAbsent(label.group(1), key -> new TreeSet<>())
                            .add(label.group(2)));
        }
    }

    @Test
    void thePageListsExactlyTheExportedMetricsWithTheirLabels() throws IOException {
        List<String> documented = rows().stream()
                .map(row -> name(row) + new TreeSet<>(ReferencePage.codeSpans(row.get(1))))
                .toList();
        List<String> exported =
                METRICS.stream().map(metric -> metric + labels(metric).keySet()).toList();

        assertThat(documented).isNotEmpty().containsExactlyInAnyOrderElementsOf(exported);
    }

    @Test
    void thePageListsExactlyTheExportedLabelValues() throws IOException {
        for (List<String> row : rows()) {
            Map<String, Set<String>> labels = labels(name(row));
            labels.keySet().removeAll(OPEN_LABELS);
            for (Set<String> exported : labels.values()) {
                assertThat(documentedValues(row)).as(name(row)).containsExactlyInAnyOrderElementsOf(exported);
            }
        }
    }

    @Test
    void rulesAndDashboardNameOnlyExportedMetricsAndLabels() throws IOException {
        QueryNames names = new QueryNames(EXPORTED);

        for (List<Query> queries : List.of(MonitoringFiles.alerts(), MonitoringFiles.dashboard())) {
            assertThat(queries)
                    .allSatisfy(query ->
                            assertThat(names.unknownIn(query)).as(query.name()).isEmpty());
        }
    }

    @Test
    void aMistypedNameInAQueryIsFound() {
        Query mistyped = new Query(
                "mistyped",
                "sum by (job, lain) (rate(raftns_sheds_total{lane=\"door\",to=\"low\"}[5m])) > raftns_trem",
                "{{ $labels.lane }} {{node}} {{ $labels.result }}");

        assertThat(new QueryNames(EXPORTED).unknownIn(mistyped))
                .containsExactly(
                        "raftns_sheds_total{lane=\"door\"}",
                        "raftns_sheds_total{to=\"low\"}",
                        "raftns_trem",
                        "lain",
                        "node",
                        "result");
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
        ReferencePage page = ReferencePage.read("metrics.md");
        return Stream.of("## Node metrics", "### Latency", "### JRaft")
                .flatMap(heading -> page.section(heading).rows().stream())
                .toList();
    }

    private static String name(List<String> row) {
        return row.get(0).replace("`", "");
    }

    private static Map<String, Set<String>> labels(String metric) {
        Map<String, Set<String>> labels = new TreeMap<>(EXPORTED.getOrDefault(metric + "_count", Map.of()));
        labels.putAll(EXPORTED.getOrDefault(metric, Map.of()));
        labels.remove("quantile");
        return labels;
    }
}
