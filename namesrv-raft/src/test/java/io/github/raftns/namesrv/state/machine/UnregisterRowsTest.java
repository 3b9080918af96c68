package io.github.raftns.namesrv.state.machine;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.state.row.UnregisterRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.memory.MemoryStore;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the records of unregistrations: their bytes, their bound, and their end with a history. */
class UnregisterRowsTest {
    private static final Brokers BROKER = broker("b").at("10.0.0.1:10911");
    private static final Term TERM = new Term(1);

    @Test
    void theSlotAndTheBytesOfARecordNeverChange() {
        UnregisterRecord record = UnregisterRecord.empty(UnregisterRecord.slotOf(BROKER.identity()))
                .with(new LogIndex(7), 3L)
                .with(new LogIndex(9), null);
        byte[] key = RowKeys.unregister(record.slot());

        assertThat(RowKeys.text(key)).isEqualTo("unregister/547");
        assertThat(HexFormat.of().formatHex(UnregisterRows.value(record))).isEqualTo("0809120408061007");
        assertThat(UnregisterRows.record(key, UnregisterRows.value(record))).isEqualTo(record);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "080912020806", "0809120408061007120408061008", "08091801"})
    void aDamagedRecordIsAFault(String value) {
        assertThatThrownBy(() -> UnregisterRows.record(
                        RowKeys.unregister(0), HexFormat.of().parseHex(value)))
                .isInstanceOf(StateFault.class);
    }

    @Test
    void aFullRecordForgetsTheRegistrationThatWasClosedFirst() {
        UnregisterRecord record = UnregisterRecord.empty(0);
        for (long index = 1; index <= UnregisterRecord.CLOSED_MAX + 1; index++) {
            record = record.with(new LogIndex(index), 100 - index);
        }

        assertThat(record.closed()).hasSize(UnregisterRecord.CLOSED_MAX).doesNotContainKey(99L);
    }

    @Test
    void aNewHistoryIsNotBoundByTheIndexesOfTheOldOne() {
        MemoryStore store = new MemoryStore();
        FirstState first = new FirstState(store);
        Batch old = first.machine().begin();
        old.apply(new LogIndex(100), TERM, new UnregisterBroker(BROKER.identity(), Epoch.NONE, true, null));
        old.commit();
        first.finish(new LogIndex(1), TERM, Membership.NONE);

        SentAfter sent = new SentAfter(new LogIndex(1), new LogIndex(1));
        Command register =
                new RegisterBroker(BROKER.registration(), null, true, 0, BrokerProcess.SAME, LogIndex.NONE, sent);

        assertThat(new StateMachine(store).begin().apply(new LogIndex(2), TERM, register))
                .isInstanceOf(Outcome.Applied.class);
    }
}
