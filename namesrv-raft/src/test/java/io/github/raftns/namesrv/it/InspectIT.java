package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.it.CommandLine.Result;
import io.github.raftns.namesrv.replication.backup.BackupFile;
import io.github.raftns.namesrv.testing.ZippedDirectory;
import io.github.raftns.rpc.model.Digests;
import io.github.raftns.store.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code ns inspect} on the directories that each release wrote. Their READMEs list the content. */
@Timeout(180)
class InspectIT {
    @TempDir
    Path directory;

    private Path data;
    private Path backup;

    @BeforeEach
    void namePaths() {
        data = directory.resolve("set-aside/20260102T030405Z-damaged");
        backup = directory.resolve("saved.backup");
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-1", "release-0.2.0", "release-0.3.0", "release-0.4.0", "release-0.5.0"})
    void theDirectoryOfEveryReleaseIsReadAndNotChanged(String release) throws Exception {
        unpack(release);
        Map<Path, Object> before = sizesAndTimes();

        assertThat(inspect(0))
                .containsPattern("condition +intact")
                .containsPattern("node +1\n")
                .contains("kv=27");
        assertThat(inspect(0, "--log"))
                .contains("putKv namespace=golden key=tail-4 value=value-4", "TopicC={readQueues=4 writeQueues=4");
        assertThat(inspect(0, "--rows"))
                .contains("kv/golden/changed value=after\n", "/TopicC readQueues=4 writeQueues=4 permission=6");
        assertThat(inspect(0, "--backup", backup.toString())).contains("no readable log entry follows");

        assertThat(BackupFile.verify(backup).featureLevel()).isPositive();
        assertThat(sizesAndTimes()).isEqualTo(before);
        data = backup;
        assertThat(inspect(0)).containsPattern("condition +intact").contains("kv=27");
    }

    @ParameterizedTest
    @CsvSource({"0.2.0, 1", "0.3.0, 2", "0.4.0, 3", "0.5.0, 4", "0.6.0, 5", "0.7.0, 5"})
    void theBackupOfEveryReleaseIsChecked(String release, int featureLevel) throws IOException {
        data = Files.write(backup, recordedBackup(release));

        assertThat(inspect(0))
                .containsPattern("condition +intact")
                .containsPattern("feature level +" + featureLevel)
                .contains(" kv=", " topics=");
        assertThat(inspect(0, "--json")).contains("\"condition\":\"intact\"", "\"timeMillis\":1");
        assertThat(inspect(0, "--rows", "--prefix", "kv/golden/ch")).isEqualTo("kv/golden/changed value=after\n");
    }

    @Test
    void aFileThatCannotBeRestoredGetsOneLineWithTheCause() throws IOException {
        byte[] whole = recordedBackup("0.7.0");
        data = Files.write(backup, Arrays.copyOf(whole, 200));
        assertThat(inspect(1)).contains("it ends after 200 bytes").hasLineCount(1);
        assertThat(inspect(1, "--rows")).contains("is cut off").hasLineCount(1);
        assertThat(inspect(2, "--log")).contains("--log needs a data directory").hasLineCount(1);

        Files.writeString(backup, "raft.nodeId=1");
        assertThat(inspect(1)).contains("is not a raftns backup").hasLineCount(1);

        ByteBuffer newer = ByteBuffer.wrap(whole).putInt(12, 99);
        Files.write(
                backup,
                newer.put(whole.length - 32, Digests.sha256().digest(Arrays.copyOf(whole, whole.length - 32)))
                        .array());
        assertThat(inspect(1)).contains("is whole, but has feature level 99").hasLineCount(1);
    }

    private static byte[] recordedBackup(String release) throws IOException {
        try (InputStream recorded = InspectIT.class.getResourceAsStream("/release-" + release + "/cluster.backup")) {
            return recorded.readAllBytes();
        }
    }

    @Test
    void aFormerOuterAddressIsInTheSnapshotAndItsMoveInTheLog() throws IOException {
        unpack("release-0.6.0");

        assertThat(inspect(0)).containsPattern("condition +intact");
        assertThat(inspect(0, "--rows", "--store", "snapshot")).contains("/broker-g@127.9.0.9:9896 value=");
        assertThat(inspect(0, "--log", "--last", "1")).contains("replaceKv");
        assertThat(inspect(0, "--rows", "--store", "snapshot", "--apply-log"))
                .contains("/broker-g@127.9.0.8:9896 value=")
                .doesNotContain("/broker-g@127.9.0.9:9896 value=");
    }

    @Test
    void aTombstoneIsInTheSnapshotAndItsPurgeInTheLog() throws IOException {
        unpack("release-0.4.0");

        assertThat(inspect(0, "--rows", "--store", "snapshot")).contains("tombstone/departed/Deleted");
        assertThat(inspect(0, "--log", "--last", "1")).contains("purgeRows broker=departed failoverGroup=false");
        assertThat(inspect(0, "--rows", "--store", "snapshot", "--apply-log")).doesNotContain("tombstone/");
    }

    @Test
    void rangesAndPrefixesSelectLines() throws IOException {
        unpack("format-1");

        assertThat(inspect(0, "--log", "--from", "31", "--to", "32").lines())
                .containsExactly(
                        "31 term=1 putKv namespace=golden key=tail-0 value=value-0",
                        "32 term=1 putKv namespace=golden key=tail-1 value=value-1");
        assertThat(inspect(0, "--log", "--to", "37", "--last", "1", "--json")).isEqualTo("""
                {"index":37,"term":1,"type":"deleteKv","fields":{"namespace":"golden","key":"deleted"}}
                """);
        assertThat(inspect(0, "--log", "--from", "39")).isEqualTo("ns: the log has entries 15 to 38\n");
        assertThat(inspect(0, "--rows", "--prefix", "kv/golden/ch", "--store", "snapshot"))
                .startsWith("kv/golden/changed value=before\nns: the rows are those of the snapshot at index 30");
    }

    @Test
    void aFolderWithoutStateAndIdentityGivesABackupThatIsRestored() throws IOException {
        unpack("format-1");
        Disk.deleteTree(data.resolve("state"));
        Files.delete(data.resolve("identity.properties"));

        assertThat(inspect(1, "--json"))
                .contains(
                        "\"nodeId\":null", "\"lastLogIndex\":38", "identity.properties is missing", "state is missing");
        assertThat(inspect(0, "--backup", backup.toString()))
                .contains("lack the writes of log entries 31 to 38; --apply-log goes on to entry 38");
        assertThat(inspect(1, "--backup", backup.toString())).contains("exists; name another file");
        assertThat(inspect(0, "--backup", backup.toString(), "--force", "--apply-log"))
                .contains("with log entries 31 to 38 applied, committed or not");

        try (Cluster cluster = Cluster.start(directory, 1, Map.of("raft.restoreFrom", backup.toString()))) {
            RecordedState.assertServed(cluster, 1);
        }
    }

    @Test
    void unreadableStoresAreListedWithAdvice() throws IOException {
        unpack("release-0.3.0");
        Files.writeString(data.resolve("state/generation-1/000022.sst"), "damaged");
        Files.delete(data.resolve("raft/snapshot/snapshot_59/state/000022.sst"));

        assertThat(inspect(1))
                .containsPattern("\nstate .* cannot be read +no .* state\n")
                .containsPattern("\nsnapshot .* cannot be read +no .* raft/snapshot/snapshot_59\n")
                .contains("a file is damaged or missing (RocksDB says: ", "heals from the leader");
        assertThat(inspect(1, "--json")).contains("\"unreadableStores\":[{\"name\":\"state\",\"path\":\"state\"},");
    }

    @Test
    void aRunningNodeIsRefusedAndAfterItsStopUsersTextIsShownEscaped() {
        try (Cluster cluster = Cluster.start(directory, 1, Map.of())) {
            data = cluster.dataDirectory(1);
            new Operator(cluster).run("kv", "put", "n", "a b", "\"x\n\u001b[2J");
            assertThat(inspect(1)).contains("is in use by a running node").hasLineCount(1);
        }
        String value = "value=\"\\\"x\\u000a\\u001b[2J\"";

        assertThat(inspect(0, "--rows")).contains("\"kv/n/a b\" " + value);
        assertThat(inspect(0, "--log")).contains("key=\"a b\" " + value);
    }

    @Test
    void aWrongPathGetsOneLine() throws IOException {
        Path folder = data;
        assertThat(inspect(1)).contains("does not exist").hasLineCount(1);
        unpack("format-1");
        assertThat(inspect(1, "--backup", data.resolve("b").toString()))
                .contains("must not change")
                .hasLineCount(1);
        for (Path near : List.of(folder.getParent(), folder.resolve("raft/snapshot/snapshot_30"))) {
            data = near;
            assertThat(inspect(1)).endsWith("did you mean '" + folder + "'?\n").hasLineCount(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--log --rows, give only one of",
        "--apply-log, --apply-log needs --rows or --backup",
        "--log --from 5 --to 4, --from 5 is after --to 4",
        "--rows --store log, saved-state or snapshot"
    })
    void wrongUsageGetsOneLine(String options, String message) {
        assertThat(inspect(2, options.split(" ", -1))).contains(message).hasLineCount(1);
    }

    private void unpack(String release) throws IOException {
        ZippedDirectory.unpack(release + "/single-node", data);
    }

    private String inspect(int exitCode, String... options) {
        Result result = CommandLine.nsInThisJvm(Stream.concat(Stream.of("inspect", data.toString()), Stream.of(options))
                .toArray(String[]::new));
        assertThat(result.code()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }

    private Map<Path, Object> sizesAndTimes() throws IOException {
        Map<Path, Object> attributes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                attributes.put(file, Files.readAttributes(file, "unix:size,lastModifiedTime,ctime"));
            }
        }
        return attributes;
    }
}
