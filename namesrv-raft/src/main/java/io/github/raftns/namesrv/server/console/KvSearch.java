package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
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
        FirstRows<Item> matches = new FirstRows<>(
                Comparator.comparing(Item::namespace, NaturalOrder::compare)
                        .thenComparing(Item::key, NaturalOrder::compare),
                limit);
        int total = 0;
        for (KvNamespace namespace : view.configuration().namespaces()) {
            Map<String, KvValue> items = view.configuration().items(namespace);
            boolean allMatch = matches(namespace.value());
            items.forEach((key, value) -> {
                if (allMatch || matches(key) || matches(value.text())) {
                    matches.add(new Item(namespace.value(), key, value.text()));
                }
            });
            total += items.size();
        }
        json.writeNumberProperty("index", view.at().index().value());
        json.writeNumberProperty("total", total);
        json.writeNumberProperty("matches", matches.count());
        json.writeArrayPropertyStart("rows");
        for (Item item : matches.rows()) {
            json.writeStartObject();
            json.writeStringProperty("namespace", item.namespace());
            json.writeStringProperty("key", item.key());
            json.writeStringProperty("value", item.value());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private boolean matches(String text) {
        return text.toLowerCase(Locale.ROOT).contains(search);
    }
}
