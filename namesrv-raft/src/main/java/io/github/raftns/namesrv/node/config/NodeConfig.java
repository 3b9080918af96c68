package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.replication.disk.DirectoryOwner;
import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.tls.TlsSettings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Holds the validated configuration of one node.
 *
 * @param clusterId empty for a cluster of one that has no id yet: its data directory gets one at the first start
 * @param self one of {@code members}
 * @param members the nodes of {@code raft.peers}: they found a new cluster, and later serve only to find it
 * @param bindAddress where the remoting and HTTP ports listen
 * @param directoryOwner what to record in the data directory, if that is a default one
 * @param httpPort 0 means none
 * @param maxStaleness after this long without a leader, the node no longer trusts that it knows all topics
 * @param serveStaleFor how old the last leader contact may be for a node to start serving without a leader
 * @param frameBytesMax the largest remoting frame
 * @param inflatedBytesMax the largest compressed registration body after decompression
 * @param tableBytesMax the quota on the replicated state while this node leads
 * @param takeOverFrom the stock NameServers that answer for a first node until the brokers have registered with it
 * @param tls the TLS settings of the remoting port
 * @param log empty if the node logs to standard output
 * @param clusterSettings those that are set explicitly; they are the initial values of a new cluster
 * @param values every key with its effective value, for printing
 * @param warnings what the operator should know about the configuration, one line each
 */
public record NodeConfig(
        Optional<UUID> clusterId,
        Member self,
        List<Member> members,
        String bindAddress,
        Path dataDirectory,
        Optional<DirectoryOwner> directoryOwner,
        int httpPort,
        Duration idleClose,
        Duration electionTimeout,
        Duration snapshotInterval,
        Duration maxStaleness,
        Duration serveStaleFor,
        int frameBytesMax,
        int inflatedBytesMax,
        long tableBytesMax,
        LifecycleConfig lifecycle,
        SocketConfig sockets,
        HealthConfig health,
        LivenessConfig liveness,
        FailoverConfig failover,
        OuterPortConfig outer,
        List<HostPort> takeOverFrom,
        TlsSettings tls,
        SecurityConfig security,
        Optional<LogConfig> log,
        SortedMap<ClusterSetting, Boolean> clusterSettings,
        ChangeRules changeRules,
        EffectiveValues values,
        List<String> warnings,
        ConfigErrors errors) {
    public NodeConfig {
        members = Collections.unmodifiableList(members);
        clusterSettings = Collections.unmodifiableSortedMap(new TreeMap<>(clusterSettings));
        warnings = Collections.unmodifiableList(warnings);
    }

    /** Returns the values that {@code mqnamesrv -p} prints and {@code GET_NAMESRV_CONFIG} (code 319) starts from. */
    public SortedMap<String, String> effective() {
        return values.withoutTls();
    }

    /** Returns the problem and its remedy, if the configuration asks for a controller but names no port for it. */
    public Optional<String> missingController() {
        return failover.whyMissing();
    }

    /** Returns where a stock server with this configuration keeps its key-value items, if that can be a file here. */
    public Optional<Path> stockKvFile() {
        try {
            return Optional.of(Path.of(effective().get(Settings.KV_CONFIG_PATH.key())));
        } catch (InvalidPathException noFileHere) {
            return Optional.empty();
        }
    }

    /** Returns the file with which a node ignores {@code raft.takeOverFrom}, because its takeover has ended. */
    public static Path takeoverRecord(Path dataDirectory) {
        return dataDirectory.resolve("taken-over");
    }

    /**
     * Holds the thresholds of a node's checks of its own health.
     *
     * @param stuckAfter how long a vital thread may make no progress
     * @param minFreeBytes the least free space on the data directory's file system; 0 disables the check
     * @param backupMaxAge the age at which the last backup is overdue
     */
    public record HealthConfig(Duration stuckAfter, long minFreeBytes, Optional<Duration> backupMaxAge) {}

    /**
     * Holds the settings that decide how a node founds or joins a cluster.
     *
     * @param raftBindAddress where the Raft port listens; it may differ from the host that the node announces
     * @param restoreFrom the backup that a new cluster starts from
     * @param restoreBrokers whether a restore keeps the brokers and their routes
     */
    public record LifecycleConfig(
            String raftBindAddress,
            Bootstrap bootstrap,
            Optional<Path> restoreFrom,
            boolean restoreBrokers,
            WithoutQuorum withoutQuorum) {}
}
