package io.github.raftns.namesrv.replication.backup;

import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.rpc.model.Digests;
import io.github.raftns.store.Reads;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;

/**
 * Writes and reads a backup: one file with a header, the state's rows and a checksum, which does not depend on the
 * storage engine. {@code docs/design/backup-format.md} gives the layout. Any thread; the methods block, and hold one
 * row in memory at a time.
 */
public final class BackupFile {
    static final int FORMAT = 1;

    /** Far more than the largest row, which holds the topics of one broker name in one of 128 buckets. */
    static final int FIELD_BYTES_MAX = 64 << 20;

    private static final byte[] MAGIC = "RAFTNSBK".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_BYTES = 96;
    private static final int GZIP_HEADER_BYTES = 10;
    private static final int GZIP_TRAILER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 32;
    private static final int BUFFER_BYTES = 64 << 10;

    private BackupFile() {}

    /**
     * Writes a backup of the state to a new file. The header gets the digest that the state has stored, so {@link
     * #verify} also finds a state whose rows do not match it. The file is not synced, and after a failure the caller
     * deletes it.
     *
     * @param state must not change meanwhile
     */
    public static BackupHeader write(Path file, Reads state, UUID clusterId, UUID historyId, Instant time)
            throws IOException {
        return overwrite(
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
                state,
                StateRows.appliedPoint(state),
                clusterId,
                historyId,
                time);
    }

    /** Does the same to a file that may exist, and gives the header this index, term and digest. */
    public static BackupHeader overwrite(
            Path file, Reads state, AppliedPoint applied, UUID clusterId, UUID historyId, Instant time)
            throws IOException {
        BackupHeader header = new BackupHeader(
                Math.max(1, StateRows.membership(state).featureLevel()), // the rows of 0.1.0 have no level
                clusterId,
                historyId,
                applied.index().value(),
                applied.term().number(),
                applied.digest(),
                countRows(state),
                Instant.ofEpochMilli(time.toEpochMilli()),
                "");
        MessageDigest sha256 = Digests.sha256();
        try (OutputStream out = Files.newOutputStream(file)) {
            OutputStream hashed = new DigestOutputStream(out, sha256);
            hashed.write(headerBytes(header));
            try (GZIPOutputStream gzip = new GZIPOutputStream(hashed, BUFFER_BYTES)) {
                writeRows(state, gzip);
                gzip.finish();
                byte[] checksum = sha256.digest();
                out.write(checksum);
                return header.withChecksum(HexFormat.of().formatHex(checksum));
            }
        }
    }

    /** Checks the checksum, the format, the order of the rows, and their digest against the header. */
    public static BackupHeader verify(Path file) throws BackupUnreadable {
        return read(file, (key, value) -> {});
    }

