package io.github.raftns.namesrv.replication.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.FailingStores;
import io.github.raftns.namesrv.replication.RecordingListener;
import io.github.raftns.namesrv.replication.SampleCommands;
import io.github.raftns.namesrv.replication.config.PeerAddresses;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.store.StoreSnapshot;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of committed entries, with a real store and JRaft played by the test. */
class ApplyLoopTest {
    private static final long TERM = 2;

    @TempDir
    Path directory;

    private final FailingStores stores = new FailingStores(RocksStore.opener(RocksSettings.defaults()));
    private final RecordingListener listener = new RecordingListener();
    private final FaultReporter faults = new FaultReporter();
    private final DigestHistory digests = new DigestHistory();
    private final List<Runnable> completions = new ArrayList<>();
    private final ManualTime timers = new ManualTime();
    private ReplicatedState state;
    private ApplyLoop loop;

    @BeforeEach
    void open() {
        state = ReplicatedState.open(directory.resolve("state"), stores);
        loop = newLoop(new ReplicationLimits(1 << 20, 2 << 20, 8, 1 << 20, 8, 8, 4, 1 << 20, 1 << 20, 1_024, 1_000));
    }

    private ApplyLoop newLoop(ReplicationLimits limits) {
        HistoryCheck history = new HistoryCheck(state.applied());
        Member self = new Member(new NodeId("a"), new HostPort("a", 1), new HostPort("a", 2));
        return new ApplyLoop(
                state,
                history,
                new Snapshots(state, history, Runnable::run, System::nanoTime),
                new ApplyPublisher(
                        listener,
                        digests,
                        new AppliedIndexes(completions::add, timers, 10),
                        () -> {},
                        completions::add),
                new LeadershipEvents(new LeadershipWatch(), new PeerAddresses(), self),
                faults,
                limits,
                Membership.NEWEST_FEATURE_LEVEL,
                new WatchedSection());
    }

    @AfterEach
    void close() {
        listener.closeMarks();
        state.close();
    }

    private void complete() {
        completions.forEach(Runnable::run);
        completions.clear();
    }

    private Proposal proposal() {
        return new Proposal(completions::add, () -> {}, () -> "");
    }

    @Test
    void entriesAreWrittenInBatchesAndOutcomesLeaveAfterwards() {
        Entries entries = new Entries(5);
        List<Proposal> proposals = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            proposals.add(proposal());
            entries.add(SampleCommands.register("b" + i), proposals.get(i));
        }
        loop.onApply(entries);

