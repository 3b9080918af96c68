package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.wire.CommandWire;
import io.github.raftns.namesrv.wire.ValueWire;
import java.nio.ByteBuffer;

/** Encodes and decodes an {@link Origin}, for log entries and for the rows of events. Stateless. */
public final class OriginCodec {
    private OriginCodec() {}

    /**
     * Adds an origin to an encoded command. The origin is the envelope's last field, so the result is the same as if
     * they had been encoded together.
     */
    public static byte[] append(byte[] command, Origin origin) {
        if (origin.equals(Origin.NONE)) {
            return command;
        }
        byte[] field = CommandWire.CommandEnvelope.newBuilder()
                .setOrigin(toWire(origin))
                .build()
                .toByteArray();
        return ByteBuffer.allocate(command.length + field.length)
                .put(command)
                .put(field)
                .array();
    }

    public static ValueWire.Origin toWire(Origin origin) {
        return ValueWire.Origin.newBuilder()
                .setTimeMillis(origin.timeMillis())
                .setRequester(StrictWire.text(origin.requester()))
                .setReason(StrictWire.text(origin.reason()))
                .build();
    }

    public static Origin fromWire(ValueWire.Origin wire) {
        return new Origin(wire.getTimeMillis(), wire.getRequester(), wire.getReason());
    }
}
