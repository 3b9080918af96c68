package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.namesrv.wire.RowWire;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.store.WriteBatch;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks how a node's process exits on a signal, and that it heals instead of exiting when its state is wrong. */
@Tag(Group.FAULTS)
@Timeout(300)
final class NodeExitE2E {
    private static final int NODES = 3;
    private static final int SIGTERM_EXIT = 128 + 15;
    private static final byte[] APPLIED_ROW = {'a'};
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    @Test
    void aLeaderThatIsToldToStopHandsOverAndTheOthersServe() throws Exception {
        try (Lab lab = Lab.open("leader-stopped")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(READY_TIMEOUT);
            RaftnsNode stopped = cluster.awaitLeader(LEADER_TIMEOUT);
            assertThat(stopped.process().terminate(STOP_TIMEOUT)).isEqualTo(SIGTERM_EXIT);
            RaftnsNode successor = cluster.awaitLeader(LEADER_TIMEOUT);
            assertThat(successor.id()).isNotEqualTo(stopped.id());
            for (RaftnsNode node : cluster.nodes()) {
                if (node.id() != stopped.id()) {
                    assertThat(node.isReady()).as("node %s", node.id()).isTrue();
                    assertThat(clusterInfoCode(node.address())).isZero();
                }
            }
            stopped.process().restart();
            cluster.awaitReady(READY_TIMEOUT);
        }
    }

    @Test
    void aStateThatContradictsTheLogIsSetAsideAndTheNodeRejoins() throws Exception {
        try (Lab lab = Lab.open("other-history")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(READY_TIMEOUT);
            // an entry that the state holds, so that there is a row to change
            ChildExit verified = Ns.verifyDeep(lab, cluster);
            assertThat(verified.code()).as(verified.output()).isZero();
            RaftnsNode node = cluster.nodes().get(0);
            assertThat(node.meters().appliedIndex()).isPositive();
            assertThat(node.process().terminate(STOP_TIMEOUT)).isEqualTo(SIGTERM_EXIT);
            changeTermOfTheState(node.dataDirectory().resolve("state"));

            node.process().restart();

            Lifecycle.awaitVoters(cluster);
            assertThat(Lifecycle.setAside(node)).hasSize(1);
            Lifecycle.verifyDeep(lab, cluster);
        }
    }

    private static int clusterInfoCode(HostPort address) throws IOException {
        return RawClient.clusterInfo(address, ASK_TIMEOUT).code();
    }

    private static void changeTermOfTheState(Path directory) throws InvalidProtocolBufferException {
        try (StateDirectory state = StateDirectory.open(directory, RocksStore.opener(RocksSettings.defaults()))) {
            byte[] found = Optional.ofNullable(state.current().get(APPLIED_ROW))
                    .orElseThrow(() -> new AssertionError(
                            "no row '" + new String(APPLIED_ROW, StandardCharsets.US_ASCII) + "' in " + directory));
            RowWire.AppliedRow row = RowWire.AppliedRow.parseFrom(found);
            byte[] changed = row.toBuilder().setTerm(row.getTerm() + 7).build().toByteArray();
            state.current().write(new WriteBatch().put(APPLIED_ROW, changed));
        }
    }
}
