package io.github.raftns.namesrv.node;

import com.sun.jna.Function;
import com.sun.jna.LastErrorException;
import com.sun.jna.Platform;

/** For what a node asks of the kernel and Java has no word for. Any thread but event loops. */
final class CLibrary {
    private CLibrary() {}

    /** One that throws {@link LastErrorException} when it sets {@code errno}. Loads a native library, which may fail. */
    static Function function(String name) {
        // as the other native libraries, and not below the user's home
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        return Function.getFunction(Platform.C_LIBRARY_NAME, name, Function.THROW_LAST_ERROR);
    }
}
