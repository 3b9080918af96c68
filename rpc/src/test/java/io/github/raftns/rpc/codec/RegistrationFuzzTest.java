package io.github.raftns.rpc.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.github.raftns.testkit.FuzzCorpus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/**
 * Fuzzes the parsers of registration bodies. Only {@link BodyException} may be thrown, {@link PlainRegistration} agrees
 * with the general parser, the kind of buffer makes no difference, and a table that was read is the same after it has
 * been encoded and read again.
 *
 * <p>The first byte of an input chooses the sender's version and holds the flags below. The rest is the body.
 */
public final class RegistrationFuzzTest {
    /** The body is compressed before it is decoded, so that the fuzzer changes the records and not the zlib stream. */
    private static final int DEFLATE = 4;

    private static final int HEADER_SAYS_COMPRESSED = 8;

    /** A 5.x broker, a 4.9 broker, and the versions on both sides of 3.0.11, which began to wrap the table. */
    private static final int[] VERSIONS = {CapturedRegistration.VERSION, 407, 37, 36};

    private static final int BARE_WRAPPER = 3;
    private static final BodyLimits LIMITS = new BodyLimits(1 << 12, 12, 8, 3);
    private static final RegistrationBodyDecoder DECODER = new RegistrationBodyDecoder(LIMITS);
    private static final String MAPPING = "{\"bname\":\"b1\",\"currIdMap\":{0:0,\"1\":3},\"dirty\":true,\"epoch\":7,"
            + "\"scope\":\"__global__\",\"topic\":\"T\",\"totalQueues\":4}";

    @Test
    void thePropertiesHoldForTheSeedsAndTheSavedFindings() throws Exception {
        FuzzCorpus.inputs(RegistrationFuzzTest.class)
                .forEach((name, input) -> assertDoesNotThrow(() -> fuzzerTestOneInput(input), name));
    }

    public static List<byte[]> seeds() throws IOException {
        String version = "{\"counter\":1,\"stateVersion\":0,\"timestamp\":1000}";
        List<String> records = List.of("T 4 8 6 SINGLE_TAG", "ü two 1 2 4 MULTI_TAG {}");
        byte[] withMappings = CapturedRegistration.compressed(version, records, "[\"f:1\"]", List.of(MAPPING));
        byte[] withoutMappings = CapturedRegistration.compressed(version, records, "null", null);
        String mapped =
                "{\"topicConfigTable\":{\"T\":{topicName:\"T\"}},\"topicQueueMappingInfoMap\":{\"T\":" + MAPPING + "}}";
        return List.of(
                seed(0, CapturedRegistration.BODY.getBytes(UTF_8)),
                seed(1, wrapped("[\"f:1\",\"f:2\"]", topics(3))),
                seed(1, wrapped("null", topics(LIMITS.topicsMax()))),
                seed(0, wrapped("[]", mapped)),
                seed(BARE_WRAPPER, topics(2).getBytes(UTF_8)),
                seed(HEADER_SAYS_COMPRESSED, withMappings),
                seed(DEFLATE, inflated(withMappings)),
                seed(DEFLATE | HEADER_SAYS_COMPRESSED | 1, inflated(withoutMappings)));
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (input.length == 0) {
            return;
        }
        int version = VERSIONS[input[0] & 3];
        boolean saysCompressed = (input[0] & HEADER_SAYS_COMPRESSED) != 0;
        byte[] rest = Arrays.copyOfRange(input, 1, input.length);
        byte[] body = (input[0] & DEFLATE) == 0 ? rest : deflated(rest);

        ByteBuffer view = ByteBuffer.wrap(body).asReadOnlyBuffer();
        RegistrationBody read = decoded(view, saysCompressed, version, 0);
        assertEquals(read, decoded(amidOtherBytes(body), saysCompressed, version, crc32(body)), "from an array");

        if (body.length > 0 && !RegistrationBodyDecoder.isCompressed(view, saysCompressed)) {
            assertEquals(general(body, version == VERSIONS[BARE_WRAPPER]), read, "compared with the general parser");
        }
        if (read != null) {
            ByteBuffer encoded = RegistrationBodyEncoder.encode(read.table()).buffer();
            assertEquals(read.table(), DECODER.decode(encoded, false, VERSIONS[0], 0), "after a round trip");
        }
        if (body.length > 0 && crc32(body) != 1) {
            assertNull(decoded(view, saysCompressed, version, 1), "with a wrong checksum");
        }
    }

    /** Returns null if the body is refused. The decoder tries the plain parser first. */
    private static RegistrationBody decoded(ByteBuffer body, boolean compressed, int version, int crc32) {
        int position = body.position();
        RegistrationBody read;
        try {
            read = DECODER.decode(body, compressed, version, crc32, BodyBudget.UNLIMITED);
        } catch (BodyException refused) {
            assertEquals(1, refused.getMessage().lines().count(), refused.getMessage());
            read = null;
        }
        assertEquals(position, body.position(), "the position of the body");
        return read;
    }

    /** Returns null if the body is refused. */
    private static RegistrationBody general(byte[] body, boolean bareWrapper) {
        TableCollector table = new TableCollector(LIMITS, BodyBudget.UNLIMITED);
        try (JsonParser parser = LenientJson.body(new ByteArrayInputStream(body))) {
            new RegistrationJson(parser, table).body(bareWrapper);
        } catch (IOException | JacksonException | IllegalArgumentException refused) {
            return null;
        }
        return table.collected();
    }

    /** The other bytes would complete the body if a parser read beyond its end. */
    private static ByteBuffer amidOtherBytes(byte[] body) {
        byte[] padded = new byte[body.length + 6];
        Arrays.fill(padded, (byte) '}');
        System.arraycopy(body, 0, padded, 2, body.length);
        return ByteBuffer.wrap(padded).slice(1, body.length + 1).position(1);
    }

    private static int crc32(byte[] body) {
        CRC32 crc = new CRC32();
        crc.update(body);
        return (int) crc.getValue() & RegistrationBodyDecoder.CRC_MASK;
    }

    private static String topics(int count) {
        StringBuilder json = new StringBuilder("{\"topicConfigTable\":{");
        for (int i = 0; i < count; i++) {
            json.append(i == 0 ? "" : ",")
                    .append("\"T" + i + "\":{\"perm\":6,\"topicName\":\"T" + i + "\",\"readQueueNums\":" + i / 2 + "}");
        }
        return json.append("}}").toString();
    }

    private static byte[] wrapped(String filterServers, String wrapper) {
        return ("{\"filterServerList\":" + filterServers + ",\"topicConfigSerializeWrapper\":" + wrapper + "}")
                .getBytes(UTF_8);
    }

    private static byte[] seed(int flags, byte[] body) {
        return ByteBuffer.allocate(1 + body.length).put((byte) flags).put(body).array();
    }

    private static byte[] deflated(byte[] plain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(plain);
        }
        return bytes.toByteArray();
    }

    private static byte[] inflated(byte[] compressed) throws IOException {
        try (InflaterInputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            return in.readAllBytes();
        }
    }
}
