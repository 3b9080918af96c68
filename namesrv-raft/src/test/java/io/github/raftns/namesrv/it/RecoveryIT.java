package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what nodes serve after a restart, with their log, a snapshot, an empty disk or a damaged row. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecoveryIT {
    private static final Duration MAX_STALENESS = Duration.ofSeconds(4);

    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of("raft.maxStaleness", MAX_STALENESS.toMillis() + "ms"));
    }

    @Test
    void aNodeThatWasDownHasReadTheLogWhenItAnswersFirst() throws Exception {
        int down = cluster.followers().get(0);
        cluster.stop(down);
        registerAt(cluster.leader(), "log-reader", "MissedInLog");

        assertThat(cluster.refuses(down)).isTrue();
        cluster.start(down);
        assertThat(cluster.firstAnswer(down, "MissedInLog").code()).isZero();
        cluster.healAndVerify();
    }

    @Test
    void aNodeBehindTheLogHasLoadedASnapshotWhenItAnswersFirst() throws Exception {
        int down = cluster.followers().get(0);
        cluster.stop(down);
        SortedSet<String> before = cluster.snapshots(down);
        cutTheLogOfTheOthers(down, "MissedInSnapshot");

        cluster.start(down);
        assertThat(cluster.firstAnswer(down, "MissedInSnapshot2").code()).isZero();
        assertThat(cluster.snapshots(down)).isNotEqualTo(before);
        cluster.stabilise();
        cluster.route("MissedInSnapshot1");
        cluster.healAndVerify();
    }

    @Test
    void aNodeThatLostItsDiskIsLikeTheOthersAgain() throws Exception {
        int lost = cluster.followers().get(0);
        cluster.kill(lost);
        cluster.wipe(lost);
        cutTheLogOfTheOthers(lost, "Survived");

        cluster.start(lost);
        assertThat(cluster.firstAnswer(lost, "Survived2").code()).isZero();
        cluster.healAndVerify();
    }

    @Test
    void afterAllWereKilledAtOnceTheFirstAnswerIsTheRoute() throws Exception {
        registerAt(cluster.leader(), "sleeper", "Sleeper");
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
        for (int node : cluster.numbers()) {
            assertThat(cluster.firstAnswer(node, "Sleeper").code()).isZero();
        }
        cluster.healAndVerify();
    }

    @Test
    @Tag(Group.SLOW)
    void withoutALeaderInSightANodeServesWhatItKnowsOnlyIfItsLastContactIsRecentEnough() throws Exception {
        registerAt(cluster.leader(), "alone", "Alone");
        cluster.stabilise();
        int alone = cluster.followers().get(0);
        Path contact = cluster.dataDirectory(alone).resolve("leader-contact");
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> Files.exists(contact));
        cluster.numbers().forEach(cluster::stop);

        long started = cluster.nanoTime();
        cluster.start(alone);
        assertThat(cluster.firstAnswer(alone, "Alone").code()).isZero();
        assertThat(Duration.ofNanos(cluster.nanoTime() - started))
                .as("refused until no leader was in sight for long enough")
                .isGreaterThanOrEqualTo(MAX_STALENESS);
        assertThat(cluster.knows(alone, "Alone")).isTrue();
        assertThatThrownBy(
                        () -> cluster.lookup(alone, "Stranger", HeaderForm.JSON).join())
                .cause()
                .isInstanceOfSatisfying(
                        RpcException.class, closed -> assertThat(closed.kind()).isEqualTo(RpcException.Kind.CLOSED));
        cluster.stop(alone);

        cluster.configure(alone, "raft.serveStaleFor", "0s");
        cluster.start(alone);
        Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> cluster.readiness(alone).why(), why -> why.contains("the last was heard"));
        assertThat(cluster.refuses(alone)).isTrue();

        cluster.others(alone).forEach(cluster::start);
        cluster.healAndVerify();
    }

    @Test
    void anAlteredRowIsFoundAtTheStartAndNeverServed() throws Exception {
        registerAt(cluster.leader(), "exact", "Exact");
        cluster.stabilise();
        EncodedBody route = cluster.route("Exact");
        int altered = cluster.followers().get(0);
        List<DataOnDisk> earlier = cluster.disk(altered).setAside();
        cluster.stop(altered);
        new StateOnDisk(cluster.dataDirectory(altered)).queues("exact", "Exact", 16);

        cluster.start(altered);
        assertThat(cluster.firstAnswer(altered, "Exact").body()).isEqualTo(route);
        assertThat(cluster.disk(altered).setAsideSince(earlier).directory().toString())
                .endsWith("-damaged");
        cluster.healAndVerify();
    }

    private void registerAt(int node, String broker, String topic) throws IOException {
        IncomingResponse answer = cluster.broker(broker).withTopics(topic).register(node);
        assertThat(answer.code()).as(String.valueOf(answer.remark())).isZero();
    }

    /** The second snapshot lets the log before the first one go. */
    private void cutTheLogOfTheOthers(int down, String topic) throws Exception {
        for (int round = 1; round <= 2; round++) {
            registerAt(cluster.leader(), "writer-" + topic + round, topic + round);
            for (int node : cluster.others(down)) {
                cluster.snapshot(node);
            }
        }
    }
}
