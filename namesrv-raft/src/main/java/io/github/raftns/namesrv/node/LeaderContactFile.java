package io.github.raftns.namesrv.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the wall-clock time of this node's last contact with a leader, so that a node that restarts without a leader
 * can tell how old its state is; see {@link StaleStart}. The file is not synced, because losing it only makes the node
 * more cautious. Read at the start and written by the disk timer thread.
 */
final class LeaderContactFile {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderContactFile.class);

    private final UnsyncedFile file;

    LeaderContactFile(Path dataDirectory) {
        file = new UnsyncedFile(dataDirectory.resolve("leader-contact"));
    }

    /** Returns milliseconds since 1970, or empty if there never was contact or the file cannot be read. */
    OptionalLong read() {
        try {
            Optional<String> text = file.read();
            return text.isPresent() ? OptionalLong.of(Long.parseLong(text.get().trim())) : OptionalLong.empty();
        } catch (IOException | NumberFormatException unreadable) {
            LOG.warn(
                    "{} cannot be read ({}); assuming that this node has never had contact with a leader",
                    file,
                    unreadable.getMessage());
            return OptionalLong.empty();
        }
    }

    void write(long wallMillis) {
        try {
            file.write(Long.toString(wallMillis));
        } catch (IOException failed) {
            LOG.warn("{} cannot be written: {}", file, failed.getMessage());
        }
    }
}
