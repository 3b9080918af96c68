package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.FormerReading;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.disk.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a node from leaving its data behind because its configuration is read differently than by raftns 0.1. That
 * version took quotes, comments, {@code ~} and references as part of a path, missed a key behind a byte-order mark, and
 * ignored variables and system properties.
 */
final class FormerDataDirectory {
    private FormerDataDirectory() {}

    /**
     * Returns why the node must not start, if raftns 0.1 would have used another directory and that one holds data. If
     * a variable or system property chooses the directory, only data of format 1 counts: newer data is another node's.
     */
    static Optional<String> refusal(NodeConfig config) {
        FormerReading reading = config.formerReading();
        Path former = reading.dataDirectory();
        Path current = config.dataDirectory();
        if (!DataDirectory.holdsData(former)
                || isSame(former, current)
                || (reading.override().isPresent() && !DataDirectory.isFormatOne(former))) {
            return Optional.empty();
        }
        String removal = reading.override()
                .map(source -> "remove the " + source + " and ")
                .orElse("");
        String alternative = reading.line()
                .map(line -> ", or " + removal + "write " + line + " in the node's file")
                .orElse("");
        return Optional.of("the data directory is " + current + " ("
                + config.values().dataDirectoryOrigin() + "), but raftns 0.1 read this configuration as " + former
                + ", which holds a node's data. To keep that data, move it to the first path" + alternative
                + ". To start without it, rename it or pass the option -Draft.dataDir=DIR");
    }

    private static boolean isSame(Path former, Path current) {
        try {
            return Files.isSameFile(former, current);
        } catch (IOException currentIsMissing) {
            return false;
        }
    }
}
