package io.github.raftns.namesrv.replication.disk;

import static io.github.raftns.namesrv.replication.disk.Directories.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.DiskState.Condition;
import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes to a log as a follower would, and inspects what a killed process would leave. */
class DurableLogTest {
    @TempDir
    Path path;

    private Layout layout;
    private LogStorage log;

    @BeforeEach
    void join() throws Exception {
        layout = new Layout(path.resolve("node"));
        Directories.join(layout.root());
        DurableVote.write(layout.meta(), 5, PeerId.emptyPeer());
        log = new DurableStorages().createLogStorage(layout.log().toString(), new RaftOptions());
        var options = new com.alipay.sofa.jraft.option.LogStorageOptions();
        options.setGroupId("group");
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        assertThat(log.init(options)).isTrue();
    }

    @AfterEach
    void close() {
        log.shutdown();
    }

    @Test
    void theTextLogOfRocksDbIsLimitedAndGetsNoStatistics() throws Exception {
        try (Stream<Path> files = Files.list(layout.log())) {
            Path options = files.filter(file -> file.getFileName().toString().startsWith("OPTIONS-"))
                    .findFirst()
                    .orElseThrow();

            assertThat(Files.readAllLines(options))
                    .map(String::strip)
                    .contains("max_log_file_size=2097152", "keep_log_file_num=3", "stats_dump_period_sec=0");
        }
    }

    @Test
    void entriesThatALeaderReplacesAreNotMissed() throws Exception {
        append(2, 1, 5);
        assertThat(log.truncateSuffix(2)).isTrue();
        assertIntactAt(2, 2);
        append(3, 3, 3);
        assertIntactAt(3, 3);
    }

    @Test
    void aLogThatFellBackToReplacedEntriesIsDamagedAlthoughItIsLongEnough() throws Exception {
        append(2, 1, 5);
        Path writeAheadLog = Directories.writeAheadLog(layout.root());
        byte[] earlier = Files.readAllBytes(writeAheadLog);
        log.truncateSuffix(2);
        append(3, 3, 3);
        log.shutdown();
        Files.write(writeAheadLog, earlier);

        assertThat(stateOf(layout.root()).damage()).contains("has lost entries: it had synced entry 3");
    }

    @Test
    void aSnapshotThatConflictsWithTheLogEndsItBeforeAndAfterTheReset() throws Exception {
        append(2, 1, 5);
        installSnapshot(4, 3);
        assertIntactAt(4, 3);

        assertThat(log.truncateSuffix(3)).isTrue();
        assertIntactAt(4, 3);

        assertThat(log.reset(4)).isTrue();
        assertThat(log.getFirstLogIndex()).isEqualTo(4);
        assertThat(log.getEntry(4)).isNull();
        append(4, 4, 4);
        log.shutdown();
        assertIntactAt(4, 4);
    }

    @Test
    void aSnapshotBeyondTheLogEndsItAndBringsItsMembership() throws Exception {
        append(2, 1, 2);
        installSnapshot(4, 9);
        assertThat(assertIntactAt(4, 9).membership().members()).hasSize(1);

        assertThat(log.truncatePrefix(10)).isTrue();
        log.shutdown();
        assertIntactAt(4, 9);
    }

    /** Publishes a snapshot as a download does, before the state or the log have heard of it. */
    private void installSnapshot(long term, long index) throws Exception {
        Path founder = path.resolve("founder");
        Directories.found(founder, Founding.Source.NOTHING);
        var writer = new DurableSnapshots(layout.snapshots(), new RaftOptions()).create();
        Files.move(founder.resolve("raft/snapshot/snapshot_1/state"), Path.of(writer.getPath(), "state"));
        writer.saveMeta(SnapshotMeta.newBuilder()
                .setLastIncludedIndex(index)
                .setLastIncludedTerm(term)
                .build());
        writer.close();
    }

    private void append(long term, long first, long last) {
        for (long index = first; index <= last; index++) {
            LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
            entry.setId(new LogId(index, term));
            assertThat(log.appendEntry(entry)).isTrue();
        }
    }

    private DiskState assertIntactAt(long term, long index) throws DirectoryRefused {
        DiskState state = stateOf(layout.root());
        assertThat(state.condition()).as(state.damage()).isEqualTo(Condition.INTACT);
        assertThat(state.lastLog()).isEqualTo(new LogPosition(term, index));
        return state;
    }
}
