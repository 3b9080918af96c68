package io.github.raftns.bench.load;

import io.netty.buffer.ByteBuf;

/** What the generator reads of the header of an answer or a question, without decoding the rest. */
final class Header {
    /** Length of the frame; form and length of the header. */
    static final int PREFIX_BYTES = 8;

    static final int BINARY_OPAQUE_AT = 5;
    static final String OPAQUE_FIELD = "\"opaque\":";

    private static final int BINARY_FLAGS_AT = 9;
    private static final int RESPONSE_FLAG = 1;
    private static final int ONEWAY_FLAG = 2;
    private static final String CODE_FIELD = "\"code\":";
    private static final String FLAG_FIELD = "\"flag\":";

    private Header() {}

    static int flags(ByteBuf in, int at, int length, boolean binary) {
        return binary ? in.getInt(at + BINARY_FLAGS_AT) : number(in, at, length, FLAG_FIELD);
    }

    static boolean isResponse(int flags) {
        return (flags & RESPONSE_FLAG) != 0;
    }

    static boolean isOneway(int flags) {
        return (flags & ONEWAY_FLAG) != 0;
    }

    static int code(ByteBuf in, int at, int length, boolean binary) {
        return binary ? in.getShort(at) : number(in, at, length, CODE_FIELD);
    }

    static int opaque(ByteBuf in, int at, int length, boolean binary) {
        return binary ? in.getInt(at + BINARY_OPAQUE_AT) : number(in, at, length, OPAQUE_FIELD);
    }

    /** The value of the first field of that name; both servers write the fields asked for here outside of texts. */
    private static int number(ByteBuf in, int at, int length, String field) {
        int end = at + length;
        for (int from = at; from + field.length() < end; from++) {
            if (matches(in, from, field)) {
                int value = 0;
                for (int i = from + field.length(); i < end && in.getByte(i) >= '0' && in.getByte(i) <= '9'; i++) {
                    value = 10 * value + in.getByte(i) - '0';
                }
                return value;
            }
        }
        throw new IllegalStateException("an answer without " + field);
    }

    private static boolean matches(ByteBuf in, int from, String field) {
        for (int i = 0; i < field.length(); i++) {
            if (in.getByte(from + i) != field.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
