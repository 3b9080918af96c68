package io.github.raftns.namesrv.replication.config;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Peer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Describes this node's place in its Raft group.
 *
 * @param historyId names the Raft group, so that nodes of two histories never vote together
 * @param incarnation the id of the data directory
 * @param initialVoters used only while the log is empty. A node always passes none, because it has its configuration
 *     from founding or gets it from the leader
 * @param supportedLevel the newest feature level whose entries this node may apply
 * @param dataDirectory holds {@code raft/log}, {@code raft/meta}, {@code raft/snapshot} and {@code state}, on one file
 *     system
 */
public record ReplicationConfig(
        UUID historyId,
        Member self,
        UUID incarnation,
        Set<Peer> initialVoters,
        int supportedLevel,
        Path dataDirectory,
        ReplicationTiming timing,
        ReplicationLimits limits) {
    public ReplicationConfig {
        Objects.requireNonNull(historyId, "historyId");
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(incarnation, "incarnation");
        Objects.requireNonNull(dataDirectory, "dataDirectory");
        Objects.requireNonNull(timing, "timing");
        Objects.requireNonNull(limits, "limits");
        initialVoters = Set.copyOf(initialVoters);
    }

    public Peer peer() {
        return new Peer(self.id(), incarnation);
    }

    public String group() {
        return PeerIds.group(historyId);
    }

    public Path logDirectory() {
        return dataDirectory.resolve("raft").resolve("log");
    }

    public Path metaDirectory() {
        return dataDirectory.resolve("raft").resolve("meta");
    }

    public Path snapshotDirectory() {
        return dataDirectory.resolve("raft").resolve("snapshot");
    }

    public Path stateDirectory() {
        return dataDirectory.resolve("state");
    }
}
