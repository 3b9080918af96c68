package io.github.raftns.store.rocksdb;

import io.github.raftns.store.FileTooNew;
import io.github.raftns.store.StoreFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Fixes the format of the table files that a node writes, and recognises a database that is too new to be read. The
 * state and the Raft log both use it. Any thread.
 */
public final class RocksFormat {
    /** The format version of all table files. The former release must read them, whatever RocksDB's default becomes. */
    public static final int TABLE_VERSION = 7;

    private static final Pattern OPTIONS_FILE = Pattern.compile("OPTIONS-[0-9]{1,18}");
    private static final Pattern VERSION = Pattern.compile("rocksdb_version=(([0-9]{1,9})\\.([0-9]{1,9})\\.[0-9]+)");

    /** RocksDB's words for a file that is changed, cut off or missing. Its status has no code for these. */
    private static final Pattern PROVEN_DAMAGE = Pattern.compile("checksum mismatch|size mismatch|No such file");

    private RocksFormat() {}

    /**
     * Returns the fault for a failure of a database. RocksDB reports most unknown formats as corruption, but it
     * records its version in each database that it opens for writing. So the fault is a {@link FileTooNew} if that
     * version is newer than this one, unless a checksum, a file's length or a missing file proves damage.
     *
     * @param message of any other fault
     */
    public static StoreFault fault(Path database, String message, RocksDBException failure) {
        Optional<String> newer = mayBeUnknownFormat(failure) ? newerWriter(database) : Optional.empty();
        if (newer.isEmpty()) {
            return new StoreFault(message, failure);
        }
        return new FileTooNew(
                database.toString(),
                "RocksDB " + newer.get() + " wrote it, and RocksDB " + RocksDB.rocksdbVersion() + " cannot read it ("
                        + failure.getMessage() + ")");
    }

    private static boolean mayBeUnknownFormat(RocksDBException failure) {
        return failure.getStatus() != null
                && failure.getStatus().getCode() != Status.Code.IOError
                && !PROVEN_DAMAGE.matcher(String.valueOf(failure.getMessage())).find();
    }

    /** Returns the version in the latest OPTIONS file, if that is readable and newer than this RocksDB. */
    private static Optional<String> newerWriter(Path database) {
        try (Stream<Path> files = Files.list(database)) {
            Optional<String> latest = files.map(file -> file.getFileName().toString())
                    .filter(OPTIONS_FILE.asMatchPredicate())
                    .max(Comparator.comparingLong(name -> Long.parseLong(name.substring(name.indexOf('-') + 1))));
            String options = latest.isEmpty()
                    ? ""
                    : Files.readString(database.resolve(latest.get()), StandardCharsets.ISO_8859_1);
            return VERSION.matcher(options)
                    .results()
                    .findFirst()
                    .filter(RocksFormat::isNewer)
                    .map(version -> version.group(1));
        } catch (IOException | UncheckedIOException unknownWriter) {
            return Optional.empty();
        }
    }

    /** Ignores the third number, because RocksDB's patch releases change no format. */
    private static boolean isNewer(MatchResult version) {
        RocksDB.Version own = RocksDB.rocksdbVersion();
        int major = Integer.parseInt(version.group(2));
        return major == own.getMajor() ? Integer.parseInt(version.group(3)) > own.getMinor() : major > own.getMajor();
    }
}
