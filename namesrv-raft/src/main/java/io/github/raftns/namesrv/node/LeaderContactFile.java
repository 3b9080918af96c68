package io.github.raftns.namesrv.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When this node last exchanged messages with a leader, on the wall clock and on disk, so that a node started without a
 * leader in sight knows how old its state is at least (design R5). Not synced: losing it makes the node more careful
 * only. Written by one timer thread, read at the start.
 */
final class LeaderContactFile {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderContactFile.class);

    private final UnsyncedFile file;

    LeaderContactFile(Path dataDirectory) {
        file = new UnsyncedFile(dataDirectory.resolve("leader-contact"));
    }

    /** Milliseconds since 1970, or empty when there never was contact or the file cannot be read. */
    OptionalLong read() {
        try {
            Optional<String> text = file.read();
            return text.isPresent() ? OptionalLong.of(Long.parseLong(text.get().trim())) : OptionalLong.empty();
        } catch (IOException | NumberFormatException unreadable) {
            LOG.warn("{} cannot be read ({}); taken as never", file, unreadable.getMessage());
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
