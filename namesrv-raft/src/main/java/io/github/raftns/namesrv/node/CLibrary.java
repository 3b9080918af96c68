package io.github.raftns.namesrv.node;

import com.sun.jna.Function;
import com.sun.jna.LastErrorException;
import com.sun.jna.Platform;

/** Looks up functions of the C library, for kernel features that Java does not expose. Not for event loops. */
final class CLibrary {
    private CLibrary() {}

    /**
     * Returns a function that throws {@link LastErrorException} when it sets {@code errno}. This loads a native
     * library, which may fail.
     */
    static Function function(String name) {
        // Unpack JNA where the other native libraries go, not under the user's home.
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        return Function.getFunction(Platform.C_LIBRARY_NAME, name, Function.THROW_LAST_ERROR);
    }
}
