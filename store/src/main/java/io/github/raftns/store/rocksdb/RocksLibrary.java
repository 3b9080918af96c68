package io.github.raftns.store.rocksdb;

import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Loads RocksDB's native library before anything else of it is touched, and says what to do when that fails. */
public final class RocksLibrary {
    private static final AtomicBoolean LOADED = new AtomicBoolean();

    private RocksLibrary() {}

    /** Any thread; does its work once. */
    @SuppressWarnings("IllegalCatch") // the loader wraps the I/O error of unpacking in a bare RuntimeException
    public static synchronized void load() {
        if (LOADED.get()) {
            return;
        }
        try {
            loadFromPassingFile();
            RocksDB.loadLibrary();
            LOADED.set(true);
        } catch (UnsatisfiedLinkError | IOException | RuntimeException e) {
            throw new StoreFault(
                    "cannot load RocksDB's native library: " + e
                            + "; it is unpacked below java.io.tmpdir, which must be writable and not mounted noexec",
                    e);
        }
    }

    /**
     * Left to itself RocksDB deletes its unpacked library, of 15 MB, when the JVM ends, and a killed JVM leaves it behind
     * each time (facebook/rocksdb#13185). What is loaded needs no file any more.
     */
    private static void loadFromPassingFile() throws IOException {
        Path directory = Files.createTempDirectory("raftns-rocksdb");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        } finally {
            Disk.deleteTree(directory);
        }
    }
}
