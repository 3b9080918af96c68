package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.BackupHandle;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NsBackupIT {
    private static final long CLUSTER = 7;

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @TempDir
    Path directory;

    @Test
    void theBackupIsDownloadedInChunksAndIsTheOnlyFileLeft() throws Exception {
        byte[] backup = backup("state of node 1");
        cluster.node(1).admin = serving(backup, backup.length);

        Ns ns = backUp("--stale", "--json");

        assertThat(ns.code()).isZero();
        assertThat(ns.out()).contains("\"bytes\":" + backup.length, "\"historyId\":\"h1\"");
        assertThat(cluster.node(1).adminRequests.get(0).getBeginBackup().getStale())
                .isTrue();
        assertThat(file()).hasBinaryContent(backup);
        assertThat(directory.toFile().list()).containsExactly("backup");
    }

    @Test
    void aBackupThatIsAlteredCutOffOrTooLongLeavesNoFile() throws Exception {
        byte[] backup = backup("state of node 1");
        cluster.node(1).admin = serving(backup, backup.length + 1);
        assertThat(backUp().err()).hasLineCount(1).contains("it ends after");
        cluster.node(1).admin = serving(backup, backup.length - 1);
        assertThat(backUp().err()).hasLineCount(1).contains("it is longer");
        backup[3]++;
        cluster.node(1).admin = serving(backup, backup.length);

        Ns ns = backUp();

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).hasLineCount(1).contains("checksum does not match");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void anExistingFileIsReplacedOnlyWithForceAndOnlyByAWholeBackup() throws Exception {
        Files.writeString(file(), "old");
        assertThat(backUp().err()).hasLineCount(1).contains("exists", "--force");
        assertThat(cluster.node(1).adminRequests).isEmpty();

        byte[] backup = backup("new");
        cluster.node(1).admin = serving(backup, backup.length + 1);
        assertThat(backUp("--force").code()).isEqualTo(1);
        assertThat(file()).hasContent("old");

        cluster.node(1).admin = serving(backup, backup.length);
        assertThat(backUp("--force").code()).isZero();
        assertThat(file()).hasBinaryContent(backup);
    }

    @Test
    void aDirectoryOrAnUnwritablePlaceIsRefusedBeforeAnyRequest() {
        assertThat(Ns.ask(cluster.all(), "backup", directory.toString(), "--force")
                        .err())
                .hasLineCount(1)
                .contains("is a directory");
        assertThat(Ns.ask(
                                cluster.all(),
                                "backup",
                                directory.resolve("missing/backup").toString())
                        .err())
                .hasLineCount(1)
                .contains("cannot write", "no such file or directory");
        assertThat(cluster.node(1).adminRequests).isEmpty();
    }

    @Test
    void aLostConnectionStartsTheBackupOverOnAnotherNode() throws Exception {
        byte[] first = backup("a long state of node 1 ".repeat(10));
        byte[] second = backup("node 2");
        FakeNode failing = cluster.node(1);
        failing.admin = request -> request.getReadBackup().getOffset() > 100
                ? failing.exit()
                : serving(first, first.length).apply(request);
        cluster.node(2).admin = serving(second, second.length);

        Ns ns = backUp();

        assertThat(ns.code()).isZero();
        assertThat(ns.err()).contains("starting over");
        assertThat(file()).hasBinaryContent(second);
    }

    @Test
    void aNodeThatCannotWriteTheBackupIsPassedOver() throws Exception {
        byte[] backup = backup("node 2");
        cluster.node(1).admin = _ -> refusal("the disk is full");
        cluster.node(2).admin = serving(backup, backup.length);

        assertThat(backUp().err()).hasLineCount(1).contains("the disk is full");
        assertThat(file()).hasBinaryContent(backup);
    }

    @Test
    void onlyAWholeBackupThatIsNotStaleIsRecorded() throws Exception {
        byte[] backup = backup("state");
        cluster.node(1).admin = serving(backup, backup.length + 1);
        assertThat(backUp().code()).isOne();
        cluster.node(1).admin = serving(backup, backup.length);
        assertThat(backUp("--stale").code()).isZero();
        assertThat(cluster.node(1).adminRequests).noneMatch(AdminRequest::hasRecordBackup);

        assertThat(backUp("--force").code()).isZero();
        assertThat(cluster.node(1).adminRequests.getLast().hasRecordBackup()).isTrue();
    }

    @Test
    void aNodeOfTheFormerReleaseGivesItsBackupAndAWarning() throws Exception {
        byte[] backup = ofFormatOne(CLUSTER, 1, 1);
        cluster.node(1).admin = request -> request.hasBeginBackup() || request.hasReadBackup()
                ? serving(backup, backup.length).apply(request)
                : refusal("release 0.7.0 does not know this command");

        Ns ns = keep(1);

        assertThat(ns.code()).isZero();
        assertThat(ns.err()).contains("the backup is written", "release 0.7.0 does not know");
        assertThat(daysKept()).containsExactly(1);
    }

    @Test
    void theLastFewAreKeptForTheirOwnerAloneAndAFailureDeletesNone() throws Exception {
        for (int day = 1; day <= 4; day++) {
            keep(2, CLUSTER, 1, day);
        }
        assertThat(daysKept()).containsExactly(3, 4);
        assertThat(Files.getPosixFilePermissions(series())).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.getPosixFilePermissions(keep(2, CLUSTER, 1, 5)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        byte[] cut = ofFormatOne(CLUSTER, 1, 6);
        cluster.node(1).admin = serving(cut, cut.length + 1);
        assertThat(keep(1).code()).isOne();
        assertThat(series().toFile().list()).hasSize(2);
    }

    @Test
    void whatTheJobDidNotWriteOrCannotVerifyIsNeitherCountedNorDeleted() throws Exception {
        Path first = keep(9, CLUSTER, 1, 1);
        List<Path> others = List.of(
                Files.copy(first, series().resolve("before-upgrade.backup")),
                Files.copy(first, series().resolve("raftns-19700101T000000Z-00000000.backup")),
                Files.createSymbolicLink(series().resolve("raftns-19700101T000000Z-11111111.backup"), first),
                keep(9, CLUSTER + 1, 1, 2),
                Files.write(keep(9, CLUSTER, 1, 4), new byte[200]));
        Path lastGood = keep(9, CLUSTER, 1, 3);

        Path newest = keep(2, CLUSTER, 1, 5);

        try (Stream<Path> files = Files.list(series())) {
            assertThat(files).containsAll(others).contains(lastGood, newest).doesNotContain(first);
        }
    }

    @Test
    void theLastBackupOfAFormerHistoryAndANewerOneOfAnotherJobStay() throws Exception {
        keep(9, CLUSTER, 1, 1);
        keep(9, CLUSTER, 1, 2);
        keep(9, CLUSTER, 2, 3);
        keep(9, CLUSTER, 2, 5);

        keep(1, CLUSTER, 2, 4);

        assertThat(daysKept()).containsExactly(2, 4, 5);
    }

    @Test
    void aJobThatCannotWriteItsFileStillMakesTheClusterExpectBackups() throws Exception {
        cluster.node(1).admin = serving(new byte[0], 0);
        Files.writeString(series(), "a file");

        assertThat(keep(2).err()).hasLineCount(1).contains("is not a directory");
        assertThat(cluster.node(1).adminRequests).singleElement().matches(AdminRequest::hasExpectBackups);
    }

    @Test
    void aClusterThatCannotRecordThatBackupsAreDueStillGivesOne() throws Exception {
        byte[] backup = ofFormatOne(CLUSTER, 1, 1);
        cluster.node(1).admin = request -> request.hasExpectBackups()
                ? AdminReply.newBuilder().setResult(AdminResult.UNAVAILABLE).build()
                : serving(backup, backup.length).apply(request);

        Ns ns = Ns.ask(List.of(cluster.node(1)), "backup", "--keep", "1", "--wait", "1s", series().toString());

        assertThat(ns.code()).as(ns.err()).isZero();
        assertThat(ns.err()).contains("warning: the cluster has not recorded that backups are due");
        assertThat(daysKept()).containsExactly(1);
    }

    @Test
    void theTemporaryFileOfAKilledRunIsDeletedOnceItIsADayOld() throws Exception {
        Files.createDirectory(series());
        Path recent = Files.createFile(series().resolve(".ns-backup-1.tmp"));
        Path old = Files.setLastModifiedTime(
                Files.createFile(series().resolve(".ns-backup-2.tmp")), FileTime.fromMillis(0));
        Path foreign =
                Files.setLastModifiedTime(Files.createFile(series().resolve("notes.tmp")), FileTime.fromMillis(0));

        keep(1, CLUSTER, 1, 1);

        assertThat(old).doesNotExist();
        assertThat(recent).exists();
        assertThat(foreign).exists();
    }

    @ParameterizedTest
    @CsvSource({"--keep 0, at least 1", "--keep 2 --force, leave out --force", "--keep 2 --stale, a stale backup"})
    void wrongUsageOfKeepGetsOneLine(String options, String message) {
        Ns ns = backUp(options.split(" ", -1));

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err()).hasLineCount(1).contains(message);
    }

    private Path series() {
        return directory.resolve("series");
    }

    private Ns keep(int count) {
        return Ns.ask(cluster.all(), "backup", "--keep", Integer.toString(count), series().toString());
    }

    /** Adds a backup from this day of January 1970 to the series, and returns its file. */
    private Path keep(int count, long clusterId, long historyId, int day) throws NoSuchAlgorithmException {
        byte[] backup = ofFormatOne(clusterId, historyId, day);
        cluster.node(1).admin = serving(backup, backup.length);
        Ns ns = keep(count);
        assertThat(ns.code()).as(ns.err()).isZero();
        return Path.of(ns.out().substring("wrote ".length(), ns.out().indexOf(": ")));
    }

    private List<Integer> daysKept() {
        return Stream.of(series().toFile().list())
                .map(name -> Integer.valueOf(name.replaceFirst("raftns-197001(..)T000000Z-.{8}\\.backup", "$1")))
                .sorted()
                .toList();
    }

    private static byte[] ofFormatOne(long clusterId, long historyId, int day) throws NoSuchAlgorithmException {
        return sealed(ByteBuffer.allocate(100)
                .putInt(8, 1)
                .putLong(16, clusterId)
                .putLong(32, historyId)
                .putLong(88, Duration.ofDays(day - 1L).toMillis())
                .array());
    }

    private static AdminReply refusal(String message) {
        return AdminReply.newBuilder()
                .setResult(AdminResult.REFUSED)
                .setMessage(message)
                .build();
    }

    private Path file() {
        return directory.resolve("backup");
    }

    private Ns backUp(String... options) {
        return Ns.ask(
                cluster.all(),
                Stream.concat(Stream.of("backup", file().toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static byte[] backup(String state) throws NoSuchAlgorithmException {
        return sealed(state.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] sealed(byte[] content) throws NoSuchAlgorithmException {
        return ByteBuffer.allocate(content.length + 32)
                .put(content)
                .put(MessageDigest.getInstance("SHA-256").digest(content))
                .array();
    }

    /** Serves the backup in chunks so small that the checksum spans several. */
    private static Function<AdminRequest, AdminReply> serving(byte[] backup, long announcedBytes) {
        return request -> {
            AdminReply.Builder reply = AdminReply.newBuilder().setResult(AdminResult.DONE);
            if (request.hasBeginBackup()) {
                return reply.setBackup(BackupHandle.newBuilder()
                                .setBackupId("b1")
                                .setHistoryId("h1")
                                .setBytes(announcedBytes))
                        .build();
            }
            int offset = (int) request.getReadBackup().getOffset();
            return reply.setChunk(ByteString.copyFrom(backup, offset, Math.min(11, backup.length - offset)))
                    .build();
        };
    }
}
