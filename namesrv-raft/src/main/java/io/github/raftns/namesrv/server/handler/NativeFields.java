package io.github.raftns.namesrv.server.handler;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.function.Function;

/** Converts the fields of native requests into values, and reports an invalid field as an unreadable request. */
final class NativeFields {
    private NativeFields() {}

    /** @param constructor throws {@link IllegalArgumentException} for an invalid field */
    static <F, V> V read(F field, Function<F, V> constructor) throws InvalidProtocolBufferException {
        try {
            return constructor.apply(field);
        } catch (IllegalArgumentException impossible) {
            throw new InvalidProtocolBufferException(impossible.getMessage(), impossible);
        }
    }
}
