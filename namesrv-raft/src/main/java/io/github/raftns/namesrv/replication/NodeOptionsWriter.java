package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.option.ApplyTaskMode;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rpc.RpcClient;
import io.github.raftns.namesrv.replication.config.JvmSettings;
import io.github.raftns.namesrv.replication.config.PeerIds;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.peer.PeerNodeOptions;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import java.time.Duration;
import java.util.Set;

/**
 * Translates a {@link ReplicationConfig} into JRaft's mutable options.
 *
 * <p>The log in memory is limited, because a slow follower must not pin gigabytes (sofa-jraft issues 833 and 840). The
 * ring buffers are small, because they keep old events alive. The apply batch also bounds a batch of read indexes.
 */
final class NodeOptionsWriter {
    private static final int APPLY_BATCH = 64;
    /** Requests of about 512 KiB each. JRaft's 256 would hold a whole flood in memory for a slow follower. */
    private static final int APPENDS_IN_FLIGHT_MAX = 32;

    private static final int SNAPSHOT_CHUNK_BYTES = 1 << 20;
    private static final int READ_INDEX_LAG_MAX = 5_000;
    /** How many entries a new voter may lack when it begins to count; commits may have to wait until it has them. */
    private static final int CATCH_UP_MARGIN = 2;

    private NodeOptionsWriter() {}

    static PeerNodeOptions write(ReplicationConfig config, StateMachine machine, RpcClient client) {
        PeerNodeOptions options = new PeerNodeOptions(client);
        ReplicationTiming timing = config.timing();
        options.setFsm(machine);
        options.setInitialConf(PeerIds.of(RaftConfiguration.of(config.initialVoters(), Set.of())));
        options.setCatchupMargin(CATCH_UP_MARGIN);
        options.setLogUri(config.logDirectory().toString());
        options.setRaftMetaUri(config.metaDirectory().toString());
        options.setSnapshotUri(config.snapshotDirectory().toString());
        options.setElectionTimeoutMs(millis(timing.electionTimeout()));
        options.setRpcConnectTimeoutMs(millis(timing.connectTimeout()));
        options.setRpcDefaultTimeout(millis(timing.rpcTimeout()));
        options.setSnapshotIntervalSecs(
                Math.toIntExact(timing.snapshotInterval().toSeconds()));
        options.setSnapshotLogIndexMargin(0); // a margin would also refuse snapshots that were requested
        options.setDisableCli(true); // membership changes must not come through JRaft's unauthenticated CLI service
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setTimerPoolSize(JvmSettings.TIMER_THREADS);
        options.setAppendEntriesExecutors(JRaftThreads.APPEND_REPLIES);
        options.setEnableMetrics(true);
        options.setApplyTaskMode(ApplyTaskMode.NonBlocking); // a full queue rejects a proposal at once
        options.setRaftOptions(raftOptions(config));
        return options;
    }

    private static RaftOptions raftOptions(ReplicationConfig config) {
        RaftOptions options = new RaftOptions();
        options.setSync(true); // with it, term and vote are synced too
        options.setSyncMeta(true);
        options.setEnableLogEntryChecksum(true);
        options.setMaxElectionDelayMs(millis(config.timing().electionDelayMax()));
        options.setElectionHeartbeatFactor(config.timing().heartbeatsPerElectionTimeout());
        options.setApplyBatch(APPLY_BATCH);
        options.setMaxReplicatorInflightMsgs(APPENDS_IN_FLIGHT_MAX);
        options.setDisruptorBufferSize(config.limits().ringEntriesMax());
        options.setMaxLogsInMemoryBytes(config.limits().logBytesInMemoryMax());
        options.setMaxByteCountPerRpc(SNAPSHOT_CHUNK_BYTES);
        options.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
        options.setMaxReadIndexLag(READ_INDEX_LAG_MAX); // a follower far behind fails a ReadIndex at once
        options.setOpenStatistics(false);
        return options;
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }
}
