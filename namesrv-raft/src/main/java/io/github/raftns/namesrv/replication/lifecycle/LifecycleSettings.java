package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Holds what the lifecycle takes from a node's configuration.
 *
 * @param listed the nodes of {@code raft.peers}, this one included
 * @param supportedLevel the newest feature level that this node can run
 */
public record LifecycleSettings(
        Optional<UUID> clusterId,
        Member self,
        List<Member> listed,
        Bootstrap bootstrap,
        Duration electionTimeout,
        String version,
        int supportedLevel) {
    public LifecycleSettings {
        listed = List.copyOf(listed);
    }
}
