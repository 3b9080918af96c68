package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.wire.OutcomeWire;
import io.github.raftns.rpc.model.LogIndex;
import java.nio.ByteBuffer;

/** Encodes the leader's response to a forwarded request. Called by replication; stateless, any thread. */
public final class OutcomeCodec {
    /** The format this release reads and writes. */
    public static final int FORMAT = 1;

    private OutcomeCodec() {}

    /** @throws CommandFormatException when a text holds half a surrogate pair */
    public static byte[] encode(Outcome outcome) {
        OutcomeWire.OutcomeEnvelope.Builder envelope =
                OutcomeWire.OutcomeEnvelope.newBuilder().setFormat(FORMAT);
        switch (outcome) {
            case Outcome.Applied applied ->
                envelope.setApplied(OutcomeWire.Applied.newBuilder()
                        .setIndex(applied.index().value())
                        .setCount(applied.count()));
            case Outcome.Unchanged unchanged ->
                envelope.setUnchanged(OutcomeWire.Unchanged.newBuilder()
                        .setIndex(unchanged.index().value()));
            case Outcome.Refused refused ->
                envelope.setRefused(OutcomeWire.Refused.newBuilder()
                        .setReason(refused.reason().number())
                        .setDetail(StrictWire.text(refused.detail())));
            case Outcome.NotLeader notLeader ->
                envelope.setNotLeader(
                        OutcomeWire.NotLeader.newBuilder().setLeader(StrictWire.text(notLeader.leader())));
            case Outcome.Overloaded overloaded ->
                envelope.setOverloaded(OutcomeWire.Overloaded.newBuilder().setWhat(StrictWire.text(overloaded.what())));
            case Outcome.Unknown unknown ->
                envelope.setUnknown(OutcomeWire.Unknown.newBuilder().setWhy(StrictWire.text(unknown.why())));
        }
        return envelope.build().toByteArray();
    }

    /**
     * Reads all remaining bytes; the buffer's position is left as it is.
     *
     * @throws CommandFormatException when they are not exactly one outcome of this format
     */
    public static Outcome decode(ByteBuffer bytes) {
        OutcomeWire.OutcomeEnvelope envelope = StrictWire.parse(OutcomeWire.OutcomeEnvelope.parser(), bytes, "outcome");
        try {
            return fromWire(envelope);
        } catch (IllegalArgumentException outOfRange) {
            throw new CommandFormatException(
                    "outcome holds an impossible value: " + outOfRange.getMessage(), outOfRange);
        }
    }

    private static Outcome fromWire(OutcomeWire.OutcomeEnvelope envelope) {
        return switch (envelope.getOutcomeCase()) {
            case APPLIED ->
                new Outcome.Applied(
                        new LogIndex(envelope.getApplied().getIndex()),
                        envelope.getApplied().getCount());
            case UNCHANGED ->
                new Outcome.Unchanged(new LogIndex(envelope.getUnchanged().getIndex()));
            case REFUSED ->
                new Outcome.Refused(
                        Refusal.of(envelope.getRefused().getReason()),
                        envelope.getRefused().getDetail());
            case NOT_LEADER -> new Outcome.NotLeader(envelope.getNotLeader().getLeader());
            case OVERLOADED -> new Outcome.Overloaded(envelope.getOverloaded().getWhat());
            case UNKNOWN -> new Outcome.Unknown(envelope.getUnknown().getWhy());
            case OUTCOME_NOT_SET -> throw new CommandFormatException("OutcomeEnvelope holds no outcome");
        };
    }
}
