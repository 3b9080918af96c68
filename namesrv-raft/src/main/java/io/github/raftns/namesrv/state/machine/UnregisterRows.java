package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.UnregisterRecord;
import io.github.raftns.namesrv.wire.RowWire;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes the rows of {@link UnregisterRecord}s, by the same rules as {@link RowValues}. Stateless. */
final class UnregisterRows {
    private UnregisterRows() {}

    static void add(Entry entry, UnregisterBroker command) {
        entry.write(
                new RouteChange.UnregisterPut(read(entry, command.broker()).with(entry.index(), command.timestamp())));
    }

    static boolean hasOvertaken(Entry entry, RegisterBroker command) {
        Registration registration = command.registration();
        return command.sentAfter() != null
                && read(entry, registration.broker())
                        .hasOvertaken(command.sentAfter(), registration.table().version());
    }

    private static UnregisterRecord read(Entry entry, BrokerIdentity broker) {
        int slot = UnregisterRecord.slotOf(broker);
        byte[] key = RowKeys.unregister(slot);
        byte[] value = entry.rows().get(key);
        return value == null ? UnregisterRecord.empty(slot) : record(key, value);
    }

    static byte[] value(UnregisterRecord record) {
        RowWire.UnregisterRow.Builder wire =
                RowWire.UnregisterRow.newBuilder().setLast(record.last().value());
        record.closed()
                .forEach((timestamp, index) -> wire.addClosed(RowWire.ClosedRegistration.newBuilder()
                        .setTimestamp(timestamp)
                        .setIndex(index.value())));
        return wire.build().toByteArray();
    }

    static UnregisterRecord record(byte[] key, byte[] value) {
        return RowValues.read(
                key,
                value,
                RowWire.UnregisterRow.parser(),
                wire -> new UnregisterRecord(RowKeys.slot(key), new LogIndex(wire.getLast()), closed(wire)));
    }

    private static SortedMap<Long, LogIndex> closed(RowWire.UnregisterRow wire) {
        SortedMap<Long, LogIndex> closed = new TreeMap<>();
        for (RowWire.ClosedRegistration each : wire.getClosedList()) {
            if (!closed.isEmpty() && closed.lastKey() >= each.getTimestamp()) {
                throw new CommandFormatException("UnregisterRow.closed is not ascending");
            }
            closed.put(each.getTimestamp(), new LogIndex(each.getIndex()));
        }
        return closed;
    }
}
