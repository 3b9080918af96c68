package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.ResponseCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a native write is applied once, however often it is sent and whichever nodes fail. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SessionIT {
    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of());
    }

    @Test
    void aWriteRepeatedThroughEveryNodeIsOneAndItsSessionEndsForAll() throws IOException {
        SessionWriter writer = SessionWriter.open(cluster, cluster.followers().get(0));
        SessionWriter other = SessionWriter.open(cluster, cluster.leader());
        IncomingResponse first = writer.put(cluster.followers().get(1), 1, "everywhere", "first");
        assertThat(first.code()).isZero();
        assertThat(other.put(cluster.leader(), 1, "everywhere", "second").code())
                .isZero();

        for (int node : cluster.numbers()) {
            assertRepeated(writer, node, first, "everywhere", "first");
        }
        assertThat(writer.close(cluster.followers().get(0)).code()).isZero();
        cluster.stabilise(); // a node that has not come to the end of the session yet still tells the result
        for (int node : cluster.numbers()) {
            assertThat(writer.put(node, 1, "everywhere", "first").code()).isEqualTo(ResponseCode.SESSION_EXPIRED);
        }

        cluster.stabilise();
        assertShown("everywhere", "second");
        cluster.healAndVerify();
    }

    /**
     * Each write goes to two nodes at once, and to others until one knows what became of it. Then the next one follows,
     * and what is still on its way of the former must not undo it.
     */
    @Test
    void duplicatesInARaceAreAppliedOnceWhileTheLeaderIsKilled() throws Exception {
        int old = cluster.leader();
        SessionWriter writer = SessionWriter.open(cluster, old);
        AtomicBoolean enough = new AtomicBoolean();
        AtomicLong written = new AtomicLong();
        Future<List<Future<Optional<IncomingResponse>>>> writing = cluster.later(() -> {
            List<Future<Optional<IncomingResponse>>> duplicates = new ArrayList<>();
            for (long sequence = 1; !enough.get(); sequence++) {
                duplicates.add(writeTwice(writer, sequence));
                written.set(sequence);
            }
            return duplicates;
        });
        awaitMore(written);

        Future<?> killing = cluster.later(() -> {
            cluster.kill(old);
            return null;
        });
        cluster.leaderOtherThan(old);
        awaitMore(written);
        enough.set(true);
        killing.get();
        for (Future<Optional<IncomingResponse>> duplicate : writing.get()) {
            duplicate
                    .get()
                    .ifPresent(answer ->
                            assertThat(answer.code()).isIn(ResponseCode.SUCCESS, ResponseCode.SESSION_EXPIRED));
        }

        cluster.start(old);
        cluster.stabilise();
        assertShown("raced", "v" + written.get());
        cluster.healAndVerify();
    }

    /** @return what the other one of the two hears, if it ever does */
    private Future<Optional<IncomingResponse>> writeTwice(SessionWriter writer, long sequence) {
        String value = "v" + sequence;
        int besides = 1 + (int) ((sequence + 1) % 3);
        Future<Optional<IncomingResponse>> duplicate =
                cluster.later(() -> writer.decided(besides, sequence, "raced", value));
        AtomicInteger next = new AtomicInteger((int) (sequence % 3));
        IncomingResponse answer = Cluster.await(Cluster.WAIT_LIMIT)
                .until(
                        () -> writer.decided(1 + next.getAndIncrement() % 3, sequence, "raced", value),
                        Optional::isPresent)
                .orElseThrow();
        assertThat(answer.code()).as("write %d: %s", sequence, answer.remark()).isZero();
        int answered = 1 + (next.get() - 1) % 3;
        try {
            assertThat(SessionWriter.read(cluster, answered, "raced")).isEqualTo(value);
        } catch (IOException killedMeanwhile) {
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.refuses(answered));
        }
        return duplicate;
    }

    private static void awaitMore(AtomicLong written) {
        long before = written.get();
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> written.get() > before + 20);
    }

    @Test
    void resultsOutliveTheLogASnapshotAndTheEndOfAllNodes() throws Exception {
        SessionWriter writer = SessionWriter.open(cluster, cluster.leader());
        int down = cluster.followers().get(0);
        cluster.stop(down);
        SortedSet<String> before = cluster.snapshots(down);
        IncomingResponse first = writer.put(cluster.leader(), 1, "kept", "first");
        assertThat(first.code()).isZero();
        for (int round = 1; round <= 2; round++) {
            SessionWriter other = SessionWriter.open(cluster, cluster.leader());
            assertThat(other.put(cluster.leader(), 1, "kept", "second").code()).isZero();
            cluster.others(down).forEach(cluster::snapshot);
        }

        cluster.start(down);
        cluster.awaitServing(down);
        assertThat(cluster.snapshots(down)).as("snapshots").isNotEqualTo(before);
        assertRepeated(writer, down, first, "kept", "first");

        List<Future<?>> killings = new ArrayList<>();
        for (int node : cluster.numbers()) {
            killings.add(cluster.later(() -> {
                cluster.kill(node);
                return null;
            }));
        }
        for (Future<?> killing : killings) {
            killing.get();
        }
        cluster.numbers().forEach(cluster::start);
        cluster.stabilise();
        for (int node : cluster.numbers()) {
            assertRepeated(writer, node, first, "kept", "first");
        }
        assertShown("kept", "second");
        cluster.healAndVerify();
    }

    /** The first result, from a state that a reader may go on from. */
    private static void assertRepeated(SessionWriter writer, int node, IncomingResponse first, String key, String value)
            throws IOException {
        IncomingResponse repeated = writer.put(node, 1, key, value);
        assertThat(repeated.code())
                .as("answer of node %d: %s", node, repeated.remark())
                .isZero();
        assertThat(index(repeated)).isGreaterThanOrEqualTo(index(first));
    }

    private static long index(IncomingResponse answer) {
        return Long.parseLong(answer.extFields().get(ExtensionFields.INDEX));
    }

    private void assertShown(String key, String value) throws IOException {
        for (int node : cluster.numbers()) {
            assertThat(SessionWriter.read(cluster, node, key))
                    .as("on node %d", node)
                    .isEqualTo(value);
        }
    }
}
