package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.LogConfig;
import io.github.raftns.namesrv.state.cluster.NodeId;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Properties;

/**
 * Sends a node's log to rotated files. It sets the system properties that {@code logback.xml} reads, so it must run
 * before the first logger is created.
 */
final class LogFiles {
    private static final String LOGBACK_FILE = "logback.configurationFile";
    private static final String SHIPPED = "logback.xml";

    private LogFiles() {}

    /**
     * Creates the current file, and returns it.
     *
     * @throws StartRefused if it cannot be written, in which case Logback would drop every line
     */
    static Path select(LogConfig config, NodeId node, Properties system) throws StartRefused {
        if (!system.getProperty(LOGBACK_FILE, SHIPPED).equals(SHIPPED)) {
            throw new StartRefused("raft.logDir has no effect with -D" + LOGBACK_FILE + "; remove one of them");
        }
        Path file = config.directory().resolve("raftns-" + node + ".log");
        try {
            Files.createDirectories(config.directory());
            if (!Files.isWritable(config.directory())) { // rotation renames files
                throw new AccessDeniedException(config.directory().toString());
            }
            Files.write(file, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw new StartRefused(
                    "log directory " + config.directory() + " cannot be written: " + reason(failed)
                            + "; set raft.logDir to a directory that this user can write",
                    failed);
        }
        system.setProperty("raftns.log.target", "files");
        system.setProperty("raftns.log.file", file.toString());
        system.setProperty("raftns.log.fileBytes", Integer.toString(config.fileBytesMax()));
        system.setProperty("raftns.log.rotatedFiles", Integer.toString(config.filesMax() - 1));
        return file;
    }

    /** Says in words what failed, because the message of these exceptions is only a path. */
    private static String reason(IOException failed) {
        if (failed instanceof AccessDeniedException) {
            return "no permission for " + failed.getMessage();
        }
        if (failed instanceof NoSuchFileException) {
            return failed.getMessage() + " cannot be created";
        }
        return failed instanceof FileAlreadyExistsException
                ? failed.getMessage() + " is not a directory"
                : failed.getMessage();
    }
}
