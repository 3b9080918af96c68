package io.github.raftns.rpc.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.testing.Headers;
import io.github.raftns.testkit.FuzzCorpus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes the parsers of headers. Each input is read as a JSON header and as a binary one. Only {@link FrameException}
 * may be thrown, the plain JSON parser agrees with the general one, and a header that was read is the same after it has
 * been written in either form and read again.
 */
public final class HeaderFuzzTest {
    private static final int FIELDS_MAX = 16;
    private static final JsonHeader JSON = new JsonHeader(FIELDS_MAX);
    private static final BinaryHeader BINARY = new BinaryHeader(FIELDS_MAX);
    private static final FrameParser PARSER = new FrameParser(FrameLimits.defaults());
    private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

    @Test
    void thePropertiesHoldForTheSeedsAndTheSavedFindings() throws Exception {
        FuzzCorpus.inputs(HeaderFuzzTest.class)
                .forEach((name, input) -> assertDoesNotThrow(() -> fuzzerTestOneInput(input), name));
    }

    public static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        Stream.of(
                        CapturedRegistration.HEADER,
                        "{\"code\":0,\"extFields\":{},\"flag\":1,\"opaque\":-2147483648,\"remark\":\"\"}",
                        "{ code:'105', \"remark\":\"ü\\n\\u20ac\", \"other\":[{},1.5e3], \"opaque\":2147483647 }",
                        "{\"extFields\":{\"topic\":1,\"key\":null,\"a\":[true],\"topic\":\"T\"},\"extFields\":null}")
                .forEach(header -> seeds.add(header.getBytes(UTF_8)));
        SortedMap<String, String> fields = new TreeMap<>();
        for (int count : new int[] {0, 2, FIELDS_MAX, FIELDS_MAX + 1}) {
            while (fields.size() < count) {
                fields.put("f" + fields.size(), "value");
            }
            for (HeaderForm form : HeaderForm.values()) {
                String remark = count == 2 ? "ü€😀" : null;
                byte[] frame = ByteBufUtil.getBytes(written(new OutgoingHeader(form, 105, 7, 0, remark, fields)));
                seeds.add(Arrays.copyOfRange(frame, 8, frame.length));
            }
        }
        return seeds;
    }

    public static void fuzzerTestOneInput(byte[] input) throws FrameException {
        FrameHeader general = orNull(() -> JSON.any(input, 0, input.length));
        FrameHeader chosen = orNull(() -> JSON.decode(Unpooled.wrappedBuffer(input), input.length));
        assertEquals(described(general), described(chosen), "the parser that a frame gets");
        checkPlain(input, general);
        checkRoundTrips(general);
        checkRoundTrips(orNull(() -> BINARY.decode(Unpooled.wrappedBuffer(input))));
    }

    /** The header lies between other bytes, which would complete it if the parser read beyond its end. */
    private static void checkPlain(byte[] input, FrameHeader general) {
        byte[] padded = new byte[input.length + 3];
        Arrays.fill(padded, (byte) '}');
        System.arraycopy(input, 0, padded, 1, input.length);
        try {
            FrameHeader plain = PlainJsonHeader.read(padded, 1, input.length, FIELDS_MAX);
            if (plain != null) {
                assertNotNull(general, "only the plain parser accepts the header");
                assertEquals(described(general), described(plain), "the plain parser");
            }
        } catch (FrameException refused) {
            assertNull(general, "only the plain parser refuses the header");
        }
    }

    private static void checkRoundTrips(FrameHeader header) throws FrameException {
        if (header == null) {
            return;
        }
        SortedMap<String, String> fields = header.extFields().toMap();
        fields.forEach((name, value) -> assertEquals(value, header.extFields().get(name)));
        if (!UTF_8.newEncoder().canEncode(header.remark() + fields)) {
            return; // A JSON escape can name half of a surrogate pair, which the writer replaces.
        }
        checkRoundTrip(new OutgoingHeader(
                HeaderForm.JSON, header.code(), header.opaque(), header.flags(), header.remark(), fields));

        // The binary form has no empty texts, and 16 bits for the code and for the length of a name.
        fields.entrySet().removeIf(field -> !fitsBinaryForm(field));
        String remark = "".equals(header.remark()) ? null : header.remark();
        checkRoundTrip(new OutgoingHeader(
                HeaderForm.BINARY, (short) header.code(), header.opaque(), header.flags(), remark, fields));
    }

    private static boolean fitsBinaryForm(Map.Entry<String, String> field) {
        int nameBytes = ByteBufUtil.utf8Bytes(field.getKey());
        return nameBytes > 0
                && nameBytes <= Short.MAX_VALUE
                && !field.getValue().isEmpty();
    }

    private static void checkRoundTrip(OutgoingHeader sent) throws FrameException {
        ByteBuf frame = written(sent);
        assertEquals(frame.readInt(), frame.readableBytes(), "the length field");
        FrameHeader read = PARSER.parse(frame).header();
        frame.release();
        SortedMap<String, String> fields = read.extFields().toMap();
        assertEquals(
                sent, new OutgoingHeader(read.form(), read.code(), read.opaque(), read.flags(), read.remark(), fields));
    }

    private static ByteBuf written(OutgoingHeader header) {
        return FrameWriter.write(HEAP, header, EncodedBody.EMPTY);
    }

    private static List<Object> described(FrameHeader header) {
        return header == null ? List.of("refused") : Headers.values(header);
    }

    private static FrameHeader orNull(Parse parse) {
        try {
            return parse.header();
        } catch (FrameException refused) {
            return null;
        }
    }

    private interface Parse {
        FrameHeader header() throws FrameException;
    }
}
