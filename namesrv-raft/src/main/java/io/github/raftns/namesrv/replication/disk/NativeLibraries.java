package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.rocksdb.RocksLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Lets RocksDB and Netty unpack their native libraries into the data directory, if the temporary one is read-only or
 * mounted {@code noexec}. Both delete the file once it is loaded.
 */
final class NativeLibraries {
    private NativeLibraries() {}

    /** Call it before either library is used. */
    static void prepare(Path dataDirectory) {
        if (!canExecuteTemporaryFiles()) {
            System.getProperties().putIfAbsent("io.netty.native.workdir", dataDirectory.toString());
            RocksLibrary.loadIn(dataDirectory);
        }
    }

    private static boolean canExecuteTemporaryFiles() {
        try {
            Path trial = Files.createTempFile("raftns", null, Layout.PRIVATE);
            boolean executable = Files.isExecutable(trial);
            Files.delete(trial);
            return executable;
        } catch (IOException notWritable) {
            return false;
        }
    }
}
