package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.codec.Vocabulary;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.DoubleRange;

/** Whatever a row's bytes are, they are a row that is written as it was read, or a {@link StateFault}. */
class DamagedRowsTest {
    @Provide
    Arbitrary<RouteChange> rows() {
        List<RouteChange> golden = new ArrayList<>(RowGoldenTest.rows().values());
        Arbitrary<RouteChange> items =
                Combinators.combine(Vocabulary.kvItems(), Vocabulary.kvValues()).as(RouteChange.KvPut::new);
        return Arbitraries.oneOf(Arbitraries.of(golden), items);
    }

    @Property(tries = 3000)
    void aDamagedKeyIsARowOrAFault(
            @ForAll @From("rows") RouteChange put,
            @ForAll @DoubleRange(max = 1) double where,
            @ForAll byte value,
            @ForAll boolean cut) {
        RowChange.Row row = RowChange.row(put);
        check(damaged(row.key(), where, value, cut), row.value());
    }

    @Property(tries = 3000)
    void aDamagedValueIsARowOrAFault(
            @ForAll @From("rows") RouteChange put,
            @ForAll @DoubleRange(max = 1) double where,
            @ForAll byte value,
            @ForAll boolean cut) {
        RowChange.Row row = RowChange.row(put);
        check(row.key(), damaged(row.value(), where, value, cut));
    }

    private static byte[] damaged(byte[] original, double where, byte value, boolean cut) {
        if (original.length == 0) {
            return new byte[] {value};
        }
        int at = (int) (where * (original.length - 1));
        byte[] bytes = cut ? Arrays.copyOf(original, at) : original.clone();
        if (!cut) {
            bytes[at] = value;
        }
        return bytes;
    }

    private static void check(byte[] key, byte[] value) {
        if (key.length == 1 && key[0] == RowKind.APPLIED.letter()) {
            return; // the applied point is read by itself
        }
        MemoryStore store = new MemoryStore();
        store.write(new WriteBatch().put(key, value));
        List<RouteChange> read = new ArrayList<>();
        try {
            StateRows.forEach(store, read::add);
        } catch (StateFault refused) {
            assertThat(refused.getMessage()).isNotBlank();
            return;
        }
        for (RouteChange put : read) {
            assertThat(RowChange.row(put).key()).isEqualTo(key);
        }
    }
}
