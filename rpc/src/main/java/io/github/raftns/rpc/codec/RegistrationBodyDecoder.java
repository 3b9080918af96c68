package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.TopicTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/**
 * Decodes the body of {@code REGISTER_BROKER} (code 103) into a {@link TopicTable}: JSON of 4.9 and 5.x, plain or in
 * the compressed layout. Bounded by {@link BodyLimits}; whatever the bytes are, the only exception is
 * {@link BodyException}. Any thread; a big body takes tens of milliseconds, so call it off the event loops.
 */
public final class RegistrationBodyDecoder {
    /** The ordinal of V3_0_11. Earlier brokers send the topic wrapper alone as the body. */
    private static final int WRAPPED_BODY_VERSION = 37;
    /** The ordinal of V5_0_0, from which on a compressed body has a section of mappings. */
    private static final int MAPPINGS_VERSION = 413;
    /** The first byte of a zlib stream that Java writes. No JSON begins with it. */
    private static final int ZLIB = 0x78;

    static final int CRC_MASK = 0x7FFF_FFFF;

    /** The table of a registration without a body. As in stock, its empty list removes all filter servers. */
    private static final TopicTable NOTHING =
            new TopicTable(DataVersion.INITIAL, List.of(), FilterServers.of(List.of()));

    private final BodyLimits limits;

    public RegistrationBodyDecoder(BodyLimits limits) {
        this.limits = limits;
    }

    /** Decodes the request's body. Call it only while the view of the receive buffer is valid. */
    public TopicTable decode(RegisterBrokerRequest request, int version) throws BodyException {
        return decode(request.body(), request.compressed(), version, request.bodyCrc32());
    }

    /**
     * Decodes the table in the buffer's remaining bytes; its position is left as it is.
     *
     * @param compressed what the header says; a zlib stream is recognised even when it says false, as 5.x brokers do
     * @param version ordinal of the sender's RocketMQ version
     * @param bodyCrc32 0 = unchecked
     */
    public TopicTable decode(ByteBuffer body, boolean compressed, int version, int bodyCrc32) throws BodyException {
        return decode(body, compressed, version, bodyCrc32, BodyBudget.UNLIMITED)
                .table();
    }

    /**
     * Decodes within a memory budget, and also returns the stray mappings and the skipped topics.
     *
     * @param budget is charged for each topic before it is stored, also while a compressed body inflates. The caller
     *     must release what was taken, even if decoding fails
     */
    public RegistrationBody decode(ByteBuffer body, boolean compressed, int version, int bodyCrc32, BodyBudget budget)
            throws BodyException {
        checkChecksum(body, bodyCrc32);
        if (!body.hasRemaining()) {
            return new RegistrationBody(
                    version < WRAPPED_BODY_VERSION ? TopicTable.EMPTY : NOTHING, List.of(), List.of());
        }
        RepeatedTakes takes = new RepeatedTakes(budget);
        TableCollector table = new TableCollector(limits, takes);
        try {
            if (isCompressed(body, compressed)) {
                try (InflatingInput input = new InflatingInput(body, limits.inflatedBytesMax())) {
                    new RegistrationRecords(input, table).body(version >= MAPPINGS_VERSION);
                }
            } else {
                if (version >= WRAPPED_BODY_VERSION) {
                    TableCollector plain = new TableCollector(limits, takes);
                    if (PlainRegistration.read(body, plain)) {
                        return plain.collected();
                    }
                    takes.beginAgain();
                }
                try (JsonParser parser = LenientJson.body(new BufferInput(body))) {
                    new RegistrationJson(parser, table).body(version < WRAPPED_BODY_VERSION);
                }
            }
        } catch (BodyException known) {
            throw known;
        } catch (IOException | JacksonException | IllegalArgumentException unreadable) {
            // The value types refuse what is not valid with the last of these.
            throw new BodyException(
                    BodyException.Kind.MALFORMED, "registration body: " + JsonProblem.of(unreadable), unreadable);
        }
        return table.collected();
    }

    /** When a body is read a second time, the memory reserved by the first reading is used again. */
    private static final class RepeatedTakes implements BodyBudget {
        private final BodyBudget budget;
        private long taken;
        private long unused;

        RepeatedTakes(BodyBudget budget) {
            this.budget = budget;
        }

        void beginAgain() {
            unused = taken;
        }

        @Override
        public boolean take(long bytes) {
            long more = Math.max(0, bytes - unused);
            if (more > 0 && !budget.take(more)) {
                return false;
            }
            unused -= bytes - more;
            taken += more;
            return true;
        }
    }

    static boolean isCompressed(ByteBuffer body, boolean compressed) {
        return compressed || (body.hasRemaining() && body.get(body.position()) == ZLIB);
    }

    private static void checkChecksum(ByteBuffer body, int expected) throws BodyException {
        if (expected == 0) {
            return;
        }
        CRC32 crc = new CRC32();
        crc.update(body.duplicate());
        int actual = (int) (crc.getValue() & CRC_MASK);
        if (actual != expected) {
            throw new BodyException(
                    BodyException.Kind.CHECKSUM,
                    "crc32 not match: bodyCrc32 is " + expected + ", the body's is " + actual);
        }
    }
}
