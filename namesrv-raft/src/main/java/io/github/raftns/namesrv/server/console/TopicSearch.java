package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.state.inspect.MissingTopics;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.model.TopicName;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Runs one search of {@code /api/topics} or {@code /api/unrouted}. It walks over the topics once and keeps only the best
 * matches: those that begin with the text come first, and then the others, each by name.
 */
final class TopicSearch {
    private final String search;
    private final boolean hideSystem;
    private final FirstRows<Match> best;
    private int hidden;

    record Page(long index, int total, int matches, List<Row> rows, int hidden) {}

    record Row(String name, int brokerNames, boolean hasRoute) {}

    private record Match(TopicName topic, boolean isPrefix) {}

    TopicSearch(String search, boolean hideSystem, int limit) {
        this.hideSystem = hideSystem;
        this.search = search.toLowerCase(Locale.ROOT);
        this.best = new FirstRows<>(
                Comparator.comparing((Match match) -> !match.isPrefix())
                        .thenComparing(match -> match.topic().value(), NaturalOrder::compare),
                limit);
    }

    Page page(RouteView view, List<TopicName> topics) {
        SystemTopics system = MissingTopics.systemTopicsOf(view);
        topics.forEach(topic -> consider(topic, system));
        List<Row> rows = best.rows().stream()
                .map(Match::topic)
                .map(topic -> new Row(topic.value(), view.brokersOf(topic).size(), view.hasRoute(topic)))
                .toList();
        return new Page(view.at().index().value(), view.topicCount(), best.count(), rows, hidden);
    }

    private void consider(TopicName topic, SystemTopics system) {
        int at = topic.value().toLowerCase(Locale.ROOT).indexOf(search);
        if (at < 0) {
            return;
        }
        if (hideSystem && system.contains(topic)) {
            hidden++;
            return;
        }
        best.add(new Match(topic, at == 0));
    }
}
