package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.TopicNumbers;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JsonParser;

/** Parses the counted, length-prefixed records inside a compressed registration body. One thread, one body. */
final class RegistrationRecords {
    /** The size limit of one record. The longest valid record is a topic with its attributes. */
    private static final int RECORD_BYTES_MAX = 1 << 20;

    /** Finds where the name in a topic record ends. Brokers do not escape it, and it may be empty or hold blanks. */
    private static final Pattern AFTER_NAME =
            Pattern.compile(" (-?\\d++) (-?\\d++) (-?\\d++) (?:SINGLE_TAG|MULTI_TAG|null)(?: |\\z)");

    private final InputStream input;
    private final TableCollector table;

    RegistrationRecords(InputStream input, TableCollector table) {
        this.input = input;
        this.table = table;
    }

    void body(boolean withMappings) throws IOException {
        DataVersion version = DataVersionBody.decode(ByteBuffer.wrap(next("data version")));
        table.version(version);
        int topics = count("topic count");
        for (int i = 0; i < topics; i++) {
            topic(text("topic record"));
        }
        try (JsonParser parser = LenientJson.body(text("filter servers"))) {
            new RegistrationJson(parser, table).filterServersAlone();
        }
        if (withMappings) {
            int mappings = count("mapping count");
            table.checkMappings(mappings);
            for (int i = 0; i < mappings; i++) {
                try (JsonParser parser = LenientJson.body(text("topic mapping"))) {
                    new RegistrationJson(parser, table).mappingAlone();
                }
            }
        }
        if (input.read() >= 0) {
            throw BodyException.malformed("compressed body: bytes follow the last record");
        }
    }

    /** Parses {@code name readQueues writeQueues perm filterType[ attributes]}, which has no system flags. */
    private void topic(String record) throws BodyException {
        Matcher fields = AFTER_NAME.matcher(record);
        if (!fields.find()) {
            throw BodyException.malformed(
                    "topic record: expected 'name readQueues writeQueues perm filterType', found '"
                            + Printable.excerpt(record) + "'");
        }
        table.topic(
                record.substring(0, fields.start()),
                new TopicNumbers(
                        number(fields.group(1), "readQueues"),
                        number(fields.group(2), "writeQueues"),
                        number(fields.group(3), "perm"),
                        TopicNumbers.SYSTEM_FLAGS_WHEN_ABSENT,
                        markIn(record, fields.end())));
    }

    /** Brokers write the attributes as JSON without spaces. Returns null if none of them is a mark. */
    private static OrderMark markIn(String record, int from) {
        if (record.indexOf('"', from) < 0) {
            return null;
        }
        return OrderMark.attributes().stream()
                .filter(mark -> record.indexOf("\"" + mark.attribute() + "\":\"" + mark + "\"", from) >= 0)
                .findFirst()
                .orElse(null);
    }

    private static int number(String text, String what) throws BodyException {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException notANumber) {
            throw BodyException.malformed("topic record: " + what + " is not a 32-bit number");
        }
    }

    private int count(String what) throws IOException {
        int count = integer(what);
        if (count < 0) {
            throw BodyException.malformed("compressed body: " + what + " is negative: " + count);
        }
        return count;
    }

    private String text(String what) throws IOException {
        byte[] record = next(what);
        String text = StrictText.read(Unpooled.wrappedBuffer(record), record.length);
        if (text == null) {
            throw BodyException.malformed(what + ": not UTF-8");
        }
        return text;
    }

    private byte[] next(String what) throws IOException {
        int length = integer(what);
        if (length < 0) {
            throw BodyException.malformed("compressed body: " + what + " has negative length " + length);
        }
        if (length > RECORD_BYTES_MAX) {
            throw new BodyException(
                    BodyException.Kind.TOO_LARGE,
                    "compressed body: " + what + " has " + length + " bytes, at most " + RECORD_BYTES_MAX
                            + " are accepted");
        }
        // This allocates memory as the bytes arrive, so a false length cannot reserve much.
        byte[] bytes = input.readNBytes(length);
        if (bytes.length < length) {
            throw ended(what);
        }
        return bytes;
    }

    private int integer(String what) throws IOException {
        byte[] bytes = new byte[Integer.BYTES];
        if (input.readNBytes(bytes, 0, bytes.length) < bytes.length) {
            throw ended(what);
        }
        return ByteBuffer.wrap(bytes).getInt();
    }

    private static EOFException ended(String what) {
        return new EOFException("compressed body ends within its " + what);
    }
}
