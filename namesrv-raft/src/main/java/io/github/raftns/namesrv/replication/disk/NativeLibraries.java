package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.rocksdb.RocksLibrary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Provides the native libraries of RocksDB and Netty. {@code bin/record-classes} runs {@link #main}, and the start
 * script puts its output on the library path. Otherwise both unpack their library at each start, which delays it, and
 * delete the file once it is loaded.
 */
final class NativeLibraries {
    private static final long LIBRARY_BYTES = 20L << 20;

    private NativeLibraries() {}

    /** Copies the libraries into the given directory, under the names that both look for on the library path. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        for (String resource : List.of(
                RocksLibrary.resourceName(),
                "META-INF/native/libnetty_transport_native_epoll_x86_64.so",
                "META-INF/native/libnetty_transport_native_epoll_aarch_64.so")) {
            try (InputStream library = NativeLibraries.class.getClassLoader().getResourceAsStream(resource)) {
                if (library == null) {
                    throw new NoSuchFileException(resource, null, "no jar on the class path holds it");
                }
                Files.copy(library, directory.resolve(Path.of(resource).getFileName()));
            }
        }
    }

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