        assertThat(state.applied().index()).isEqualTo(new LogIndex(14));
        assertThat(entries.committed())
                .as("told at the end of each batch of four")
                .containsExactly(8L, 12L);
        assertThat(listener.brokers()).hasSize(10);
        assertThat(digests.at(new LogIndex(9))).isPresent();
        assertThat(digests.at(new LogIndex(14))).contains(state.applied().digest());
        assertThat(proposals).noneMatch(one -> one.outcome().isDone());
        complete();
        for (int i = 0; i < 10; i++) {
            assertThat(proposals.get(i).outcome()).isCompletedWithValue(new Outcome.Applied(new LogIndex(5 + i), 0));
        }
    }

    @Test
    void smallEntriesThatRewriteLargeChunksEndTheirBatchEarly() {
        Entries entries = new Entries(1);
        SampleCommands.largeTableThenSmallDeletions().forEach(command -> entries.add(command, null));
        newLoop(ReplicationLimits.DEFAULT).onApply(entries);

        assertThat(state.applied().index()).isEqualTo(new LogIndex(501));
        assertThat(entries.committed())
                .as("told after the registration, and once among the deletions")
                .hasSize(2)
                .startsWith(1L);
    }

    @Test
    void aMarkEndsItsBatchSoThatTheHandleIsTheStateAtTheMark() {
        Entries entries = new Entries(1);
        entries.add(SampleCommands.register("before"), null);
        entries.add(new CompareState(), null);
        entries.add(SampleCommands.register("after"), null);
        loop.onApply(entries);

        try (StoreSnapshot mark = listener.marks().remove()) {
            assertThat(StateRows.appliedPoint(mark).index()).isEqualTo(new LogIndex(2));
            assertThat(StateRows.recount(mark).toString())
                    .isEqualTo(digests.at(new LogIndex(2)).orElseThrow().toString());
        }
        assertThat(state.applied().index()).isEqualTo(new LogIndex(3));
    }

    @Test
    void anEntryThatDoesNotDecodeHaltsTheNodeAndNothingOfItsBatchCounts() {
        Entries entries = new Entries(1);
        Proposal first = proposal();
        entries.add(SampleCommands.register("one"), null);
        entries.add(SampleCommands.register("two"), null);
        entries.add(SampleCommands.register("three"), null);
        entries.add(SampleCommands.register("four"), null); // a batch of four ends here
        entries.add(SampleCommands.register("five"), first);
        entries.addBytes(new byte[] {1, 2, 3});
        entries.add(SampleCommands.register("seven"), null);
        loop.onApply(entries);
        complete();

        assertThat(faults.first()).isPresent();
        assertThat(state.applied().index()).isEqualTo(new LogIndex(4));
        assertThat(listener.brokers()).containsExactlyInAnyOrder("one", "two", "three", "four");
        assertThat(first.outcome().getNow(null)).isInstanceOf(Outcome.Unknown.class);
        assertThat(entries.rolledBackTo()).as("where JRaft would go on").isEqualTo(5);
    }

    @Test
    void aFailedWriteTakesTheWholeBatchBackWhetherMoreEntriesFollowOrNot() {
        for (int more = 0; more < 2; more++) {
            Entries entries = new Entries(1);
            for (int i = 0; i < 4 + more; i++) {
                entries.add(SampleCommands.register("b" + i), null);
            }
            stores.fail(true);
            loop.onApply(entries);
            assertThat(entries.rolledBackTo()).isEqualTo(1);
            assertThat(state.applied().index()).isEqualTo(LogIndex.NONE);
            assertThat(listener.brokers()).isEmpty();
            stores.fail(false);
        }
        assertThat(faults.first().orElseThrow().reason()).contains("from 1 on").contains("no space left");
    }

    @Test
    void appliedEntriesAreSkippedAfterARestart() {
        Entries entries = new Entries(1);
        entries.add(SampleCommands.register("one"), null);
        entries.add(SampleCommands.register("two"), null);
        loop.onApply(entries);
        AppliedPoint applied = state.applied();

        state.close();
        open();
        Entries again = new Entries(1);
        Proposal repeated = proposal();
        again.add(SampleCommands.register("one"), repeated);
        again.add(SampleCommands.register("two"), null);
        loop.onApply(again);
        assertThat(state.applied()).isEqualTo(applied);
        again = new Entries(3);
        again.add(SampleCommands.register("three"), null);
        loop.onApply(again);
        complete();

        assertThat(faults.first()).isEmpty();
        assertThat(state.applied().index()).isEqualTo(new LogIndex(3));
        assertThat(repeated.outcome().getNow(null)).isInstanceOf(Outcome.Unknown.class);
        assertThat(timers.pending()).isZero();
        timers.advance(Duration.ofSeconds(1));
    }

    @Test
    void aFeatureLevelThatThisReleaseLacksHaltsTheNodeBeforeItIsApplied() {
        Entries entries = new Entries(1);
        entries.add(
                new ChangeMembership(Membership.NONE.withFeatureLevel(Membership.NEWEST_FEATURE_LEVEL + 1)),
                proposal());
        loop.onApply(entries);

        assertThat(faults.first().orElseThrow().reason()).contains("upgrade this node");
        assertThat(state.applied().index()).isEqualTo(LogIndex.NONE);
    }

    @Test
    void anExceptionOfAListenerIsAFault() {
        StateListener broken = new RecordingListener() {
            @Override
            public void applied(AppliedPoint point, List<RouteChange> changes) {
                throw new IllegalStateException("the view is broken");
            }
        };
        HistoryCheck history = new HistoryCheck(state.applied());
        ApplyLoop failing = new ApplyLoop(
                state,
                history,
                new Snapshots(state, history, Runnable::run, System::nanoTime),
                new ApplyPublisher(
                        broken, digests, new AppliedIndexes(completions::add, timers, 10), () -> {}, completions::add),
                null,
                faults,
                ReplicationLimits.DEFAULT,
                Membership.NEWEST_FEATURE_LEVEL,
                new WatchedSection());
        Entries entries = new Entries(1);
        Proposal proposal = proposal();
        entries.add(SampleCommands.register("b"), proposal);
        failing.onApply(entries);
        complete();

        assertThat(faults.first().orElseThrow().reason()).contains("the view is broken");
        assertThat(proposal.outcome().getNow(null)).isInstanceOf(Outcome.Unknown.class);
    }

    /** JRaft's iterator, with JRaft's arithmetic of taking entries back. */
    private static final class Entries implements Iterator {
        private final Map<Long, ByteBuffer> data = new TreeMap<>();
        private final Map<Long, Closure> closures = new TreeMap<>();
        private final long first;
        private long current;
        private boolean failed;

        private final List<Long> committed = new ArrayList<>();

        Entries(long first) {
            this.first = first;
            this.current = first;
        }

        void add(Command command, Closure done) {
            closures.put(first + data.size(), done);
            addBytes(CommandCodec.encode(command));
        }

        void addBytes(byte[] bytes) {
            // an entry's buffer is a slice of something larger
            ByteBuffer larger = ByteBuffer.allocate(bytes.length + 8);
            larger.position(5).limit(5 + bytes.length);
            larger.duplicate().put(bytes);
            data.put(first + data.size(), larger);
        }

        /** Entries up to which JRaft was told that they are applied, before the end. */
        List<Long> committed() {
            return committed;
        }

        long rolledBackTo() {
            assertThat(failed).isTrue();
            return current;
        }

        @Override
        public boolean hasNext() {
            return !failed && data.containsKey(current);
        }

        @Override
        public ByteBuffer next() {
            ByteBuffer entry = getData();
            if (hasNext()) {
                current++;
            }
            return entry;
        }

        @Override
        public ByteBuffer getData() {
            return data.get(current);
        }

        @Override
        public long getIndex() {
            return current;
        }

        @Override
        public long getTerm() {
            return TERM;
        }

        @Override
        public Closure done() {
            return closures.get(current);
        }

        @Override
        public void setErrorAndRollback(long entries, Status status) {
            current -= data.containsKey(current) ? entries - 1 : entries;
            failed = true;
        }

        @Override
        public boolean commit() {
            committed.add(current);
            return true;
        }

        @Override
        public void commitAndSnapshotSync(Closure done) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setAutoCommitPerLog(boolean status) {
            throw new UnsupportedOperationException();
        }
    }
}
