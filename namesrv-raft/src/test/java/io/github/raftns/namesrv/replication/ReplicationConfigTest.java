package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.github.raftns.namesrv.replication.config.PeerIds;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.peer.PeerNodeOptions;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.rpc.model.HostPort;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a configuration must hold, and what JRaft is told of it. */
class ReplicationConfigTest {
    private static final UUID CLUSTER = UUID.fromString("b8ad9e1f-0000-4000-8000-0123456789ab");

    private static Member member(String id, int port) {
        return new Member(new NodeId(id), new HostPort("ns1", port + 1000), new HostPort("ns1", port));
    }

    private static ReplicationConfig config() {
        return new ReplicationConfig(
                CLUSTER,
                member("a", 1),
                UUID.randomUUID(),
                Set.of(),
                Membership.NEWEST_FEATURE_LEVEL,
                Path.of("data"),
                ReplicationTiming.DEFAULT,
                ReplicationLimits.DEFAULT);
    }

    @Test
    void theDefaultsAreThoseThatWereMeasured() {
        PeerNodeOptions options = NodeOptionsWriter.write(config(), null, null);
        assertThat(options.getElectionTimeoutMs()).isEqualTo(1_000);
        assertThat(options.getRaftOptions().getMaxElectionDelayMs()).isEqualTo(500);
        assertThat(options.getRpcConnectTimeoutMs()).isEqualTo(200);
        assertThat(options.getRpcDefaultTimeout()).isEqualTo(3_000);
        assertThat(options.isDisableCli()).isTrue();
        assertThat(options.isEnableMetrics()).isTrue();
        assertThat(options.getRaftOptions().isSync()).isTrue();
        assertThat(options.getRaftOptions().isSyncMeta()).isTrue();
        assertThat(options.getRaftOptions().isEnableLogEntryChecksum()).isTrue();
        assertThat(options.getRaftOptions().getReadOnlyOptions()).isEqualTo(ReadOnlyOption.ReadOnlySafe);
        assertThat(options.getRaftOptions().getMaxLogsInMemoryBytes()).isEqualTo(256L << 20);
        assertThat(options.getSnapshotIntervalSecs()).isEqualTo(1_200);
        assertThat(options.getInitialConf().isEmpty()).isTrue();
        assertThat(config().group()).isEqualTo("raftns-" + CLUSTER);
    }

    @Test
    void aPeerIdSurvivesJRaftsTextFormWhateverTheNodeIdHolds() {
        Peer peer = new Peer(new NodeId("ns_0.a-b"), UUID.randomUUID());

        assertThat(PeerIds.peerOf(PeerId.parsePeer(PeerIds.of(peer).toString()).getEndpoint()))
                .isEqualTo(peer);
    }
}
