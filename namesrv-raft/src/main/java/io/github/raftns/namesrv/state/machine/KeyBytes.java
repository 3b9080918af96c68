package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.namesrv.state.codec.StrictWire;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Builds a row key from names and numbers so that keys sort by their parts. A name that other parts follow is
 * <em>closed</em>: a zero byte in it is escaped as 00 FF, and 00 01 terminates it, so that no closed name is a prefix
 * of another and keys sort by name first. The last name of a key is <em>open</em>: it has no terminator. Names sort by
 * their UTF-8 bytes. Not thread-safe; each instance builds one key.
 */
final class KeyBytes {
    private static final byte ZERO = 0;
    private static final byte ESCAPED = (byte) 0xFF;
    private static final byte END = 1;

    /** What the quick way of decoding makes of malformed bytes. A name may also have it. */
    private static final char REPLACEMENT = 0xFFFD;

    private byte[] bytes = new byte[64];
    private int length;

    static KeyBytes of(RowKind kind) {
        return new KeyBytes().add(kind.letter());
    }

    KeyBytes closed(String name) {
        byte[] text = utf8(name);
        reserve(2 * text.length);
        for (byte b : text) {
            bytes[length++] = b;
            if (b == ZERO) {
                bytes[length++] = ESCAPED;
            }
        }
        return add(ZERO).add(END);
    }

    KeyBytes open(String name) {
        byte[] text = utf8(name);
        reserve(text.length);
        System.arraycopy(text, 0, bytes, length, text.length);
        length += text.length;
        return this;
    }

    /** Appends a number as big endian with the sign bit flipped, so that the bytes sort in numeric order. */
    KeyBytes number(long number) {
        reserve(Long.BYTES);
        long flipped = number ^ Long.MIN_VALUE;
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            bytes[length++] = (byte) (flipped >>> shift);
        }
        return this;
    }

    byte[] toByteArray() {
        return Arrays.copyOf(bytes, length);
    }

    private KeyBytes add(byte b) {
        reserve(1);
        bytes[length++] = b;
        return this;
    }

    private void reserve(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
        }
    }

    private static byte[] utf8(String text) {
        try {
            return StrictWire.text(text).getBytes(StandardCharsets.UTF_8);
        } catch (CommandFormatException halfSurrogate) {
            throw new StateFault("a name holds half a surrogate pair and cannot be a key", halfSurrogate);
        }
    }

    /** Reads the parts back. Not thread-safe. */
    static final class Reader {
        private final byte[] key;
        private int position = 1; // after the kind's letter

        Reader(byte[] key) {
            this.key = key;
        }

        String closed() {
            byte[] name = new byte[key.length];
            int size = 0;
            while (true) {
                byte b = next();
                if (b == ZERO) {
                    byte mark = next();
                    if (mark == END) {
                        return text(name, 0, size);
                    }
                    if (mark != ESCAPED) {
                        throw new StateFault("a row's key has the byte " + mark + " after a zero");
                    }
                }
                name[size++] = b;
            }
        }

        String open() {
            String name = text(key, position, key.length - position);
            position = key.length;
            return name;
        }

        long number() {
            long number = 0;
            for (int i = 0; i < Long.BYTES; i++) {
                number = (number << Byte.SIZE) | (next() & 0xFF);
            }
            return number ^ Long.MIN_VALUE;
        }

        void end() {
            if (position != key.length) {
                throw new StateFault("a row's key has " + (key.length - position) + " bytes too many");
            }
        }

        private byte next() {
            if (position == key.length) {
                throw new StateFault("a row's key ends too early");
            }
            return key[position++];
        }

        private static String text(byte[] bytes, int from, int length) {
            String text = new String(bytes, from, length, StandardCharsets.UTF_8);
            if (text.indexOf(REPLACEMENT) < 0) {
                return text;
            }
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .decode(ByteBuffer.wrap(bytes, from, length))
                        .toString();
            } catch (CharacterCodingException malformed) {
                throw new StateFault("a name in a row's key is not UTF-8", malformed);
            }
        }
    }
}
