package io.github.raftns.namesrv.replication.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.store.memory.MemoryStore;
import io.github.raftns.testkit.FuzzCorpus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes {@link BackupFile#read}. Only {@link BackupUnreadable} may be thrown, and it never blames the disk. No row is
 * passed on unless the checksum matches. A file that is accepted gives back its header and its rows, and a file that
 * follows the format is accepted.
 *
 * <p>A fuzzer cannot guess a checksum, so the first byte of an input says how much of the file is computed from the
 * rest. Each {@link Stage} includes the ones before it.
 */
public final class BackupFuzzTest {
    private static final int FORMAT_AT = 8;
    private static final int FEATURE_LEVEL_AT = 12;
    private static final int INDEX_AT = 48;
    private static final int TERM_AT = 56;
    private static final int DIGEST_AT = 64;
    private static final int ROW_COUNT_AT = 80;
    private static final int HEADER_BYTES = 96;
    private static final int CHECKSUM_BYTES = 32;
    private static final List<Stage> STAGES = List.of(Stage.values());

    private enum Stage {
        /** The input is the file. */
        RAW,
        /** The SHA-256 is appended. */
        CHECKSUM,
        /** What follows the header is compressed, which also computes the CRC-32 of gzip. */
        GZIP,
        /** The number and the digest of the rows are written into the header. */
        DIGEST
    }

    @Test
    void thePropertiesHoldForTheSeedsAndTheSavedFindings() throws Exception {
        FuzzCorpus.inputs(BackupFuzzTest.class)
                .forEach((name, input) -> assertDoesNotThrow(() -> fuzzerTestOneInput(input), name));
    }

    public static List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (MemoryStore state : List.of(new MemoryStore(), SampleState.small())) {
            Path directory = Files.createTempDirectory("raftns-fuzz");
            Path file = directory.resolve("backup");
            BackupFile.write(file, state, SampleState.CLUSTER, SampleState.HISTORY, Instant.EPOCH);
            byte[] whole = Files.readAllBytes(file);
            Files.delete(file);
            Files.delete(directory);
            byte[] plain = joined(Arrays.copyOf(whole, HEADER_BYTES), unzippedRows(whole));
            seeds.add(seed(Stage.RAW, whole));
            seeds.add(seed(Stage.CHECKSUM, withoutChecksum(whole)));
            seeds.add(seed(Stage.GZIP, plain));
            seeds.add(seed(Stage.DIGEST, plain));
        }
        return seeds;
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException, NoSuchAlgorithmException {
        if (input.length == 0) {
            return;
        }
        Stage stage = STAGES.get(Math.floorMod(input[0], STAGES.size()));
        byte[] bytes = Arrays.copyOfRange(input, 1, input.length);
        boolean valid = false;
        if (stage.compareTo(Stage.GZIP) >= 0 && bytes.length >= HEADER_BYTES) {
            ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(bytes, HEADER_BYTES));
            byte[] rows = Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
            valid = stage == Stage.DIGEST && describeRows(rows, header) && isValid(header);
            bytes = joined(header.array(), zipped(rows));
        }
        if (stage != Stage.RAW) {
            bytes = joined(bytes, sha256(bytes));
        }
        Path file = Files.createTempFile("raftns-fuzz", null);
        try {
            check(Files.write(file, bytes, StandardOpenOption.WRITE), bytes, valid);
        } finally {
            Files.delete(file);
        }
    }

    private static void check(Path file, byte[] bytes, boolean valid) throws IOException, NoSuchAlgorithmException {
        boolean checksumMatches = bytes.length >= CHECKSUM_BYTES
                && Arrays.equals(bytes, joined(withoutChecksum(bytes), sha256(withoutChecksum(bytes))));
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        BackupHeader header;
        try {
            header = BackupFile.read(file, (key, value) -> {
                assertTrue(checksumMatches, "a row was passed on although the checksum is wrong");
                rows.writeBytes(joined(field(key), field(value)));
            });
        } catch (BackupUnreadable refused) {
            assertFalse(valid, refused.getMessage());
            assertNull(refused.getCause(), refused.getMessage());
            assertEquals(1, refused.getMessage().lines().count(), refused.getMessage());
            return;
        }
        assertTrue(checksumMatches, "the file was accepted although the checksum is wrong");
        assertEquals(HexFormat.of().formatHex(bytes, bytes.length - CHECKSUM_BYTES, bytes.length), header.checksum());
        assertArrayEquals(unzippedRows(bytes), rows.toByteArray(), "the rows");
        byte[] read = encoded(header);
        assertArrayEquals(Arrays.copyOf(bytes, HEADER_BYTES), read, "the header");
        ByteBuffer recounted = ByteBuffer.wrap(read.clone());
        assertTrue(describeRows(rows.toByteArray(), recounted) && isValid(recounted), "an invalid file was accepted");
        assertArrayEquals(recounted.array(), read, "the number and digest of the rows");
    }

    /** Writes the number and the digest of the complete rows into the header, and returns whether all are valid. */
    private static boolean describeRows(byte[] rows, ByteBuffer header) {
        ByteBuffer in = ByteBuffer.wrap(rows);
        StateDigest digest = StateDigest.EMPTY;
        long count = 0;
        byte[] previous = {};
        boolean valid = true;
        while (in.hasRemaining()) {
            byte[] key = nextField(in);
            byte[] value = key == null ? null : nextField(in);
            if (value == null) {
                valid = false;
                break;
            }
            valid &= Arrays.compareUnsigned(previous, key) < 0 && !StateRows.isAppliedKey(key);
            digest = digest.plus(StateRows.rowHasher().apply(key, value));
            previous = key;
            count++;
        }
        header.putLong(DIGEST_AT, digest.high()).putLong(DIGEST_AT + Long.BYTES, digest.low());
        header.putLong(ROW_COUNT_AT, count);
        return valid;
    }

    /** Returns null if no complete field follows. */
    private static byte[] nextField(ByteBuffer in) {
        int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
        if (length < 0 || length > in.remaining()) {
            return null;
        }
        byte[] field = new byte[length];
        in.get(field);
        return field;
    }

    private static boolean isValid(ByteBuffer header) {
        return header.slice(0, FORMAT_AT).equals(ByteBuffer.wrap(magic()))
                && header.getInt(FORMAT_AT) == BackupFile.FORMAT
                && header.getInt(FEATURE_LEVEL_AT) >= 0
                && header.getLong(INDEX_AT) >= 0
                && header.getLong(TERM_AT) >= 0;
    }

    private static byte[] encoded(BackupHeader header) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .put(magic())
                .putInt(BackupFile.FORMAT)
                .putInt(header.featureLevel())
                .putLong(header.clusterId().getMostSignificantBits())
                .putLong(header.clusterId().getLeastSignificantBits())
                .putLong(header.historyId().getMostSignificantBits())
                .putLong(header.historyId().getLeastSignificantBits())
                .putLong(header.index())
                .putLong(header.term())
                .putLong(header.digest().high())
                .putLong(header.digest().low())
                .putLong(header.rows())
                .putLong(header.time().toEpochMilli())
                .array();
    }

    private static byte[] magic() {
        return "RAFTNSBK".getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] field(byte[] bytes) {
        return joined(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array(), bytes);
    }

    private static byte[] zipped(byte[] rows) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(rows);
        }
        return bytes.toByteArray();
    }

    private static byte[] unzippedRows(byte[] file) throws IOException {
        int length = file.length - HEADER_BYTES - CHECKSUM_BYTES;
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(file, HEADER_BYTES, length))) {
            return in.readAllBytes();
        }
    }

    private static byte[] withoutChecksum(byte[] file) {
        return Arrays.copyOf(file, file.length - CHECKSUM_BYTES);
    }

    private static byte[] sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return MessageDigest.getInstance("SHA-256").digest(bytes);
    }

    private static byte[] seed(Stage stage, byte[] bytes) {
        return joined(new byte[] {(byte) STAGES.indexOf(stage)}, bytes);
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
