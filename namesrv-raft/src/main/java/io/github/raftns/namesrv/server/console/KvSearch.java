package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.KvNamespace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** Runs one search of {@code /api/kv} over the namespaces, keys and values of all items. */
final class KvSearch {
    private final String search;
    private final int limit;

    private record Item(String namespace, String key, String value) {}

    KvSearch(String search, int limit) {
        this.search = search.toLowerCase(Locale.ROOT);
        this.limit = limit;
    }

    void write(JsonGenerator json, RouteView view) {
        List<Item> all = new ArrayList<>();
        for (KvNamespace namespace : view.configuration().namespaces()) {
            view.configuration()
                    .items(namespace)
                    .forEach((key, value) -> all.add(new Item(namespace.value(), key, value.text())));
        }
        List<Item> matches = all.stream()
                .filter(this::matches)
                .sorted(Comparator.comparing(Item::namespace, NaturalOrder::compare)
                        .thenComparing(Item::key, NaturalOrder::compare))
                .toList();
        json.writeNumberProperty("index", view.at().index().value());
        json.writeNumberProperty("total", all.size());
        json.writeNumberProperty("matches", matches.size());
        json.writeArrayPropertyStart("rows");
        for (Item item : matches.subList(0, Math.min(limit, matches.size()))) {
            json.writeStartObject();
            json.writeStringProperty("namespace", item.namespace());
            json.writeStringProperty("key", item.key());
            json.writeStringProperty("value", item.value());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private boolean matches(Item item) {
        return Stream.of(item.namespace(), item.key(), item.value())
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }
}
