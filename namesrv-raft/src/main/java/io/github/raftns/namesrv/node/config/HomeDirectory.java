package io.github.raftns.namesrv.node.config;

import io.github.raftns.store.Disk;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Finds the directory {@code ~/namesrv}, which holds a node's data by default.
 *
 * <p>For a user id without an account, as containers use them, the JVM takes {@code HOME} for the home directory. Before
 * Java 19 it took the folder {@code ?} in the working directory, so a former release may have left its data there.
 */
final class HomeDirectory {
    /** The name of a default data directory is this prefix followed by the node id. */
    static final String DATA_PREFIX = "raftns-";

    private static final String NAME = "namesrv";

    /** The JVM reports this for a user's name or home that it does not know. */
    private static final String UNKNOWN = "?";

    private HomeDirectory() {}

    /** Returns {@code ?/namesrv} if the user has no account, and that folder has data or the home is unwritable. */
    static Path ofNameServer(ProcessInputs inputs) {
        Path home = inputs.home();
        Path ofHome = home.resolve(NAME);
        if (!hasNoAccount(inputs)) {
            return ofHome;
        }
        Path ofWorkingDirectory = Path.of(inputs.system().getProperty("user.dir"), UNKNOWN, NAME);
        boolean usable = Files.isDirectory(ofHome) || Files.isWritable(home);
        return usable && !hasData(ofWorkingDirectory) ? ofHome : ofWorkingDirectory;
    }

    /** Returns whether a start in another working directory would miss this default data directory. */
    static boolean dependsOnWorkingDirectory(Path data) {
        return !data.isAbsolute() || data.getParent().endsWith(Path.of(UNKNOWN, NAME));
    }

    /** Returns false also if {@code -Duser.home} has named another home than {@code HOME}. */
    private static boolean hasNoAccount(ProcessInputs inputs) {
        return UNKNOWN.equals(inputs.system().getProperty("user.name"))
                && inputs.home().equals(Path.of(inputs.environment().getOrDefault("HOME", UNKNOWN)));
    }

    private static boolean hasData(Path directory) {
        return Files.isDirectory(directory)
                && Files.isReadable(directory)
                && Disk.list(directory).stream()
                        .anyMatch(path -> path.getFileName().toString().startsWith(DATA_PREFIX));
    }
}
