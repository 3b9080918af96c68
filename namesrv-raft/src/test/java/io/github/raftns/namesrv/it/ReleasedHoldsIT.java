package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which of the holds that former releases stored end without an operator. Their READMEs list the groups. */
@Timeout(180)
class ReleasedHoldsIT {
    @TempDir
    Path directory;

    private Cluster cluster;
    private StockConnection controller;

    private void startOnTheDataOf(String release) throws IOException {
        cluster = Cluster.prepare(directory, 1, Map.of());
        cluster.files().unset(1, "raft.clusterId");
        cluster.disk(1).unpack("release-" + release + "/single-node");
        int port = RecordedGroups.enableFailover(cluster, 1);
        cluster.start(1);
        cluster.awaitReady(1);
        controller = new StockConnection(new HostPort("127.0.0.1", port));
    }

    @AfterEach
    void close() {
        cluster.close();
        controller.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"})
    void aNeedlessHoldBlocksNothingAndEndsWithAHeartbeatOfTheElectedMaster(String release) throws IOException {
        startOnTheDataOf(release);
        assertThat(group("needless").getHeld()).isFalse();
        assertThat(ask(ControllerCode.GET_REPLICA_INFO, Map.of("brokerName", "needless"))
                        .code())
                .isZero();
        assertThat(route("needless")).contains("\"0\":\"127.9.0.31:9896\"");

        Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
            heartbeat("needless", 2, "127.9.0.32:9896", 2);
            assertThat(route("needless")).contains("\"0\":\"127.9.0.32:9896\"");
        });

        assertThat(group("needless").getMasterEpoch()).isEqualTo(2);
        assertThat(group("needless").getReason()).isEqualTo("it sends heartbeats again");
        assertThat(group("imported").getHeld()).isTrue();
        assertThat(group("foreign").getHeld()).isTrue();
    }

    @Test
    void aHoldForAForeignEpochEndsOnceNoReplicasLogHasAHigherEpochThanTheGroup() throws IOException {
        startOnTheDataOf("0.3.0");
        Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
            heartbeat("foreign", 1, "127.9.0.41:9896", 1);
            heartbeat("foreign", 2, "127.9.0.42:9896", 1);
            assertThat(group("foreign").getHeld()).isFalse();
        });

        assertThat(group("foreign").getMasterId()).isOne();
    }

    private FailoverStatus group(String name) {
        return RecordedGroups.group(cluster, 1, name);
    }

    private String route(String topic) {
        return StandardCharsets.UTF_8
                .decode(cluster.lookup(1, topic, HeaderForm.JSON).join().body().buffer())
                .toString();
    }

    private void heartbeat(String name, long id, String address, int epoch) throws IOException {
        ask(
                RequestCode.HEARTBEAT,
                Map.of(
                        "clusterName",
                        "C1",
                        "brokerName",
                        name,
                        "brokerId",
                        Long.toString(id),
                        "brokerAddr",
                        address,
                        "epoch",
                        Integer.toString(epoch),
                        "heartbeatTimeoutMills",
                        "600000"));
    }

    private IncomingResponse ask(int code, Map<String, String> fields) throws IOException {
        return controller.ask(code, Release.V5_3.version(), new TreeMap<>(fields), new byte[0]);
    }
}
