package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.state.inspect.MissingTopics;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.model.TopicName;
import java.util.Comparator;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * Runs one search of {@code /api/topics} or {@code /api/unrouted}. It walks over the topics once and keeps only the best
 * matches: those that begin with the text come first, and then the others, each by name.
 */
final class TopicSearch {
    private final String search;
    private final boolean hideSystem;
    private final int limit;
    private final NavigableSet<Match> best = new TreeSet<>(Comparator.comparing((Match match) -> !match.isPrefix())
            .thenComparing(match -> match.topic().value(), NaturalOrder::compare));
    private int matches;
    private int hidden;

    private record Match(TopicName topic, boolean isPrefix) {}

    interface Topics {
        void forEach(Consumer<TopicName> action);
    }

    TopicSearch(String search, boolean hideSystem, int limit) {
        this.hideSystem = hideSystem;
        this.search = search.toLowerCase(Locale.ROOT);
        this.limit = limit;
    }

    void write(JsonGenerator json, RouteView view, Topics topics) {
        SystemTopics system = MissingTopics.systemTopicsOf(view);
        topics.forEach(topic -> consider(topic, system));
        json.writeNumberProperty("index", view.at().index().value());
        json.writeNumberProperty("total", view.topicCount());
        json.writeNumberProperty("matches", matches);
        json.writeArrayPropertyStart("rows");
        for (Match match : best) {
            json.writeStartObject();
            json.writeStringProperty("name", match.topic().value());
            json.writeNumberProperty(
                    "brokerNames", view.brokersOf(match.topic()).size());
            json.writeBooleanProperty("hasRoute", view.hasRoute(match.topic()));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeNumberProperty("hidden", hidden);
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
        matches++;
        best.add(new Match(topic, at == 0));
        if (best.size() > limit) {
            best.pollLast();
        }
    }
}
