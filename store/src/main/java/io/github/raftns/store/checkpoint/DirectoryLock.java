package io.github.raftns.store.checkpoint;

import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Locks a directory against other users in this process or another, at most until the process ends. Any thread. */
public final class DirectoryLock {
    /** The file that is locked; it stays when the lock is given up. */
    public static final String FILE_NAME = "LOCK";

    // The directories that this process has locked. Closing any channel of a file releases the process's OS lock on it,
    // so a second attempt within the process must not open the file.
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path held;
    private final FileChannel channel;

    private DirectoryLock(Path held, FileChannel channel) {
        this.held = held;
        this.channel = channel;
    }

    /** @throws StoreFault when somebody else has it, or the directory cannot be written */
    public static DirectoryLock of(Path directory) {
        Path held = realPath(directory);
        if (!HELD.add(held)) {
            throw inUse(directory, "this process");
        }
        FileChannel locked = null;
        try {
            locked = lock(held.resolve(FILE_NAME));
        } finally {
            if (locked == null) {
                HELD.remove(held);
            }
        }
        if (locked == null) {
            throw inUse(directory, "another process");
        }
        return new DirectoryLock(held, locked);
    }

    /** Returns whether somebody has the lock. It writes nothing, so the directory may be read-only. */
    public static boolean isHeld(Path directory) {
        Path file = directory.resolve(FILE_NAME);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        Path held = realPath(directory);
        if (!HELD.add(held)) {
            return true;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (IOException e) {
            throw Disk.fault("read", file, e);
        } finally {
            HELD.remove(held);
        }
    }

    /** Releases the lock. It must be called only once. */
    public void release() {
        try {
            channel.close();
        } catch (IOException e) {
            throw Disk.fault("unlock", held, e);
        } finally {
            HELD.remove(held);
        }
    }

    /** Returns the locked channel, or null if another process holds the lock. */
    private static FileChannel lock(Path file) {
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
            if (channel.tryLock() != null) {
                return channel;
            }
            channel.close();
            return null;
        } catch (IOException e) {
            throw Disk.fault("lock", file, e);
        }
    }

    private static Path realPath(Path directory) {
        try {
            return directory.toRealPath();
        } catch (IOException e) {
            throw Disk.fault("find", directory, e);
        }
    }

    private static StoreFault inUse(Path directory, String by) {
        return new StoreFault(directory + " is in use by " + by);
    }
}
