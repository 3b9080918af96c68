package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.store.Disk;
import io.github.raftns.store.FileTooNew;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Signals that a file is missing or does not hold what was written. Every other failure to read, such as missing rights,
 * an I/O error or a {@link FileTooNew}, shows no harm to the content and is a {@link StoreFault}.
 */
final class Damage extends Exception {
    private static final long serialVersionUID = 1L;

    Damage(Path file, String what) {
        super(file + " " + what);
    }

    private Damage(StoreFault fault) {
        super(describe(fault), fault);
    }

    private static String describe(StoreFault fault) {
        return fault.getCause() instanceof RocksDBException rocks
                ? fault.getMessage()
                        .replace(
                                ": " + rocks.getMessage(),
                                ": a file is damaged or missing (RocksDB says: " + rocks.getMessage() + ")")
                : fault.getMessage();
    }

    static Damage missing(Path file) {
        return new Damage(file, "is missing");
    }

    /** @throws StoreFault the argument, if it does not show damage */
    static Damage from(StoreFault fault) {
        for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
            if (cause instanceof FileTooNew) {
                throw fault;
            }
            if (cause instanceof IOException && !(cause instanceof NoSuchFileException)) {
                throw fault;
            }
            if (cause instanceof RocksDBException rocks && !isDamage(rocks.getStatus())) {
                throw fault;
            }
        }
        return new Damage(fault);
    }

    private static boolean isDamage(Status status) {
        // A damaged MANIFEST may lack a column family, which RocksDB reports as an invalid argument.
        return status != null
                && switch (status.getCode()) {
                    case Corruption, NotFound, InvalidArgument -> true;
                    default -> false;
                };
    }

    /** Reads a small file that must exist. */
    static byte[] read(Path file) throws Damage {
        if (!Files.isRegularFile(file)) {
            throw missing(file);
        }
        try {
            return Files.readAllBytes(file);
        } catch (IOException failed) {
            throw Disk.fault("read", file, failed);
        }
    }

    /** Looks for the two files whose absence RocksDB would report as an I/O error. */
    static void requireDatabase(Path directory) throws Damage {
        if (!Files.isDirectory(directory)) {
            throw missing(directory);
        }
        Path current = directory.resolve("CURRENT");
        String manifest = new String(read(current), StandardCharsets.ISO_8859_1);
        if (!manifest.matches("MANIFEST-[0-9]+\n")) {
            throw new Damage(current, "does not name a MANIFEST file");
        }
        if (!Files.isRegularFile(directory.resolve(manifest.strip()))) {
            throw missing(directory.resolve(manifest.strip()));
        }
    }
}
