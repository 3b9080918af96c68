package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.namesrv.state.codec.StrictWire;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.wire.RowWire;
import io.github.raftns.rpc.model.LogIndex;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes the value of a session's row, by the same rules as {@link RowValues}. */
final class SessionValues {
    private SessionValues() {}

    static byte[] of(SessionRecord session) {
        RowWire.SessionRow.Builder wire =
                RowWire.SessionRow.newBuilder().setUsed(session.used().value()).setLowest(session.lowest());
        session.results().forEach((sequence, result) -> wire.addResults(toWire(sequence, result)));
        return wire.build().toByteArray();
    }

    private static RowWire.WriteResult.Builder toWire(long sequence, Outcome result) {
        RowWire.WriteResult.Builder wire = RowWire.WriteResult.newBuilder().setSequence(sequence);
        if (result instanceof Outcome.Refused refused) {
            return wire.setRefused(RowWire.WriteRefused.newBuilder()
                    .setReason(refused.reason().number())
                    .setDetail(StrictWire.text(refused.detail())));
        }
        Outcome.Applied applied = (Outcome.Applied) result; // a SessionRecord holds no other type
        return wire.setApplied(RowWire.WriteApplied.newBuilder()
                .setIndex(applied.index().value())
                .setCount(applied.count()));
    }

    static SessionRecord session(byte[] key, byte[] value) {
        return RowValues.read(
                key,
                value,
                RowWire.SessionRow.parser(),
                wire -> new SessionRecord(
                        RowKeys.session(key), new LogIndex(wire.getUsed()), wire.getLowest(), results(wire)));
    }

    private static SortedMap<Long, Outcome> results(RowWire.SessionRow wire) {
        TreeMap<Long, Outcome> results = new TreeMap<>();
        for (RowWire.WriteResult result : wire.getResultsList()) {
            if (!results.isEmpty() && results.lastKey() >= result.getSequence()) {
                throw new CommandFormatException("SessionRow.results is not ascending");
            }
            results.put(result.getSequence(), outcome(result));
        }
        return results;
    }

    private static Outcome outcome(RowWire.WriteResult result) {
        if (result.hasApplied() == result.hasRefused()) {
            throw new CommandFormatException("WriteResult is not either applied or refused");
        }
        return result.hasApplied() ? outcome(result.getApplied()) : outcome(result.getRefused());
    }

    private static Outcome outcome(RowWire.WriteApplied wire) {
        return new Outcome.Applied(new LogIndex(wire.getIndex()), wire.getCount());
    }

    private static Outcome outcome(RowWire.WriteRefused wire) {
        return new Outcome.Refused(Refusal.of(wire.getReason()), wire.getDetail());
    }
}
