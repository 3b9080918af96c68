package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.RegisterBrokerRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Identifies a registration by 128 bits, so that an unchanged repeat is recognised without parsing it. Two
 * registrations of one broker share these bits only if they say the same. They cover the sender's version, every header
 * field that means something and every byte of the body, except
 *
 * <ul>
 *   <li>the digits of the time of day that a 5.x broker stamps into {@code mappingDataVersion} at each repeat, and
 *   <li>the part that they have in {@code bodyCrc32}.
 * </ul>
 *
 * <p>Those digits are left out only inside the first object of exactly the shape
 * {@code "mappingDataVersion":{"counter":N,"stateVersion":N,"timestamp":N}}, fields in any order, digits only. That is
 * safe wherever it stands: inside a JSON string the quotes would be escaped, a topic or mapping of that shape has no
 * name and is skipped by {@link RegistrationBodyDecoder}, and elsewhere such an object is never read. Brokers write it
 * before their topics, so it is looked for in the beginning alone. A compressed body has no such stamp and is covered
 * whole.
 *
 * <p>The beginning, where brokers write the version of their table, gets two checksums of 32 bits. The rest counts
 * by its length and its CRC-32. So a broker that changes its table and says so is
 * always noticed; one that changes only what stands behind the beginning, and leaves length and version as they were,
 * is missed in one of 2^31 cases. A broker that sets out to deceive the checksums deceives its own registration alone.
 *
 * <p>Neither the body is copied nor its topic table parsed. Any thread.
 */
public record RegistrationFingerprint(long high, long low) {
    private static final byte[] START = "\"mappingDataVersion\":{".getBytes(StandardCharsets.US_ASCII);
    private static final String[] FIELDS = {"counter", "stateVersion", "timestamp"};
    private static final int TIMESTAMP = 2;
    /** How much of a body is read; the stamp of a 5.x broker without filter servers stands in the first 200 bytes. */
    private static final int BEGINNING_BYTES = 16 << 10;

    /** How far a search may jump ahead for each byte found under the end of {@link #START} (Horspool). */
    private static final int[] JUMPS = jumps();

    /** @param version ordinal of the sender's RocketMQ version: it decides how the body is read */
    public static RegistrationFingerprint of(RegisterBrokerRequest request, int version) {
        ByteBuffer body = request.body();
        ByteBuffer beginning = body.duplicate().limit(Math.min(body.limit(), body.position() + BEGINNING_BYTES));
        Checksums sums = new Checksums();
        int from = beginning.position();
        if (!RegistrationBodyDecoder.isCompressed(body, request.compressed())) {
            from = addUpToStamp(sums, beginning);
        }
        sums.add(beginning, from, beginning.limit());
        sums.addRest(body, beginning, request.bodyCrc32());
        MessageDigest digest = sha256();
        digest.update(header(request, version));
        ByteBuffer sum = ByteBuffer.wrap(digest.digest(sums.bytes()));
        return new RegistrationFingerprint(sum.getLong(), sum.getLong());
    }

    /** What was added, its length included. */
    private static final class Checksums {
        private static final byte[] GAP = {0}; // no JSON has this byte

        private final CRC32 crc32 = new CRC32();
        private final CRC32C crc32c = new CRC32C();
        private long length;
        private int restCrc32;

        void add(ByteBuffer body, int from, int to) {
            crc32.update(part(body, from, to));
            crc32c.update(part(body, from, to));
            length += to - from;
        }

        /** Stands for what is left out. */
        void addGap() {
            crc32.update(GAP);
            crc32c.update(GAP);
            length++;
        }

        /** @param bodyCrc32 of the whole body as its sender says, or 0. A wrong one changes the fingerprint */
        void addRest(ByteBuffer body, ByteBuffer beginning, int bodyCrc32) {
            if (bodyCrc32 != 0 && bodyCrc32 != (crc32(body.duplicate()) & RegistrationBodyDecoder.CRC_MASK)) {
                addGap();
            }
            restCrc32 = crc32(part(body, beginning.limit(), body.limit())) & RegistrationBodyDecoder.CRC_MASK;
            length += body.limit() - beginning.limit();
        }

