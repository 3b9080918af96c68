package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.state.cluster.Bootstrap;
import java.nio.file.Path;
import java.util.Optional;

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
