package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.rpc.model.Digests;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names the backups in the directory of {@code ns backup --keep}, and deletes the old ones.
 *
 * <p>A file belongs to the series only if it is whole and has the name that follows from its content. Any other file,
 * such as a renamed copy or a damaged backup, is neither counted nor deleted.
 */
final class BackupSeries {
    private static final Pattern NAME = Pattern.compile("raftns-\\d{8}T\\d{6}Z-[0-9a-f]{8}\\.backup");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    // The layout of format 1, from docs/design/backup-format.md.
    private static final int FORMAT_AT = 8;
    private static final int CLUSTER_AT = 16;
    private static final int HISTORY_AT = 32;
    private static final int TIME_AT = 88;
    private static final int HEADER_BYTES = 96;

    private final Path directory;
    private final Consumer<String> warnings;

    /** Describes a whole backup. Its file is the one in which the series keeps it. */
    record Backup(Path file, UUID cluster, UUID history, Instant time) {}

    private BackupSeries(Path directory, Consumer<String> warnings) {
        this.directory = directory;
        this.warnings = warnings;
    }

    /** Creates the directory if only its last part is missing. Only its owner can then enter it. */
    static BackupSeries in(Path directory, Consumer<String> warnings) throws CliFailure, IOException {
        if (Files.notExists(directory)) {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new CliFailure(directory + " is not a directory; with --keep, name the directory for the backups");
        }
        return new BackupSeries(directory, warnings);
    }

    /** Reads a file. Returns nothing unless it is a whole backup of format 1. */
    Optional<Backup> read(Path file) throws IOException {
        long rowBytes = Files.size(file) - HEADER_BYTES - BackupTarget.CHECKSUM_BYTES;
        if (rowBytes < 0) {
            return Optional.empty();
        }
        MessageDigest sha256 = Digests.sha256();
        try (DigestInputStream in = new DigestInputStream(Files.newInputStream(file), sha256)) {
            ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
            DataInputStream content = new DataInputStream(in);
            content.readFully(header.array());
            byte[] buffer = new byte[64 << 10];
            for (long left = rowBytes; left > 0; left -= buffer.length) {
                content.readFully(buffer, 0, (int) Math.min(left, buffer.length));
            }
            byte[] checksum = sha256.digest();
            if (!MessageDigest.isEqual(checksum, in.readAllBytes()) || header.getInt(FORMAT_AT) != 1) {
                return Optional.empty();
            }
            Instant time = Instant.ofEpochMilli(header.getLong(TIME_AT));
            String name = "raftns-" + TIME.format(time) + "-" + HexFormat.of().formatHex(checksum, 0, 4) + ".backup";
            return Optional.of(
                    new Backup(directory.resolve(name), idAt(header, CLUSTER_AT), idAt(header, HISTORY_AT), time));
        }
    }

    private static UUID idAt(ByteBuffer header, int offset) {
        return new UUID(header.getLong(offset), header.getLong(offset + Long.BYTES));
    }

    /**
     * Deletes the backups of the same cluster that are older than the one just written, but for the newest
     * {@code keep - 1}. Newer ones stay, so that two jobs with one directory never delete each other's last backup. The
     * newest of each former history stays too, or a cluster that came back empty would push out all that it has lost.
     *
     * @return the deleted files
     */
    List<Path> deleteOlder(Backup written, int keep) throws CliFailure {
        List<Backup> older = list().stream()
                .filter(backup -> backup.cluster().equals(written.cluster()))
                .filter(backup -> backup.time().isBefore(written.time()))
                .sorted(Comparator.comparing(Backup::time).reversed())
                .toList();
        Set<UUID> histories = new HashSet<>(Set.of(written.history()));
        List<Path> deleted = new ArrayList<>();
        for (int place = 0; place < older.size(); place++) {
            Backup backup = older.get(place);
            boolean isNewestOfHistory = histories.add(backup.history());
            if (place >= keep - 1 && !isNewestOfHistory) {
                try {
                    Files.deleteIfExists(backup.file());
                } catch (IOException failed) {
                    throw failure("delete " + backup.file(), failed);
                }
                deleted.add(backup.file());
            }
        }
        return deleted;
    }

    private List<Backup> list() throws CliFailure {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(
                            file -> NAME.matcher(file.getFileName().toString()).matches())
                    .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .flatMap(file -> readIfOwn(file).stream())
                    .toList();
        } catch (IOException failed) {
            throw failure("list " + directory, failed);
        }
    }

    private Optional<Backup> readIfOwn(Path file) {
        String problem = "it is damaged or renamed, or a newer release wrote it; check it with ns inspect";
        try {
            Optional<Backup> own = read(file).filter(backup -> backup.file().equals(file));
            if (own.isPresent()) {
                return own;
            }
        } catch (NoSuchFileException deletedByAnotherJob) {
            return Optional.empty();
        } catch (IOException unreadable) {
            problem = FileProblems.text(unreadable);
        }
        warnings.accept("warning: " + file + " is neither counted nor deleted: " + problem);
        return Optional.empty();
    }

    private static CliFailure failure(String action, IOException cause) {
        return new CliFailure("the backup is written, but ns cannot " + action + ": " + FileProblems.text(cause));
    }
}