        byte[] bytes() {
            return ByteBuffer.allocate(3 * Long.BYTES + Integer.BYTES)
                    .putLong(length)
                    .putLong(crc32.getValue())
                    .putInt(restCrc32)
                    .putLong(crc32c.getValue())
                    .array();
        }

        private static int crc32(ByteBuffer part) {
            CRC32 sum = new CRC32();
            sum.update(part);
            return (int) sum.getValue();
        }

        private static ByteBuffer part(ByteBuffer body, int from, int to) {
            return body.duplicate().limit(to).position(from);
        }
    }

    private static byte[] header(RegisterBrokerRequest request, int version) {
        StringBuilder text = new StringBuilder(256);
        field(text, request.broker().cluster().value());
        field(text, request.broker().name().value());
        field(text, request.broker().id().toString());
        field(text, request.broker().address().value());
        field(text, request.haServerAddress());
        field(text, Long.toString(request.heartbeatTimeoutMillis()));
        field(text, request.actingMaster().name());
        field(text, request.zone());
        field(text, Boolean.toString(request.compressed()));
        field(text, Integer.toString(version));
        // char by char: an encoder would make all broken surrogates the same
        ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * text.length());
        bytes.asCharBuffer().put(text.toString());
        return bytes.array();
    }

    /** Length first, so that no two sequences of fields read the same; absent is not empty. */
    private static void field(StringBuilder text, String value) {
        if (value == null) {
            text.append("-;");
        } else {
            text.append(value.length()).append(':').append(value).append(';');
        }
    }

    /** Adds what stands before the first stamp, and returns where the rest begins. */
    private static int addUpToStamp(Checksums sums, ByteBuffer body) {
        int from = body.position();
        for (int at = find(body, from); at >= 0; at = find(body, at)) {
            at += START.length;
            Digits stamp = stampDigits(body, at);
            if (stamp != null) {
                sums.add(body, from, stamp.start());
                sums.addGap();
                return stamp.end();
            }
        }
        return from;
    }

    private static int find(ByteBuffer body, int from) {
        int last = START.length - 1;
        int at = from;
        while (at + last < body.limit()) {
            int i = last;
            while (i >= 0 && body.get(at + i) == START[i]) {
                i--;
            }
            if (i < 0) {
                return at;
            }
            at += JUMPS[body.get(at + last) & 0xFF];
        }
        return -1;
    }

    private record Digits(int start, int end) {}

    /**
     * The timestamp's digits when all three fields and nothing else stand from here to the closing brace; else null.
     */
    private static Digits stampDigits(ByteBuffer body, int from) {
        Digits stamp = null;
        int seen = 0;
        int at = from;
        for (int n = 0; n < FIELDS.length; n++) {
            int field = fieldAt(body, at);
            if (field < 0 || (seen & (1 << field)) != 0) {
                return null;
            }
            seen |= 1 << field;
            int start = at + FIELDS[field].length() + 3;
            int end = start;
            while (end < body.limit() && body.get(end) >= '0' && body.get(end) <= '9') {
                end++;
            }
            char expected = n == FIELDS.length - 1 ? '}' : ',';
            if (end == start || end == body.limit() || body.get(end) != expected) {
                return null;
            }
            if (field == TIMESTAMP) {
                stamp = new Digits(start, end);
            }
            at = end + 1;
        }
        return stamp;
    }

    private static int fieldAt(ByteBuffer body, int at) {
        for (int field = 0; field < FIELDS.length; field++) {
            if (matches(body, at, FIELDS[field])) {
                return field;
            }
        }
        return -1;
    }

    /** Whether {@code "name":} stands here. */
    private static boolean matches(ByteBuffer body, int at, String name) {
        int length = name.length();
        if (at + length + 3 > body.limit() || body.get(at) != '"') {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (body.get(at + 1 + i) != name.charAt(i)) {
                return false;
            }
        }
        return body.get(at + length + 1) == '"' && body.get(at + length + 2) == ':';
    }

    private static int[] jumps() {
        int[] jumps = new int[256];
        Arrays.fill(jumps, START.length);
        for (int i = 0; i < START.length - 1; i++) {
            jumps[START[i] & 0xFF] = START.length - 1 - i;
        }
        return jumps;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }
}
