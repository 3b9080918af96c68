package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks brokers that register with a single node while that node fails. */
@Timeout(300)
class NativeBrokerIT {
    /** Its beats come three times as often. */
    private static final Duration SILENCE = Duration.ofSeconds(12);

    /** More than its lease has time for. */
    private static final int BEATS_OF_A_LEASE = 4;

    @TempDir
    Path directory;

    /**
     * One broker listens at its address, as brokers of RocketMQ do; where the other says it listens nobody does, so only
     * its beats and its channel can speak for it.
     */
    @Test
    @Tag(Group.SLOW)
    void aNativeBrokerStaysRegisteredWhileItsNodeFails() throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of());
                ListeningBroker port = new ListeningBroker();
                NativeBroker listening = new NativeBroker(cluster, "listening", port.address(), SILENCE);
                NativeBroker hidden = new NativeBroker(cluster, "hidden", "127.0.0.1:1", SILENCE)) {
            port.answering(true);
            NativeBroker[] both = {listening, hidden};
            listening.register(1, "Listening");
            hidden.register(1, "Hidden");

            // a follower dies; then a leader
            for (boolean leading : new boolean[] {false, true}) {
                int dying = leading ? cluster.leader() : cluster.followers().get(0);
                beatThrough(dying, both);
                cluster.kill(dying);
                awaitAway(dying, both);
                cluster.start(dying);
                cluster.stabilise();
            }
            // cut off from the other nodes, but not from the brokers
            int lonely = cluster.followers().get(0);
            beatThrough(lonely, both);
            cluster.isolate(lonely);
            awaitAway(lonely, both);
            cluster.heal();
            cluster.stabilise();
            // restarted by its operator
            int restarted = cluster.leader();
            beatThrough(restarted, both);
            cluster.stop(restarted);
            awaitAway(restarted, both);
            cluster.start(restarted);
            cluster.stabilise();
            // the brokers change nodes of their own accord, and have no connection to any until their next beat
            for (NativeBroker broker : both) {
                broker.moveTo(broker.node() % 3 + 1);
            }
            awaitBeats(BEATS_OF_A_LEASE, both);

            assertThat(rows(cluster))
                    .extracting(BrokerRow::getName, row -> Long.toString(row.getEpoch()), BrokerRow::getFenced)
                    .containsExactlyInAnyOrder(
                            tuple("listening", listening.epoch(), false), tuple("hidden", hidden.epoch(), false));
            cluster.route("Listening");
            cluster.route("Hidden");
            cluster.healAndVerify();
        }
    }

    @Test
    void aNativeBrokerMayWriteThroughAnyNodeAndExpiresWhenSilent() {
        try (Cluster cluster = Cluster.start(directory, Map.of());
                NativeBroker broker = new NativeBroker(cluster, "short", "127.0.0.1:1", SILENCE)) {
            broker.register(1, "First");
            assertThat(broker.update(2, 2, "Second").extFields()).containsEntry(ExtensionFields.EPOCH, broker.epoch());
            cluster.stabilise();
            cluster.route("First");
            cluster.route("Second");

            assertThat(broker.unregister(3).code()).isZero();
            assertThat(broker.update(1, 3, "Third").code()).isEqualTo(ResponseCode.UNKNOWN_EPOCH);
            Cluster.await(Cluster.WAIT_LIMIT).until(broker::isGone);

            try (NativeBroker dying = new NativeBroker(cluster, "dying", "127.0.0.1:1", Duration.ofSeconds(3))) {
                dying.register(2, "Last");
            }
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> rows(cluster).isEmpty());
            cluster.healAndVerify();
        }
    }

    private static void beatThrough(int node, NativeBroker... brokers) {
        for (NativeBroker broker : brokers) {
            broker.moveTo(node);
        }
        awaitBeats(1, brokers);
        assertThat(brokers).extracting(NativeBroker::node).containsOnly(node);
    }

    private static void awaitAway(int node, NativeBroker... brokers) {
        Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> Arrays.stream(brokers).noneMatch(broker -> broker.node() == node));
        awaitBeats(1, brokers);
    }

    private static void awaitBeats(int more, NativeBroker... brokers) {
        for (NativeBroker broker : brokers) {
            int before = broker.beats();
            Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
                assertThat(broker.isGone()).as("removed").isFalse();
                assertThat(broker.beats())
                        .as("beats; the last trouble was " + broker.trouble())
                        .isGreaterThanOrEqualTo(before + more);
            });
        }
    }

    private static List<BrokerRow> rows(Cluster cluster) {
        return cluster.ask(cluster.leader(), NodeConnection::brokers).getBrokersList();
    }
}
