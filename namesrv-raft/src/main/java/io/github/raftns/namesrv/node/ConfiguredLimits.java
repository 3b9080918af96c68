package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.config.LivenessConfig;
import io.github.raftns.namesrv.config.NodeConfig;
import io.github.raftns.namesrv.config.SocketConfig;
import io.github.raftns.namesrv.liveness.LivenessLimits;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.server.ServerLimits;
import java.util.UUID;

/** Translates a {@link NodeConfig} into the limits of each component, keeping their defaults for everything else. */
final class ConfiguredLimits {
    private ConfiguredLimits() {}

    static BodyLimits bodies(NodeConfig config) {
        BodyLimits defaults = BodyLimits.defaults();
        return new BodyLimits(
                config.inflatedBytesMax(),
                defaults.topicsMax(),
                defaults.mappedQueuesMax(),
                defaults.filterServersMax());
    }

    static ServerLimits server(NodeConfig config) {
        ServerLimits defaults = ServerLimits.defaults();
        SocketConfig sockets = config.sockets();
        int low = sockets.writeBufferLow();
        int high = sockets.writeBufferHigh();
        if (high == 0) {
            high = Math.max(low, defaults.writeBufferHighBytes());
        }
        if (low == 0) {
            low = Math.min(high, defaults.writeBufferLowBytes());
        }
        // direct memory is as large as the heap by default, and buffers are up to twice what they hold
        long quarter = Runtime.getRuntime().maxMemory() / 4;
        return defaults.withIdleMax(config.idleClose())
                .withBacklog(sockets.backlog())
                .withWriteBuffer(low, high)
                .withUnreadBytesMax(quarter)
                .withFrame(defaults.frame()
                        .withFrameBytesMax(config.frameBytesMax())
                        .withUnfinishedBytesMax(quarter));
    }

    static LivenessLimits liveness(NodeConfig config) {
        LivenessConfig times = config.liveness();
        return LivenessLimits.DEFAULT
                .reportingEvery(times.reportInterval())
                .probing(times.probeAfter(), times.fenceAfter(), times.disconnectGrace());
    }

    static ReplicationConfig replication(NodeConfig config, UUID clusterId) {
        return new ReplicationConfig(
                clusterId,
                config.self(),
                config.members(),
                false,
                config.dataDirectory(),
                ReplicationTiming.electing(config.electionTimeout()).withSnapshotInterval(config.snapshotInterval()),
                ReplicationLimits.DEFAULT);
    }
}
