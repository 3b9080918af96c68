package io.github.raftns.store.rocksdb;

import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/** Loads RocksDB's native library before anything else of it is touched, and says what to do when that fails. */
public final class RocksLibrary {
    private static final String PREFIX = "raftns-rocksdb";
    private static final Pattern SYSTEM_LIBRARY = Pattern.compile("libstdc\\+\\+|libgcc_s|GLIBC|CXXABI");
    private static final AtomicBoolean LOADED = new AtomicBoolean();

    private RocksLibrary() {}

    /** Returns the name of this platform's library in RocksDB's jar. */
    public static String resourceName() {
        return Environment.getJniLibraryFileName("rocksdb");
    }

    /** Loads the library, unless it is loaded already. Any thread may call it. */
    public static void load() {
        load(Optional.empty());
    }

    /** Does the same, but unpacks the library below this directory instead of the temporary one. */
    public static void loadIn(Path parent) {
        load(Optional.of(parent));
    }

    @SuppressWarnings("IllegalCatch") // the loader wraps the I/O error of unpacking in a bare RuntimeException
    private static synchronized void load(Optional<Path> parent) {
        if (LOADED.get()) {
            return;
        }
        try {
            loadFromPassingFile(
                    parent.isPresent()
                            ? Files.createTempDirectory(parent.get(), PREFIX)
                            : Files.createTempDirectory(PREFIX));
            RocksDB.loadLibrary();
            LOADED.set(true);
        } catch (UnsatisfiedLinkError | IOException | RuntimeException e) {
            throw new StoreFault("cannot load RocksDB's native library: " + e + "; " + advice(e, parent), e);
        }
    }

    /** Tells a system library that is missing or too old, which the dynamic linker names, from an unfit directory. */
    static String advice(Throwable failure, Optional<Path> parent) {
        if (SYSTEM_LIBRARY.matcher(failure.toString()).find()) {
            return "it needs libstdc++ with GLIBCXX_3.4.22 and CXXABI_1.3.11, and glibc 2.17 or musl;"
                    + " install or upgrade the library that the error names";
        }
        return "it is unpacked below java.io.tmpdir"
                + parent.map(other -> " or else " + other).orElse("")
                + ", which must be writable and not mounted noexec";
    }

    /**
     * Loads the library, and deletes its unpacked file at once. RocksDB itself deletes that file of 15 MB only when the
     * JVM ends, so each killed JVM would leave one behind (facebook/rocksdb#13185).
     */
    private static void loadFromPassingFile(Path directory) throws IOException {
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        } finally {
            Disk.deleteTree(directory);
        }
    }
}
