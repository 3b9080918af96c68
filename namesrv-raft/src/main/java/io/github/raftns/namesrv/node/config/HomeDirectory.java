package io.github.raftns.namesrv.node.config;

import io.github.raftns.store.Disk;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Finds the directory {@code ~/namesrv}, which holds a node's data by default. For a user id without an account, as
 * containers use them, Java 17 takes {@code ?} for the home directory, and so a folder in the working directory.
 */
final class HomeDirectory {
    /** The name of a default data directory is this prefix followed by the node id. */
    static final String DATA_PREFIX = "raftns-";

    private static final String NAME = "namesrv";

    private HomeDirectory() {}

    /** Returns a relative path if the JVM's home is relative and holds data, or {@code HOME} is unusable too. */
    static Path ofNameServer(ProcessInputs inputs) {
        Path ofJvm = inputs.home().resolve(NAME);
        String variable = inputs.environment().getOrDefault("HOME", "");
        if (ofJvm.isAbsolute() || hasData(ofJvm) || !variable.startsWith("/")) {
            return ofJvm;
        }
        Path ofVariable = Path.of(variable, NAME);
        return Files.isDirectory(ofVariable) || Files.isWritable(Path.of(variable)) ? ofVariable : ofJvm;
    }

    private static boolean hasData(Path directory) {
        return Files.isDirectory(directory)
                && Files.isReadable(directory)
                && Disk.list(directory).stream()
                        .anyMatch(path -> path.getFileName().toString().startsWith(DATA_PREFIX));
    }
}
