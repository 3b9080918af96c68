package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.store.Disk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Stores the position of an entry that the log, or a snapshot, is known to have on disk. RocksDB cannot tell a
 * write-ahead log that was cut short or deleted from one that a crash interrupted, but a log that ends before this
 * position has lost entries.
 *
 * <p>The file is overwritten in place, within one sector. It is raised without a sync, so a power failure may leave an
 * older position, which is still true. One thread writes at a time.
 */
final class LastSyncedFile implements AutoCloseable {
    private static final String NAME = "last-synced";
    private static final int POSITION_BYTES = 2 * Long.BYTES;
    private static final int BYTES = POSITION_BYTES + Integer.BYTES;

    private final RandomAccessFile file; // an interrupt would close a FileChannel
    private volatile LogPosition position;

    private LastSyncedFile(RandomAccessFile file, LogPosition position) {
        this.file = file;
        this.position = position;
    }

    static Path path(Path logDirectory) {
        return logDirectory.resolve(NAME);
    }

    static void create(Path logDirectory, LogPosition position) {
        Disk.replace(path(logDirectory), encode(position));
    }

    /** Returns a position whose term is 0 if only the index is known. */
    static LogPosition read(Path logDirectory) throws Damage {
        byte[] bytes = Damage.read(path(logDirectory));
        if (bytes.length == BYTES) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            LogPosition position = new LogPosition(buffer.getLong(), buffer.getLong());
            if (Arrays.equals(bytes, encode(position))) {
                return position;
            }
        }
        throw new Damage(path(logDirectory), "does not match its checksum");
    }

    /** Opens the file for writing, and creates it in a new log. */
    static LastSyncedFile open(Path logDirectory) throws Damage, IOException {
        if (!Files.exists(path(logDirectory))) {
            Files.createDirectories(logDirectory);
            create(logDirectory, LogPosition.NONE);
        }
        LogPosition position = read(logDirectory);
        return new LastSyncedFile(new RandomAccessFile(path(logDirectory).toFile(), "rw"), position);
    }

    /** Returns what was written last. Any thread. */
    LogPosition position() {
        return position;
    }

    /** Called after the entry was synced. */
    void raiseTo(LogPosition synced) throws IOException {
        write(synced);
    }

    /** Called before the entries after this one are deleted. */
    void lowerTo(LogPosition kept) throws IOException {
        if (kept.index() < position.index()) {
            write(kept);
        }
        file.getFD().sync();
    }

    private void write(LogPosition next) throws IOException {
        file.seek(0);
        file.write(encode(next));
        position = next;
    }

    private static byte[] encode(LogPosition position) {
        byte[] bytes = new byte[BYTES];
        ByteBuffer buffer = ByteBuffer.wrap(bytes).putLong(position.term()).putLong(position.index());
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, POSITION_BYTES);
        buffer.putInt((int) crc.getValue());
        return bytes;
    }

    @Override
    public void close() throws IOException {
        try (file) {
            file.getFD().sync();
        }
    }
}
