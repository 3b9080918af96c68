package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.store.Reads;
import java.util.Arrays;
import java.util.List;

/**
 * Applies the commands that put and delete items of the key-value configuration. Called by {@link CommandApplier};
 * stateless.
 */
final class KvRows {
    private KvRows() {}

    /** Puts an item. The outcome counts 1 if its value changed. */
    static Outcome put(Entry entry, PutKv command) {
        return put(entry, command, List.of());
    }

    /** Puts an item, and removes those that it replaces. The outcome counts the items that changed. */
    static Outcome replace(Entry entry, ReplaceKv command) {
        List<RouteChange.KvPut> replaced = command.replaced().entrySet().stream()
                .map(item -> new RouteChange.KvPut(
                        new KvKey(command.put().item().namespace(), item.getKey()), item.getValue()))
                .toList();
        for (RouteChange.KvPut expected : replaced) {
            RowChange.Row row = RowChange.row(expected);
            if (!Arrays.equals(entry.rows().get(row.key()), row.value())) {
                return Entry.refused(Refusal.BASE_MOVED, expected.item() + " has another value, so try again");
            }
        }
        return put(entry, command.put(), replaced);
    }

    private static Outcome put(Entry entry, PutKv command, List<RouteChange.KvPut> replaced) {
        RouteChange namespace = new RouteChange.NamespacePut(command.item().namespace());
        RouteChange item = new RouteChange.KvPut(command.item(), command.value());
        long freed = replaced.stream()
                .map(RowChange::row)
                .mapToLong(row -> bytes(row.key(), row.value()))
                .sum();
        long growth = growth(entry.rows(), namespace) + growth(entry.rows(), item) - freed;
        long after = entry.rows().totals().kvBytes() + growth;
        if (growth > 0 && after > KvValue.ALL_ITEMS_BYTES_MAX) {
            return Entry.refused(
                    Refusal.TABLE_FULL,
                    "with " + command.item() + " the key-value configuration would take " + after + " bytes, at most "
                            + KvValue.ALL_ITEMS_BYTES_MAX + " are kept");
        }
        entry.write(namespace);
        replaced.forEach(former -> entry.write(new RouteChange.KvRemoved(former.item())));
        return entry.applied(replaced.size() + (entry.write(item) ? 1 : 0));
    }

    /** Deletes an item. The outcome counts 1 if the item existed. */
    static Outcome delete(Entry entry, DeleteKv command) {
        return entry.applied(entry.write(new RouteChange.KvRemoved(command.item())) ? 1 : 0);
    }

    private static long growth(Reads rows, RouteChange put) {
        RowChange.Row row = RowChange.row(put);
        byte[] before = rows.get(row.key());
        return before == null ? row.key().length + row.value().length : row.value().length - before.length;
    }

    /** Returns the bytes of a namespace's or an item's row, and 0 for any other row. */
    static long bytes(byte[] key, byte[] value) {
        return key[0] == RowKind.NAMESPACE.letter() || key[0] == RowKind.KV.letter() ? key.length + value.length : 0;
    }
}
