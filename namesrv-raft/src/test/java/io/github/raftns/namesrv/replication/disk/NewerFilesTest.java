package io.github.raftns.namesrv.replication.disk;

import static io.github.raftns.namesrv.replication.disk.Directories.checksums;
import static io.github.raftns.namesrv.replication.disk.Directories.stateOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.google.protobuf.UnknownFieldSet;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.DiskState.Condition;
import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.machine.FirstState;
import io.github.raftns.namesrv.wire.CommandWire;
import io.github.raftns.namesrv.wire.CommandWire.CommandEnvelope;
import io.github.raftns.rpc.model.Digests;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.offline.OfflineFailure;
import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.checkpoint.CheckpointVerifier;
import io.github.raftns.store.checkpoint.CheckpointWriter;
import io.github.raftns.store.checkpoint.Manifest;
import io.github.raftns.store.checkpoint.StateDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes a data directory as a newer release might, and checks that this one tells that from damage. */
class NewerFilesTest {
    private static final String NEWER_ROCKSDB = "99.1.0";

    @TempDir
    static Path original;

    private static DiskState whole;

    @TempDir
    Path path;

    private Layout layout;

    @BeforeAll
    static void write() throws Exception {
        DiskState founded = Directories.found(original, Founding.Source.NOTHING);
        try (SoloRuntime runtime = SoloRuntime.start(original, founded)) {
            runtime.put("a", "b");
            runtime.snapshot();
        }
        try (SoloRuntime runtime = SoloRuntime.start(original, founded)) {
            runtime.put("c");
        }
        whole = stateOf(original);
    }

