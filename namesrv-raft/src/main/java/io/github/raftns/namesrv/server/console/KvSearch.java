package io.github.raftns.namesrv.server.console;

import com.fasterxml.jackson.core.JsonGenerator;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.KvNamespace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Runs one search of {@code /api/kv} over the namespaces, keys and values of all items. */
final class KvSearch {
    private final String search;
    private final int limit;

    private record Item(String namespace, String key, String value) {}

    KvSearch(String search, int limit) {
        this.search = search.toLowerCase(Locale.ROOT);
        this.limit = limit;
    }

    void write(JsonGenerator json, RouteView view) throws IOException {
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
        json.writeNumberField("index", view.at().index().value());
        json.writeNumberField("total", all.size());
        json.writeNumberField("matches", matches.size());
        json.writeArrayFieldStart("rows");
        for (Item item : matches.subList(0, Math.min(limit, matches.size()))) {
            json.writeStartObject();
            json.writeStringField("namespace", item.namespace());
            json.writeStringField("key", item.key());
            json.writeStringField("value", item.value());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private boolean matches(Item item) {
        return Stream.of(item.namespace(), item.key(), item.value())
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }
}
