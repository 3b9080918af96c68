package io.github.raftns.namesrv.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the queries of the alert rules and of the Grafana dashboard, relying on the layout of those files. */
public final class MonitoringFiles {
    public static final Path DIRECTORY = Path.of(System.getProperty("raftns.basedir"), "etc", "monitoring");
    public static final Path ALERTS = DIRECTORY.resolve("alerts.yml");
    public static final Path ALERT_TESTS = DIRECTORY.resolve("alerts-test.yml");
    public static final Path DASHBOARD = DIRECTORY.resolve("grafana-dashboard.json");

    private static final Pattern RULE = Pattern.compile(
            "- alert: (\\w+)\\s+expr: \\|?(.*?)\\n {8}(?:for|labels):(.*?)(?=\\n\\n|\\z)", Pattern.DOTALL);
    private static final Pattern TARGET =
            Pattern.compile("\"expr\": \"(.*)\",?\\n(?:.*\"instant\".*\\n)?(?:.*\"legendFormat\": \"(.*)\")?");
    private static final Pattern VARIABLE = Pattern.compile("\"query\": \"label_values\\((.*), (\\w+)\\)\"");

    /**
     * Holds one PromQL expression.
     *
     * @param text what is shown with its result, and may name labels: a rule's annotations, or a legend
     */
    public record Query(String name, String expression, String text) {}

    private MonitoringFiles() {}

    public static List<Query> alerts() throws IOException {
        String file = Files.readString(ALERTS);
        List<Query> rules = RULE.matcher(file)
                .results()
                .map(rule -> new Query(rule.group(1), rule.group(2).strip(), rule.group(3)))
                .toList();
        return checkAllWereRead(rules, file, "expr:");
    }

    /** Returns the queries of the panels and of the variables, with Grafana's interval filled in. */
    public static List<Query> dashboard() throws IOException {
        String file = Files.readString(DASHBOARD);
        List<Query> targets = TARGET.matcher(file)
                .results()
                .map(target -> dashboardQuery(target.group(1), Objects.toString(target.group(2), "")))
                .toList();
        List<Query> variables = VARIABLE.matcher(file)
                .results()
                .map(variable -> dashboardQuery(variable.group(1), "{{" + variable.group(2) + "}}"))
                .toList();
        return Stream.concat(
                        checkAllWereRead(targets, file, "\"expr\"").stream(),
                        checkAllWereRead(variables, file, "label_values").stream())
                .toList();
    }

    private static Query dashboardQuery(String json, String legend) {
        String expression = json.replace("\\\"", "\"").replace("$__rate_interval", "1m");
        return new Query(expression, expression, legend);
    }

    private static List<Query> checkAllWereRead(List<Query> queries, String file, String marker) {
        assertThat(queries)
                .as("the queries that were recognised, of those with " + marker)
                .isNotEmpty()
                .hasSize(
                        (int) file.lines().filter(line -> line.contains(marker)).count());
        return queries;
    }
}