    @BeforeEach
    void copy() throws IOException {
        layout = new Layout(Directories.copy(original, path));
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "state"})
    void aTableOfAnUnknownVersionIsTooNewOnlyIfANewerRocksDbWroteLast(String name) throws Exception {
        raiseTableVersions(database(name));
        assertDamaged();

        markAsWrittenByNewerRocksDb(database(name));
        assertTooNew(database(name), "RocksDB " + NEWER_ROCKSDB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "state"})
    void aManifestWithAnUnknownRecordIsTooNewOnlyIfANewerRocksDbWroteLast(String name) throws Exception {
        appendRecord(files(database(name), "MANIFEST-.*").getLast(), new byte[] {99, 0});
        assertDamaged();

        markAsWrittenByNewerRocksDb(database(name));
        assertTooNew(database(name), "RocksDB " + NEWER_ROCKSDB);
    }

    @Test
    void aSyncedEntryInAnUnknownRecordOfTheWriteAheadLogIsTooNew() throws Exception {
        ByteBuffer batch = ByteBuffer.allocate(13).order(ByteOrder.LITTLE_ENDIAN);
        appendRecord(
                Directories.writeAheadLog(path),
                batch.putLong(1_000).putInt(1).put((byte) 99).array());
        LastSyncedFile.create(layout.log(), next());
        assertDamaged();

        markAsWrittenByNewerRocksDb(layout.log());
        assertTooNew(layout.log(), "RocksDB " + NEWER_ROCKSDB);
    }

    /** RocksDB records its options beside the tables. */
    @Test
    void bothDatabasesWriteTheTablesThatTheFormerReleaseReads() throws Exception {
        assertThat(lastOptions(database("log"), "default")).contains("format_version=7");
        assertThat(lastOptions(database("state"), "raftns.rows.v1"))
                .contains("format_version=7", "uniform_cv_threshold=-1.000000");
    }

    @Test
    void readableFilesOfANewerRocksDbAreUsed() throws Exception {
        markAsWrittenByNewerRocksDb(database("log"));
        markAsWrittenByNewerRocksDb(database("state"));

        assertThat(stateOf(path)).isEqualTo(whole);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "state"})
    void aFlippedCutOrMissingTableOfANewerRocksDbIsDamage(String name) throws Exception {
        markAsWrittenByNewerRocksDb(database(name));
        Path table = files(database(name), ".*\\.sst").getLast();

        Directories.flip(table, 0.01);
        assertDamaged();
        Files.write(table, new byte[100]);
        assertDamaged();
        Files.delete(table);
        assertDamaged();
    }

    @Test
    void aFlippedWriteAheadLogOfANewerRocksDbIsDamage() throws Exception {
        markAsWrittenByNewerRocksDb(layout.log());
        Directories.flip(Directories.writeAheadLog(path), 1);

        assertDamaged();
    }

    @Test
    void aSnapshotWithTablesOfANewerRocksDbIsTooNew() throws Exception {
        Path checkpoint = checkpoint();
        Manifest manifest = CheckpointVerifier.read(checkpoint);
        raiseTableVersions(checkpoint);
        markAsWrittenByNewerRocksDb(checkpoint);
        Disk.deleteTree(layout.state()); // as on a node that has received the snapshot, and could not install it
        StateDirectory.open(layout.state(), Directories.STORES).close();
        assertDamaged();

        Files.delete(checkpoint.resolve(Manifest.FILE_NAME));
        CheckpointWriter.seal(checkpoint, manifest.index(), manifest.term(), manifest.digest());
        assertTooNew(checkpoint, "RocksDB " + NEWER_ROCKSDB);
    }

    @Test
    void aSnapshotOfAnotherFormatIsTooNewOnlyIfItsChecksumMatches() throws Exception {
        Path manifest = checkpoint().resolve(Manifest.FILE_NAME);
        edit(manifest, text -> text.replace("raftns-checkpoint 1", "raftns-checkpoint 3"));
        assertDamaged();

        edit(manifest, text -> {
            String lines = text.substring(0, text.lastIndexOf("sha256 "));
            byte[] sum = Digests.sha256().digest(lines.getBytes(StandardCharsets.US_ASCII));
            return lines + "sha256 " + HexFormat.of().formatHex(sum) + "\n";
        });
        assertTooNew(checkpoint(), "format version 3");
    }

    @Test
    void anIdentityOfAnotherFormatIsTooNewOnlyIfItsChecksumMatches() throws Exception {
        edit(layout.identity(), text -> text.replace("format=2", "format=3"));
        assertDamaged();

        ChecksummedFile.write(layout.identity(), "format=3", "something=new");
        assertTooNew(layout.identity(), "format '3'");
    }

    @Test
    void unknownRowsOfAHigherFeatureLevelAreTooNew() throws Exception {
        int level = raiseFeatureLevel();
        try (StateDirectory state = StateDirectory.open(layout.state(), Directories.STORES)) {
            state.current().write(new WriteBatch().put(new byte[] {'~', 'x'}, new byte[0]));
        }

        assertTooNew(database("state"), "feature level " + level);
    }

    @Test
    void aDamagedDirectoryOfAHigherFeatureLevelIsLeftToTheNewerRelease() throws Exception {
        int level = raiseFeatureLevel();
        Disk.deleteTree(layout.log());

        assertTooNew(database("state"), "feature level " + level);
    }

    static Stream<CommandEnvelope.Builder> newerCommands() {
        UnknownFieldSet unknown = UnknownFieldSet.newBuilder()
                .addField(999, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
        CommandWire.CompareState.Builder known = CommandWire.CompareState.newBuilder();
        return Stream.of(
                envelope().setUnknownFields(unknown),
                envelope().setCompareState(known.clone().setUnknownFields(unknown)),
                envelope().setCompareState(known).setFormat(CommandCodec.FORMAT + 1));
    }

    @ParameterizedTest
    @MethodSource("newerCommands")
    void anEntryWithAnUnknownCommandFieldOrFormatIsTooNew(CommandEnvelope.Builder command) throws Exception {
        appendEntry(command.build().toByteArray());
        assertTooNew(layout.log(), "entry " + next().index());

        Disk.deleteTree(layout.state()); // a recovery would drop the entry
        assertTooNew(layout.log(), "entry " + next().index());
    }

    @Test
    void anEntryThatNoReleaseWritesIsNotTooNew() throws Exception {
        appendEntry(new byte[] {-1});
        Disk.deleteTree(layout.state());

        assertDamaged();
    }

    private void assertTooNew(Path file, String cause) throws IOException {
        Map<String, String> before = checksums(path);
        String[] parts = {file.toString(), "is too new", cause, "start the newer release again", "do not recover"};

        assertThatThrownBy(this::startAndRecover)
                .isInstanceOfAny(StoreFault.class, DirectoryRefused.class)
                .hasMessageContainingAll(parts);
        assertThatThrownBy(() -> new OfflineOpener().open(path).close())
                .isInstanceOf(OfflineFailure.class)
                .hasMessageContainingAll(parts)
                .hasMessageNotContainingAny("damaged", "check the disk");

        assertThat(checksums(path)).isEqualTo(before);
        assertThat(layout.setAside()).doesNotExist();
    }

    private void startAndRecover() throws DirectoryRefused {
        try (DataDirectory directory =
                DataDirectory.open(Directories.options(path), Directories.STORES, Directories.CLOCK)) {
            directory.inspect();
            directory.found(Directories.founding(Founding.Source.OWN_DIRECTORY));
        }
    }

    private void assertDamaged() throws DirectoryRefused {
        assertThat(stateOf(path).condition()).isEqualTo(Condition.DAMAGED);
    }

    private Path database(String name) {
        return name.equals("log") ? layout.log() : StateDirectory.currentGeneration(layout.state());
    }

    private Path checkpoint() {
        return StoredSnapshot.newest(layout.snapshots()).orElseThrow().resolve(DurableSnapshots.CHECKPOINT);
    }

    private static LogPosition next() {
        return new LogPosition(whole.lastLog().term(), whole.lastLog().index() + 1);
    }

    private static CommandEnvelope.Builder envelope() {
        return CommandEnvelope.newBuilder().setFormat(CommandCodec.FORMAT);
    }

    private int raiseFeatureLevel() {
        int level = Membership.NEWEST_FEATURE_LEVEL + 1;
        try (StateDirectory state = StateDirectory.open(layout.state(), Directories.STORES)) {
            new FirstState(state.current())
                    .finish(
                            new LogIndex(whole.lastLog().index()),
                            new Term(whole.lastLog().term()),
                            whole.membership().withFeatureLevel(level));
        }
        return level;
    }

    private void appendEntry(byte[] command) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(next().index(), next().term()));
        entry.setData(ByteBuffer.wrap(command));
        entry.setChecksum(entry.checksum());
        LogStorageOptions options = new LogStorageOptions();
        options.setGroupId("group");
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        LogStorage log = new DurableStorages().createLogStorage(layout.log().toString(), new RaftOptions());
        assertThat(log.init(options)).isTrue();
        try {
            assertThat(log.appendEntry(entry)).isTrue();
        } finally {
            log.shutdown();
        }
    }

    private static Stream<String> lastOptions(Path database, String family) throws IOException {
        return Files.readAllLines(files(database, "OPTIONS-.*").getLast()).stream()
                .map(String::strip)
                .dropWhile(line -> !line.equals("[TableOptions/BlockBasedTable \"" + family + "\"]"))
                .takeWhile(line -> !line.isEmpty());
    }

    private static void markAsWrittenByNewerRocksDb(Path database) throws IOException {
        edit(
                files(database, "OPTIONS-.*").getLast(),
                text -> text.replaceFirst("rocksdb_version=.*", "rocksdb_version=" + NEWER_ROCKSDB)
                        .replace("[DBOptions]", "[DBOptions]\n  an_option_of_the_future=true"));
    }

    /** A table ends with its format version in four bytes, and a magic number in eight. */
    private static void raiseTableVersions(Path database) throws IOException {
        for (Path table : files(database, ".*\\.sst")) {
            byte[] bytes = Files.readAllBytes(table);
            bytes[bytes.length - 12] = 99;
            Files.write(table, bytes);
        }
    }

    /** Appends a whole record with a valid checksum, in the format of RocksDB's MANIFEST and write-ahead log. */
    private static void appendRecord(Path file, byte[] content) throws IOException {
        byte wholeRecord = 1;
        CRC32C crc = new CRC32C();
        crc.update(wholeRecord);
        crc.update(content);
        ByteBuffer record = ByteBuffer.allocate(7 + content.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8)
                .putShort((short) content.length)
                .put(wholeRecord)
                .put(content);
        Files.write(file, record.array(), StandardOpenOption.APPEND);
    }

    private static List<Path> files(Path directory, String pattern) {
        return Disk.list(directory).stream()
                .filter(file -> file.getFileName().toString().matches(pattern))
                .toList();
    }

    private static void edit(Path file, UnaryOperator<String> change) throws IOException {
        Files.writeString(file, change.apply(Files.readString(file)));
    }
}
