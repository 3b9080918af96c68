package io.github.raftns.namesrv.it;

import io.github.raftns.namesrv.testing.MonitoringFiles.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the metrics, labels and label values that a PromQL query names although no node exports them. */
final class QueryNames {
    /** The labels that Prometheus gives to a target. */
    private static final Set<String> TARGET_LABELS = Set.of("cluster", "namespace", "job", "instance", "pod");

    private static final Set<String> NO_METRICS = Set.of("and", "or", "unless", "offset", "up");
    private static final Pattern GROUPING =
            Pattern.compile("\\b(?:by|without|on|ignoring|group_left|group_right) \\(([^)]*)\\)");
    private static final Pattern SELECTOR = Pattern.compile("\\b([a-z]\\w*+)(?!\\s*\\()(?:\\{([^}]*)})?");
    private static final Pattern OPERATOR_BEFORE_GROUPING = Pattern.compile("\\b(?:sum|min|max|count) (?=by|without)");
    private static final Pattern TEXT_ARGUMENT = Pattern.compile(",\\s+\"[^\"]*\"");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)(=~|!~|!=|=)\"([^\"]*)\"");
    private static final Pattern LABEL_IN_TEXT = Pattern.compile("\\{\\{(\\w+)}}|\\$labels\\.(\\w+)");

    private final Map<String, Map<String, Set<String>>> exported;

    /** @param exported the values of each label of each metric */
    QueryNames(Map<String, Map<String, Set<String>>> exported) {
        this.exported = exported;
    }

    List<String> unknownIn(Query query) {
        List<String> unknown = new ArrayList<>();
        Set<String> availableLabels = new TreeSet<>(TARGET_LABELS);
        for (MatchResult selector : selectors(query.expression())) {
            String metric = selector.group(1);
            Map<String, Set<String>> labels = exported.get(metric);
            if (labels == null) {
                unknown.add(metric);
                continue;
            }
            availableLabels.addAll(labels.keySet());
            MATCHER.matcher(String.valueOf(selector.group(2)))
                    .results()
                    .filter(matcher -> !TARGET_LABELS.contains(matcher.group(1)))
                    .filter(matcher ->
                            !labels.getOrDefault(matcher.group(1), Set.of()).contains(matcher.group(3)))
                    .forEach(matcher -> unknown.add(metric + "{" + matcher.group() + "}"));
        }
        labelsOutsideSelectors(query)
                .filter(label -> !availableLabels.contains(label))
                .forEach(unknown::add);
        return unknown;
    }

    private static List<MatchResult> selectors(String expression) {
        String withoutOperators = OPERATOR_BEFORE_GROUPING
                .matcher(TEXT_ARGUMENT.matcher(expression).replaceAll(""))
                .replaceAll("");
        return SELECTOR.matcher(GROUPING.matcher(withoutOperators).replaceAll(""))
                .results()
                .filter(selector -> !NO_METRICS.contains(selector.group(1)))
                .toList();
    }

    private static Stream<String> labelsOutsideSelectors(Query query) {
        return Stream.concat(
                GROUPING.matcher(query.expression())
                        .results()
                        .flatMap(grouping -> Stream.of(grouping.group(1).split(",", -1)))
                        .map(String::strip)
                        .filter(label -> !label.isEmpty()),
                LABEL_IN_TEXT
                        .matcher(query.text())
                        .results()
                        .map(label -> label.group(1) == null ? label.group(2) : label.group(1)));
    }
}
