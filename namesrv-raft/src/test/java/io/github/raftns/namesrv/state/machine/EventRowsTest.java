package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.codec.OriginCodec;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.TopicHashes;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.store.memory.MemoryStore;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventRowsTest {
    private static final Origin ORIGIN = new Origin(1, "r", "");

    @Test
    void theOldestEventsGoAndTheRowsDoNotDependOnTheBatches() {
        int count = EventRows.EVENTS_MAX + 5;
        MemoryStore store = applied(count, 997, ORIGIN);
        try (EventHistory history = new StoredEvents(store.snapshot())) {
            assertThat(history.oldest()).isEqualTo(6);
            assertThat(history.newestFirst(new LogIndex(7)))
                    .extracting(Event::sequence)
                    .containsExactly(7L, 6L);
            assertThat(history.newestFirst(new LogIndex(count))).hasSize(EventRows.EVENTS_MAX);
        }
        assertThat(store.get(RowKeys.event(5))).isNull();
        assertThat(StateRows.recount(store))
                .isEqualTo(StateRows.appliedPoint(store).digest())
                .isEqualTo(StateRows.recount(applied(count, count, ORIGIN)));
    }

    @Test
    void largeEventsAreBoundedByTheirBytes() {
        MemoryStore store = applied(20, 3, new Origin(1, "r", "x".repeat(1 << 20)));
        assertThat(EventRows.Range.of(store).oldest()).isEqualTo(6);
        assertThat(EventRows.Range.of(store).bytes()).isBetween(15L << 20, (long) EventRows.BYTES_MAX);
    }

    @Test
    void anEntryWithoutAnOriginRecordsNoEvent() {
        assertThat(applied(1, 1, Origin.NONE).get(RowKeys.eventRange())).isNull();
    }

    @Test
    void theBytesOfAnOriginAndOfAnEventStay() {
        byte[] entry = OriginCodec.append(CommandCodec.encode(new CompareState()), ORIGIN);
        assertThat(HexFormat.of().formatHex(entry)).isEqualTo("08013a00a2060708021201721a00");
        assertThat(CommandCodec.decode(ByteBuffer.wrap(entry))).isEqualTo(new CommandEntry(new CompareState(), ORIGIN));

        Event.Replica replica = new Event.Replica(BrokerId.MASTER, new BrokerAddress("h"));
        Event.Topics topics =
                new Event.Topics(2, List.of(new TopicName("t")), TopicHashes.of(List.of(new TopicName("a"))));
        Event event = new Event(
                3,
                new LogIndex(7),
                ORIGIN,
                new Event.Change(
                        EventKind.BROKER_EXPIRED,
                        List.of(new BrokerName("b")),
                        replica,
                        replica,
                        topics,
                        List.of("n")));
        assertThat(HexFormat.of().formatHex(EventValues.of(event)))
                .isEqualTo("0807120708021201721a0018042201622a05080012016832050800120168"
                        + "38024201744a04e8b7be4352016e");
        assertThat(EventValues.event(3, EventValues.of(event))).isEqualTo(event);
    }

    private static MemoryStore applied(int entries, int batchSize, Origin origin) {
        MemoryStore store = new MemoryStore();
        StateMachine machine = new StateMachine(store);
        Batch batch = machine.begin();
        for (int index = 1; index <= entries; index++) {
            PutKv put = new PutKv(new KvKey(new KvNamespace("ns"), "k"), new KvValue("v" + index));
            batch.apply(new LogIndex(index), new Term(1), new CommandEntry(put, origin));
            if (index % batchSize == 0) {
                batch.commit();
                batch = machine.begin();
            }
        }
        batch.commit();
        return store;
    }
}
