package io.github.raftns.namesrv.state.machine;

import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.store.Reads;

/**
 * Holds the totals over all rows that the state machine's limits need. They are counted from the rows at the start and
 * updated with each row that changes.
 *
 * @param kvBytes see {@link KvValue#ALL_ITEMS_BYTES_MAX}
 * @param sessions the number of open sessions
 * @param departedTopicBytes see {@link DepartedTopicRows#BYTES_MAX}
 */
record Totals(long kvBytes, int sessions, long departedTopicBytes) {
    static final Totals NONE = new Totals(0, 0, 0);

    static Totals of(Reads state) {
        Totals[] totals = {NONE};
        for (RowKind kind : new RowKind[] {RowKind.NAMESPACE, RowKind.KV, RowKind.SESSION, RowKind.DEPARTED_TOPICS}) {
            state.scan(RowKeys.table(kind), (key, value) -> {
                totals[0] = totals[0].plus(key, value);
                return true;
            });
        }
        return totals[0];
    }

    Totals plus(byte[] key, byte[] value) {
        return changed(key, value, 1);
    }

    Totals minus(byte[] key, byte[] value) {
        return changed(key, value, -1);
    }

    private Totals changed(byte[] key, byte[] value, int by) {
        if (key[0] == RowKind.SESSION.letter()) {
            return new Totals(kvBytes, sessions + by, departedTopicBytes);
        }
        if (key[0] == RowKind.DEPARTED_TOPICS.letter()) {
            return new Totals(kvBytes, sessions, departedTopicBytes + (long) by * value.length);
        }
        long bytes = KvRows.bytes(key, value);
        return bytes == 0 ? this : new Totals(kvBytes + by * bytes, sessions, departedTopicBytes);
    }
}
