package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.namesrv.testing.MonitoringFiles;
import io.github.raftns.namesrv.testing.MonitoringFiles.Query;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Checks the alert rules, the dashboard's queries and the metrics of real nodes with Prometheus's {@code promtool}. */
@Tag(Group.COMPAT)
@Timeout(300)
final class MonitoringE2E {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    /** An alert that a unit test expects among those that fire. */
    private static final Pattern EXPECTED_ALERT = Pattern.compile("(?m)^ +- \\{labels: '\\{alertname=\"(\\w+)\"");

    /** Released names, both Micrometer's, that break Prometheus's conventions. */
    private static final List<String> UNCONVENTIONAL_NAMES = List.of("process_cpu_time_ns_total", "system_cpu_count");

    @TempDir
    private Path scratch;

    private record Result(int code, String output) {}

    @Test
    void theRulesAreValidAndSayWhatHappenedAndWhatToDo() throws Exception {
        assertAccepted("check", "rules", "--lint-fatal", MonitoringFiles.ALERTS.toString());

        assertThat(MonitoringFiles.alerts())
                .allSatisfy(rule -> assertThat(rule.text())
                        .containsPattern("severity: (critical|warning|info)")
                        .contains("summary: ", "description: "));
    }

    @Test
    void everyRuleFiresInAUnitTest() throws Exception {
        assertAccepted("test", "rules", MonitoringFiles.ALERT_TESTS.toString());

        assertThat(EXPECTED_ALERT
                        .matcher(Files.readString(MonitoringFiles.ALERT_TESTS))
                        .results()
                        .map(alert -> alert.group(1)))
                .containsAll(MonitoringFiles.alerts().stream().map(Query::name).toList());
    }

    @Test
    void theDashboardIsJsonAndItsQueriesAreValid() throws Exception {
        assertThat(JsonMapper.shared().readTree(MonitoringFiles.DASHBOARD).isObject())
                .isTrue();
        StringBuilder rules = new StringBuilder("groups:\n  - name: dashboard\n    rules:\n");
        for (Query query : MonitoringFiles.dashboard()) {
            rules.append("      - {record: query, expr: '%s'}\n".formatted(query.expression()));
        }

        assertAccepted("check", "rules", "--lint=none", write("dashboard.yml", rules));
    }

    @Test
    void withoutAMajorityTheTopRowOfTheDashboardIsRedAndNothingInItIsGreen() throws Exception {
        String leader = MonitoringFiles.dashboard().get(0).expression().replaceAll("\\$\\w+", "a");
        String test = """
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'raftns_leader{cluster="a",namespace="a",job="a",instance="n1"}', values: '0'}
                    promql_expr_test:
                      - {expr: '%s', eval_time: 0m, exp_samples: [{labels: '{instance="none"}', value: 0}]}
                """.formatted(leader);
        assertAccepted("test", "rules", write("no-leader.yml", test));

        String dashboard = Files.readString(MonitoringFiles.DASHBOARD);
        assertThat(dashboard
                        .substring(0, dashboard.indexOf("\"title\": \"Requests\""))
                        .split("\"title\": ", -1))
                .filteredOn(panel -> panel.startsWith("\"Leader\"") || panel.contains("\"green\""))
                .as("Leader and Failures tolerated, whose values need a leader")
                .hasSize(2)
                .allMatch(panel -> panel.contains("{\"color\": \"red\", \"value\": null}"));
    }

    @Test
    void theMetricsOfAHealthyClusterFollowTheConventionsAndFireNoAlert() throws Exception {
        try (Lab lab = Lab.open("monitoring")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup());
            cluster.awaitReady(READY_TIMEOUT);
            RaftnsNode leader = cluster.awaitLeader(READY_TIMEOUT);
            Awaitility.await()
                    .atMost(READY_TIMEOUT)
                    .untilAsserted(() -> assertThat(leader.metricsText()
                                    .lines()
                                    .filter(line -> line.startsWith("raftns_follower_reachable")))
                            .hasSize(2)
                            .allMatch(line -> line.endsWith(" 1.0")));

            assertThat(promtool(leader.metricsText(), "check", "metrics")
                            .output()
                            .lines())
                    .allSatisfy(objection ->
                            assertThat(objection.split(" ", 2)[0]).as(objection).isIn(UNCONVENTIONAL_NAMES));
            assertAccepted("test", "rules", write("healthy.yml", noAlertInFiveHoursOf(cluster)));
        }
    }

    /** Returns a unit test in which two clusters show the present values of these nodes for longer than any rule waits. */
    private static String noAlertInFiveHoursOf(RaftnsCluster cluster) throws InterruptedException {
        StringBuilder series = new StringBuilder();
        for (RaftnsNode node : cluster.nodes()) {
            Map<String, Double> values = new TreeMap<>(node.meters().values());
            values.put("up", 1.0);
            values.values().removeIf(value -> value.isNaN());
            for (String name : List.of("a", "b")) {
                String target = "cluster=\"%s\",job=\"raftns\",instance=\"n%d\"".formatted(name, node.id());
                values.forEach((metric, value) -> series.append("      - {series: '%s', values: '%s+0x300'}\n"
                        .formatted(withLabels(metric, target).replace("'", "''"), value)));
            }
        }
        return """
                rule_files: ['%s']
                tests:
                  - interval: 1m
                    promql_expr_test:
                      - {expr: 'count_over_time(ALERTS[5h])', eval_time: 5h, exp_samples: []}
                      - {expr: 'sum(raftns_leader)', eval_time: 5h, exp_samples: [{labels: '{}', value: 2}]}
                    input_series:
                %s""".formatted(MonitoringFiles.ALERTS, series);
    }

    private static String withLabels(String metric, String labels) {
        return metric.contains("{") ? metric.replace("{", "{" + labels + ",") : metric + "{" + labels + "}";
    }

    private String write(String name, CharSequence content) throws IOException {
        return Files.writeString(scratch.resolve(name), content).toString();
    }

    private void assertAccepted(String... arguments) throws IOException, InterruptedException {
        Result result = promtool("", arguments);
        assertThat(result.code()).as(result.output()).isZero();
    }

    private Result promtool(String input, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments))
                        .toList())
                .redirectInput(
                        Files.writeString(scratch.resolve("input"), input).toFile())
                .redirectErrorStream(true);
        Process process;
        try {
            process = command.start();
        } catch (IOException missing) {
            throw new AssertionError("this test needs promtool, which comes with Prometheus, on the PATH", missing);
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
