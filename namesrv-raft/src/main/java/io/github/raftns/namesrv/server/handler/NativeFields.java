package io.github.raftns.namesrv.server.handler;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.function.Function;

/** Turns the fields of native requests into values, and reports one that no such value can hold as unreadable. */
final class NativeFields {
    private NativeFields() {}

    /** @param constructor throws {@link IllegalArgumentException} for an impossible field */
    static <F, V> V read(F field, Function<F, V> constructor) throws InvalidProtocolBufferException {
        try {
            return constructor.apply(field);
        } catch (IllegalArgumentException impossible) {
            throw new InvalidProtocolBufferException(impossible.getMessage(), impossible);
        }
    }
}
