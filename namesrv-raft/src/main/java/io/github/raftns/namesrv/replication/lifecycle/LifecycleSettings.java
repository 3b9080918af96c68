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
 * @param listenBeforeFounding how long an empty founder listens for members of an existing cluster
 */
public record LifecycleSettings(
        Optional<UUID> clusterId,
        Member self,
        List<Member> listed,
        Bootstrap bootstrap,
        Duration electionTimeout,
        String version,
        String build,
        int supportedLevel,
        Duration listenBeforeFounding) {

    /**
     * Exceeds the interval at which the members of an existing cluster call each other. That interval is half a second,
     * plus by default a second of timeout while any host is silent, as this node's host may have been until now. An
     * idle cluster pauses for about as long ({@link IdleRounds}).
     */
    public static final Duration LISTEN_BEFORE_FOUNDING = Duration.ofSeconds(2);

    public LifecycleSettings {
        listed = List.copyOf(listed);
    }
}
