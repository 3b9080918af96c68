package io.github.raftns.namesrv.replication.backup;

import static io.github.raftns.namesrv.replication.backup.SampleState.CLUSTER;
import static io.github.raftns.namesrv.replication.backup.SampleState.HISTORY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.store.Reads;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.memory.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {
    private static final Instant TIME = Instant.ofEpochMilli(1_800_000_000_123L);
    private static final HexFormat HEX = HexFormat.of();
    private static final int FORMAT_AT = 8;
    private static final int INDEX_AT = 48;
    private static final int ROW_COUNT_AT = 80;
    private static final int HEADER_BYTES = 96;

    @TempDir
    Path directory;

    private final MemoryStore state = SampleState.small();

    @Test
    void aBackupGivesBackItsHeaderAndEveryRowButTheAppliedOne() throws Exception {
        SampleState.fill(state, 200_000);
        Path file = directory.resolve("backup");
        BackupHeader written = BackupFile.write(file, state, CLUSTER, HISTORY, TIME);

        MemoryStore loaded = new MemoryStore();
        BackupHeader read = BackupFile.read(file, (key, value) -> loaded.write(new WriteBatch().put(key, value)));

        List<String> rows = rowsOf(state);
        assertThat(rowsOf(loaded)).isEqualTo(rows.subList(1, rows.size()));
        AppliedPoint applied = StateRows.appliedPoint(state);
        byte[] bytes = Files.readAllBytes(file);
        String checksum = HEX.formatHex(sha256(Arrays.copyOf(bytes, bytes.length - 32)));
        assertThat(HEX.formatHex(bytes)).endsWith(checksum);
        assertThat(read)
                .isEqualTo(written)
                .isEqualTo(new BackupHeader(
                        1,
                        CLUSTER,
                        HISTORY,
                        applied.index().value(),
                        3,
                        applied.digest(),
                        rows.size() - 1,
                        TIME,
                        checksum));
    }

    @Test
    void anEmptyStateHasABackupWithoutRows() throws Exception {
        Path file = directory.resolve("backup");
        BackupFile.write(file, new MemoryStore(), CLUSTER, HISTORY, TIME);

        assertThat(BackupFile.verify(file).rows()).isZero();
    }

    /** The resource must never change: operators keep such files. */
    @Test
    void aBackupOfFormatOneStaysReadable() throws Exception {
        Path file = directory.resolve("golden");
        try (InputStream golden = getClass().getResourceAsStream("/backup/format-1.hex")) {
            String hex = new String(golden.readAllBytes(), StandardCharsets.US_ASCII);
            Files.write(file, HEX.parseHex(hex.replaceAll("\\s", "")));
        }

        MemoryStore loaded = new MemoryStore();
        BackupHeader header = BackupFile.read(file, (key, value) -> loaded.write(new WriteBatch().put(key, value)));

        assertThat(header)
                .isEqualTo(new BackupHeader(
                        1, CLUSTER, HISTORY, 2, 3, StateRows.recount(loaded), 3, TIME, header.checksum()));
        List<String> keys = new ArrayList<>();
        StateRows.forEach(loaded, change -> keys.add(StateRows.keyText(change)));
        assertThat(keys).containsExactly("membership", "kv/space/key", "namespace/space");
    }

    @Test
    void aFileCutAtAnyLengthIsRefused() throws Exception {
        byte[] whole = backup();
        for (int length = 0; length < whole.length; length++) {
            assertRefusedWithoutRows(Arrays.copyOf(whole, length), "is cut off or altered");
        }
        assertRefusedWithoutRows(Arrays.copyOf(whole, whole.length + 1), "is cut off or altered");
    }

    @Test
    void aFileWithAnyByteFlippedIsRefused() throws Exception {
        byte[] whole = backup();
        for (int at = 0; at < whole.length; at++) {
            assertRefusedWithoutRows(
                    flipped(whole, at), at < FORMAT_AT ? "is not a raftns backup" : "is cut off or altered");
        }
    }

    @Test
    void aWrongChecksumIsTracedToItsCause() throws Exception {
        byte[] whole = backup();
        for (int length = 40; length < whole.length - 36; length++) {
            assertRefused(
                    Arrays.copyOf(whole, length), "it ends after " + length + " bytes, before the end of its rows");
        }
        for (int length : List.of(whole.length - 36, whole.length - 1, whole.length + 1)) {
            assertRefused(Arrays.copyOf(whole, length), "it has " + length + " bytes instead of " + whole.length);
        }
        assertRefused(flipped(whole, INDEX_AT), "its rows are whole, so its header or its end is changed");
        assertRefused(flipped(whole, HEADER_BYTES + 12), "its rows are changed");
    }

    private static byte[] flipped(byte[] whole, int at) {
        byte[] altered = whole.clone();
        altered[at] = (byte) ~altered[at];
        return altered;
    }

    @Test
    void aMissingFileAndADirectoryAreRefusedInOneLine() {
        assertThatThrownBy(() -> BackupFile.verify(directory.resolve("two\nlines")))
                .hasMessageContaining("does not exist")
                .hasMessageNotContaining("\n");
        assertThatThrownBy(() -> BackupFile.verify(directory)).hasMessageContaining("is not a raftns backup");
    }

    @Test
    void aNewerFormatIsNamed() throws Exception {
        assertRefusedWithoutRows(sealed(content().putInt(FORMAT_AT, 2).array()), "newer backup format 2");
    }

    @Test
    void aWrongHeaderIsRefusedDespiteAMatchingChecksum() throws Exception {
        assertRefused(sealed(content().putInt(FORMAT_AT, 0).array()), "no release writes format 0");
        assertRefused(sealed(content().putLong(INDEX_AT, -1).array()), "negative");
        assertRefused(sealed(content().putLong(ROW_COUNT_AT, 2).array()), "more than the 2 rows");
        assertRefused(sealed(content().putLong(ROW_COUNT_AT, 4).array()), "ends early");
        assertRefused(sealed(content().putShort(HEADER_BYTES, (short) 0).array()), "cannot be decompressed");
    }

    @Test
    void wrongRowsAreRefusedDespiteAMatchingChecksum() throws Exception {
        assertRefused(withRows("000000016b00000000" + "000000016b00000000"), "row 2 is out of order");
        assertRefused(withRows("000000016100000000"), "applied row");
        assertRefused(withRows("7fffffff"), "claims 2147483647 bytes");
        assertRefused(withRows("000000016bffffffff"), "claims -1 bytes");
        assertRefused(withRows("000000026b"), "ends early");
    }

    @Test
    void rowsThatDoNotMatchTheStoredDigestAreRefused() throws Exception {
        state.write(new WriteBatch().put(new byte[] {'k', 1}, new byte[] {2}));

        assertRefused(backup(), "its rows have the digest");
    }

    private byte[] backup() throws IOException {
        Path file = directory.resolve("backup");
        Files.deleteIfExists(file);
        BackupFile.write(file, state, CLUSTER, HISTORY, TIME);
        return Files.readAllBytes(file);
    }

    /** Returns a backup without its checksum. */
    private ByteBuffer content() throws IOException {
        byte[] whole = backup();
        return ByteBuffer.wrap(Arrays.copyOf(whole, whole.length - 32));
    }

    private byte[] withRows(String hex) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(backup(), 0, HEADER_BYTES);
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(HEX.parseHex(hex));
        }
        return sealed(bytes.toByteArray());
    }

    private static byte[] sealed(byte[] content) throws NoSuchAlgorithmException {
        return ByteBuffer.allocate(content.length + 32)
                .put(content)
                .put(sha256(content))
                .array();
    }

    private static byte[] sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return MessageDigest.getInstance("SHA-256").digest(bytes);
    }

    private void assertRefusedWithoutRows(byte[] bytes, String cause) throws IOException {
        assertThat(assertRefused(bytes, cause)).isEmpty();
    }

    /** Returns the keys that were passed on before the refusal. */
    private List<byte[]> assertRefused(byte[] bytes, String cause) throws IOException {
        Path file = Files.write(directory.resolve("refused"), bytes);
        List<byte[]> keys = new ArrayList<>();
        assertThatThrownBy(() -> BackupFile.read(file, (key, value) -> keys.add(key)))
                .isInstanceOf(BackupUnreadable.class)
                .hasMessageStartingWith(file.toString())
                .hasMessageContaining(cause);
        return keys;
    }

    private static List<String> rowsOf(Reads reads) {
        List<String> rows = new ArrayList<>();
        reads.scan(new byte[0], (key, value) -> rows.add(HEX.formatHex(key) + "=" + HEX.formatHex(value)));
        return rows;
    }
}
