package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.proposal.ProposalLimits;
import io.github.raftns.namesrv.node.config.LivenessConfig;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.node.config.SocketConfig;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.disk.DataDirectory;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.server.watch.WatchLimits;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.ServerLimits;
import java.util.Optional;
import java.util.Set;

/** Translates a {@link NodeConfig} into the limits of each component, keeping their defaults for everything else. */
final class ConfiguredLimits {
    private ConfiguredLimits() {}

    static NodeCore.Config core(NodeConfig config, DiskState disk) {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return new NodeCore.Config(
                new NodeInfo(
                        disk.clusterId().orElseThrow().toString(),
                        disk.history().orElseThrow(),
                        config.self(),
                        ProcessHandle.current().pid(),
                        RunningBuild.VERSION,
                        config.members(),
                        config.outer().port(),
                        config.httpPort()),
                config.failover().isOn()
                        ? Optional.of(new HostPort(
                                config.self().remoting().host(),
                                config.failover().port()))
                        : Optional.empty(),
                config.lifecycle().withoutQuorum(),
                liveness(config),
                HandlerLimits.of(config.maxStaleness(), config.security().hostSharePercent()),
                ProposalLimits.forHeap(heapBytes, config.tableBytesMax()),
                AdmissionLimits.forHeap(heapBytes),
                WatchLimits.forHeap(heapBytes),
                bodies(config));
    }

    private static BodyLimits bodies(NodeConfig config) {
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
        // Large bodies wait on the heap, and the rest in direct memory, which is as large by default. Either may take
        // twice the size of its content.
        long quarter = Runtime.getRuntime().maxMemory() / 4;
        return defaults.withIdleMax(config.idleClose())
                .withBacklog(sockets.backlog())
                .withWriteBuffer(low, high)
                .withUnreadBytesMax(quarter)
                .withHostSharePercent(config.security().hostSharePercent())
                .withFrame(defaults.frame().withFrameBytesMax(config.frameBytesMax()));
    }

    /** The outer port gets less memory, so that it cannot use up the share of the main port. */
    static ServerLimits outerServer(NodeConfig config) {
        ServerLimits main = server(config);
        return main.withUnreadBytesMax(main.unreadBytesMax() / 4)
                .withReadBytesMax(4 << 10)
                .withFrame(main.frame().withUnfinishedBytesMax(config.frameBytesMax()));
    }

    private static LivenessLimits liveness(NodeConfig config) {
        LivenessConfig times = config.liveness();
        LivenessLimits limits = LivenessLimits.DEFAULT
                .reportingEvery(times.reportInterval())
                .probing(times.probeAfter(), times.fenceAfter(), times.disconnectGrace());
        return times.disconnectGraceIsSet() ? limits.withWholeGrace() : limits;
    }

    static ReplicationTiming timing(NodeConfig config) {
        return ReplicationTiming.electing(config.electionTimeout()).withSnapshotInterval(config.snapshotInterval());
    }

    static ReplicationConfig replication(NodeConfig config, DiskState disk, int supportedLevel) {
        return new ReplicationConfig(
                disk.history().orElseThrow().id(),
                config.self(),
                disk.incarnation().orElseThrow(),
                Set.of(),
                supportedLevel,
                config.dataDirectory(),
                timing(config),
                ReplicationLimits.DEFAULT);
    }

    static DataDirectory.Options directory(NodeConfig config) {
        return new DataDirectory.Options(
                config.dataDirectory(),
                config.self().id(),
                config.clusterId(),
                config.clusterSettings(),
                config.lifecycle().restoreFrom(),
                config.lifecycle().restoreBrokers());
    }
}