    /**
     * Checks the file as {@link #verify} does, and passes each row's key and value on, in key order. No row is passed
     * unless the checksum matches. The digest is known only after the last row, so a caller must discard what it has
     * received if this method throws.
     */
    public static BackupHeader read(Path file, BiConsumer<byte[], byte[]> rows) throws BackupUnreadable {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw BackupUnreadable.notABackup(file);
        }
        try (FileChannel channel = FileChannel.open(file)) {
            long checksumAt = channel.size() - CHECKSUM_BYTES;
            checkMagic(file, channel);
            String checksum = checkChecksum(file, channel, checksumAt);
            DataInputStream content = new DataInputStream(new FileRange(channel, MAGIC.length, checksumAt));
            BackupHeader header = readHeader(file, content, checksum);
            try (DataInputStream unzipped = new DataInputStream(
                    new BufferedInputStream(new GZIPInputStream(content, BUFFER_BYTES), BUFFER_BYTES))) {
                readRows(file, unzipped, header, rows);
            }
            return header;
        } catch (NoSuchFileException missing) {
            throw BackupUnreadable.missing(file);
        } catch (EOFException early) {
            throw BackupUnreadable.damaged(file, "its content ends early");
        } catch (ZipException broken) {
            throw BackupUnreadable.damaged(file, "its rows cannot be decompressed: " + broken.getMessage());
        } catch (IOException failed) {
            throw BackupUnreadable.inaccessible(file, failed);
        }
    }

    private static long countRows(Reads state) {
        long[] count = {0};
        forEachRow(state, (key, value) -> count[0]++);
        return count[0];
    }

    private static void forEachRow(Reads state, BiConsumer<byte[], byte[]> rows) {
        state.scan(new byte[0], (key, value) -> {
            if (!StateRows.isAppliedKey(key)) {
                rows.accept(key, value);
            }
            return true;
        });
    }

    private static byte[] headerBytes(BackupHeader header) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(MAGIC);
        out.writeInt(FORMAT);
        out.writeInt(header.featureLevel());
        out.writeLong(header.clusterId().getMostSignificantBits());
        out.writeLong(header.clusterId().getLeastSignificantBits());
        out.writeLong(header.historyId().getMostSignificantBits());
        out.writeLong(header.historyId().getLeastSignificantBits());
        out.writeLong(header.index());
        out.writeLong(header.term());
        out.writeLong(header.digest().high());
        out.writeLong(header.digest().low());
        out.writeLong(header.rows());
        out.writeLong(header.time().toEpochMilli());
        return bytes.toByteArray();
    }

    private static void writeRows(Reads state, OutputStream target) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(target, BUFFER_BYTES));
        try {
            forEachRow(state, (key, value) -> {
                writeField(out, key);
                writeField(out, value);
            });
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
        out.flush();
    }

    private static void writeField(DataOutputStream out, byte[] field) {
        try {
            out.writeInt(field.length);
            out.write(field);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A file that ends within the magic passes, so that it is reported as cut off. */
    private static void checkMagic(Path file, FileChannel channel) throws IOException, BackupUnreadable {
        byte[] start = new FileRange(channel, 0, MAGIC.length).readAllBytes();
        if (!Arrays.equals(start, Arrays.copyOf(MAGIC, start.length))) {
            throw BackupUnreadable.notABackup(file);
        }
    }

    private static String checkChecksum(Path file, FileChannel channel, long checksumAt)
            throws IOException, BackupUnreadable {
        if (checksumAt < MAGIC.length) {
            throw BackupUnreadable.damaged(file, "it has only " + channel.size() + " bytes");
        }
        MessageDigest sha256 = Digests.sha256();
        new FileRange(channel, 0, checksumAt)
                .transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
        byte[] stored = new FileRange(channel, checksumAt, checksumAt + CHECKSUM_BYTES).readAllBytes();
        if (!Arrays.equals(stored, sha256.digest())) {
            throw BackupUnreadable.damaged(file, "its checksum does not match, and " + findDamage(channel));
        }
        return HexFormat.of().formatHex(stored);
    }

    /** Says where a file with a wrong checksum is damaged. The header gives no length, but the rows mark their end. */
    private static String findDamage(FileChannel channel) throws IOException {
        long size = channel.size();
        int rowsAt = HEADER_BYTES + GZIP_HEADER_BYTES;
        try (Inflater inflater = new Inflater(true);
                CheckedInputStream rows = new CheckedInputStream(
                        new InflaterInputStream(new FileRange(channel, rowsAt, size), inflater, BUFFER_BYTES),
                        new CRC32())) {
            rows.transferTo(OutputStream.nullOutputStream());
            long trailerAt = rowsAt + inflater.getBytesRead();
            int storedCrc =
                    Integer.reverseBytes(new DataInputStream(new FileRange(channel, trailerAt, size)).readInt());
            if (storedCrc != (int) rows.getChecksum().getValue()) {
                return "its rows are changed";
            }
            long whole = trailerAt + GZIP_TRAILER_BYTES + CHECKSUM_BYTES;
            return size == whole
                    ? "its rows are whole, so its header or its end is changed"
                    : "it has " + size + " bytes instead of " + whole;
        } catch (EOFException early) {
            return "it ends after " + size + " bytes, before the end of its rows";
        } catch (ZipException broken) {
            return "its rows are changed";
        }
    }

    private static BackupHeader readHeader(Path file, DataInputStream in, String checksum)
            throws IOException, BackupUnreadable {
        int format = in.readInt();
        if (format > FORMAT) {
            throw BackupUnreadable.newerFormat(file, format);
        }
        if (format < FORMAT) {
            throw BackupUnreadable.damaged(file, "no release writes format " + format);
        }
        BackupHeader header = new BackupHeader(
                in.readInt(),
                new UUID(in.readLong(), in.readLong()),
                new UUID(in.readLong(), in.readLong()),
                in.readLong(),
                in.readLong(),
                new StateDigest(in.readLong(), in.readLong()),
                in.readLong(),
                Instant.ofEpochMilli(in.readLong()),
                checksum);
        if (header.featureLevel() < 0 || header.index() < 0 || header.term() < 0 || header.rows() < 0) {
            throw BackupUnreadable.damaged(file, "its header holds a negative number");
        }
        return header;
    }

    private static void readRows(Path file, DataInputStream in, BackupHeader header, BiConsumer<byte[], byte[]> rows)
            throws IOException, BackupUnreadable {
        BiFunction<byte[], byte[], StateDigest> hasher = StateRows.rowHasher();
        StateDigest digest = StateDigest.EMPTY;
        byte[] previous = {};
        for (long row = 1; row <= header.rows(); row++) {
            byte[] key = readField(file, in);
            byte[] value = readField(file, in);
            if (Arrays.compareUnsigned(previous, key) >= 0) {
                throw BackupUnreadable.damaged(file, "row " + row + " is out of order");
            }
            if (StateRows.isAppliedKey(key)) {
                throw BackupUnreadable.damaged(file, "row " + row + " is the applied row, which no backup holds");
            }
            digest = digest.plus(hasher.apply(key, value));
            previous = key.clone();
            rows.accept(key, value);
        }
        if (in.read() >= 0) {
            throw BackupUnreadable.damaged(file, "it has more than the " + header.rows() + " rows of its header");
        }
        if (!digest.equals(header.digest())) {
            throw BackupUnreadable.damaged(
                    file, "its rows have the digest " + digest + ", and its header says " + header.digest());
        }
    }

    private static byte[] readField(Path file, DataInputStream in) throws IOException, BackupUnreadable {
        int length = in.readInt();
        if (length < 0 || length > FIELD_BYTES_MAX) {
            throw BackupUnreadable.damaged(file, "a key or value claims " + length + " bytes");
        }
        byte[] field = in.readNBytes(length);
        if (field.length < length) {
            throw new EOFException();
        }
        return field;
    }

    /** Reads a range of an open file, and leaves the file open. */
    private static final class FileRange extends InputStream {
        private final FileChannel channel;
        private final long end;
        private long position;

        FileRange(FileChannel channel, long start, long end) {
            this.channel = channel;
            this.position = start;
            this.end = end;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (position >= end) {
                return -1;
            }
            int count = channel.read(ByteBuffer.wrap(target, offset, (int) Math.min(length, end - position)), position);
            position += Math.max(count, 0);
            return count;
        }
    }
}
