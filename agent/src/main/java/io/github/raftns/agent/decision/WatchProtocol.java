package io.github.raftns.agent.decision;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Encodes and decodes the three messages of {@code native.proto} that a watch needs. The protobuf library would be many
 * times the size of the agent, and could clash with the application's own.
 */
final class WatchProtocol {
    static final int WATCH = 29030;
    static final int END_WATCH = 29031;
    static final int ROUTES_CHANGED = 29032;

    /** A connection has one watch, which a request with the same number replaces. */
    private static final int WATCH_NUMBER = 1;

    // The nodes' limits for a WatchRequest.
    private static final int TOPICS_MAX = 1_024;
    private static final int NAME_LENGTH_MAX = 512;
    private static final int BYTES_MAX = 128 * 1_024;

    // Wire types, and the keys that consist of a field number and a wire type.
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int DELIMITED = 2;
    private static final int FIXED_32 = 5;
    private static final int REQUEST_WATCH = (1 << 3) | VARINT;
    private static final int REQUEST_TOPICS = (2 << 3) | DELIMITED;
    private static final int REQUEST_AFTER_INDEX = (3 << 3) | VARINT;
    private static final int CHANGED_INDEX = (2 << 3) | VARINT;
    private static final int CHANGED_CHANGES = (5 << 3) | DELIMITED;
    private static final int CHANGE_TOPIC = (1 << 3) | DELIMITED;
    private static final int CHANGE_TAG = (2 << 3) | DELIMITED;

    private WatchProtocol() {}

    /** Holds what the agent needs of a {@code RoutesChanged}. */
    static final class Changes {
        final long index;
        final List<String> routedTopics;

        private Changes(long index, List<String> routedTopics) {
            this.index = index;
            this.routedTopics = routedTopics;
        }
    }

    /** A node refuses a whole watch for one invalid name, and a proxy caches any name that its clients ask for. */
    private static boolean isRefused(String topic) {
        return topic.length() > NAME_LENGTH_MAX || topic.chars().allMatch(Character::isWhitespace);
    }

    /** An empty list means all topics. So too many are sent as an empty list, and none as one unused name. */
    static byte[] encodeWatch(Set<String> wanted, long afterIndex) {
        Set<String> topics = new HashSet<>(wanted);
        topics.removeIf(WatchProtocol::isRefused);
        byte[] named =
                watchRequest(topics.isEmpty() ? Collections.singleton(ServerCheck.UNUSED_NAME) : topics, afterIndex);
        return topics.size() <= TOPICS_MAX && named.length <= BYTES_MAX
                ? named
                : watchRequest(Collections.emptySet(), afterIndex);
    }

    static byte[] encodeEnd() {
        return new byte[] {REQUEST_WATCH, WATCH_NUMBER};
    }

    /** @throws IllegalArgumentException if the body is malformed */
    static Changes decodeChanges(byte[] body) {
        ByteBuffer message = ByteBuffer.wrap(body);
        List<String> routedTopics = new ArrayList<>();
        for (ByteBuffer change : values(message, CHANGED_CHANGES)) {
            if (values(change, CHANGE_TAG).stream().anyMatch(ByteBuffer::hasRemaining)) {
                values(change, CHANGE_TOPIC)
                        .forEach(name -> routedTopics.add(UTF_8.decode(name).toString()));
            }
        }
        List<ByteBuffer> index = values(message, CHANGED_INDEX);
        return new Changes(index.isEmpty() ? 0 : readVarint(index.get(0)), routedTopics);
    }

    private static byte[] watchRequest(Set<String> topics, long afterIndex) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(REQUEST_WATCH);
        writeVarint(out, WATCH_NUMBER);
        for (String topic : topics) {
            byte[] name = topic.getBytes(UTF_8);
            out.write(REQUEST_TOPICS);
            writeVarint(out, name.length);
            out.write(name, 0, name.length);
        }
        out.write(REQUEST_AFTER_INDEX);
        writeVarint(out, afterIndex);
        return out.toByteArray();
    }

    /** Returns the values of the message's fields that have this key. */
    private static List<ByteBuffer> values(ByteBuffer message, int wanted) {
        List<ByteBuffer> values = new ArrayList<>();
        for (ByteBuffer in = message.duplicate(); in.hasRemaining(); ) {
            long key = readVarint(in);
            byte[] value = read(in, readLength(in, key));
            if (key == wanted) {
                values.add(ByteBuffer.wrap(value));
            }
        }
        return values;
    }

    private static long readLength(ByteBuffer in, long key) {
        switch ((int) (key & 7)) {
            case VARINT:
                ByteBuffer number = in.slice();
                readVarint(number);
                return number.position();
            case FIXED_64:
                return Long.BYTES;
            case DELIMITED:
                return readVarint(in);
            case FIXED_32:
                return Integer.BYTES;
            default:
                throw new IllegalArgumentException("a field has an unknown wire type");
        }
    }

    private static void writeVarint(ByteArrayOutputStream out, long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.write((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.write((int) rest);
    }

    private static long readVarint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number does not end");
    }

    private static byte[] read(ByteBuffer in, long length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("a field is longer than its message");
        }
        byte[] bytes = new byte[(int) length];
        in.get(bytes);
        return bytes;
    }
}
