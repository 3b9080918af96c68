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
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class NsBackupIT {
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
        byte[] content = state.getBytes(StandardCharsets.UTF_8);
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
