package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs one search of {@code /api/kv} over the namespaces, keys and values of all items. */
final class KvSearch {
    private final String search;
    private final int limit;

    record Page(long index, int total, int matches, List<Item> rows) {}

    record Item(String namespace, String key, String value) {}

    KvSearch(String search, int limit) {
        this.search = search.toLowerCase(Locale.ROOT);
        this.limit = limit;
    }

    Page page(RouteView view) {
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
        return new Page(view.at().index().value(), total, matches.count(), matches.rows());
    }

    private boolean matches(String text) {
        return text.toLowerCase(Locale.ROOT).contains(search);
    }
}
