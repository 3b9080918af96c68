package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.rocksdb.RocksLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds a place for the native libraries of RocksDB and Netty, which both unpack at each start and then delete. */
final class NativeLibraries {
    private static final long LIBRARY_BYTES = 20L << 20;

    private NativeLibraries() {}

    /**
     * Lets the libraries be unpacked into the data directory or into shared memory, if the temporary directory is full,
     * read-only or mounted {@code noexec}. Call it before either library is used.
     */
    static void prepare(Path dataDirectory) {
        if (!canHoldLibraries(Path.of(System.getProperty("java.io.tmpdir")))) {
            Path other = Stream.of(dataDirectory, Path.of("/dev/shm"))
                    .filter(NativeLibraries::canHoldLibraries)
                    .findFirst()
                    .orElse(dataDirectory);
            System.getProperties().putIfAbsent("io.netty.native.workdir", other.toString());
            RocksLibrary.loadIn(other);
        }
    }

    private static boolean canHoldLibraries(Path directory) {
        try {
            Path trial = Files.createTempFile(directory, "raftns-rocksdb", null, Layout.PRIVATE);
            boolean executable = Files.isExecutable(trial);
            Files.delete(trial);
            return executable && directory.toFile().getUsableSpace() >= LIBRARY_BYTES;
        } catch (IOException notWritable) {
            return false;
        }
    }
}
