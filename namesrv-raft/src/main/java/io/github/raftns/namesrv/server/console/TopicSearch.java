package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.state.inspect.MissingTopics;
import io.github.raftns.namesrv.state.inspect.UnroutedTopics;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.model.TopicName;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs one search of {@code /api/topics} or {@code /api/unrouted}. It walks over the topics once and keeps only the best
 * matches: those that begin with the text come first, and then the others, each by name. A page begins after a name and
 * not at a position, so topics that come and go do not shift the others between pages.
 */
final class TopicSearch {
    private static final Comparator<Match> ORDER =
            Comparator.comparing((Match match) -> !match.isPrefix()).thenComparing(Match::name, NaturalOrder::compare);

    private final String search;
    private final boolean hideSystem;
    private final Optional<Match> after;
    private final FirstRows<Match> best;
    private int matches;
    private int systemMatches;

    /** @param next the name after which the next page begins, or null on the last page */
    record Page(long index, int total, int matches, List<Row> rows, int hidden, int system, String next) {}

    record Row(String name, int brokerNames, boolean hasRoute, boolean writable) {}

    private record Match(String name, boolean isPrefix) {}

    /** @param after the last name of the former page, which need not exist any more; empty for the first page */
    TopicSearch(String search, boolean hideSystem, String after, int limit) {
        this.hideSystem = hideSystem;
        this.search = search.toLowerCase(Locale.ROOT);
        this.after = after.isEmpty() ? Optional.empty() : Optional.of(new Match(after, positionIn(after) == 0));
        this.best = new FirstRows<>(ORDER, limit);
    }

    Page page(RouteView view, List<TopicName> topics) {
        SystemTopics system = MissingTopics.systemTopicsOf(view);
        topics.forEach(topic -> consider(topic, system));
        List<Row> rows = best.rows().stream()
                .map(match -> new TopicName(match.name()))
                .map(topic -> new Row(
                        topic.value(),
                        view.brokersOf(topic).size(),
                        view.hasRoute(topic),
                        UnroutedTopics.isWritable(view, topic)))
                .toList();
        return new Page(
                view.at().index().value(),
                view.topicCount(),
                matches,
                rows,
                hideSystem ? systemMatches : 0,
                systemMatches,
                best.count() > rows.size() ? rows.getLast().name() : null);
    }

    private void consider(TopicName topic, SystemTopics system) {
        int at = positionIn(topic.value());
        if (at < 0) {
            return;
        }
        if (system.contains(topic)) {
            systemMatches++;
            if (hideSystem) {
                return;
            }
        }
        matches++;
        Match match = new Match(topic.value(), at == 0);
        if (after.isEmpty() || ORDER.compare(match, after.get()) > 0) {
            best.add(match);
        }
    }

    private int positionIn(String name) {
        return name.toLowerCase(Locale.ROOT).indexOf(search);
    }
}
