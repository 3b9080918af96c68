package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import java.util.List;
import java.util.Objects;

/**
 * Holds the facts about a node that do not change while its runtime runs.
 *
 * @param clusterId the value of {@code raft.clusterId}
 * @param self this node as configured
 * @param version the raftns version
 * @param members the nodes of {@code raft.peers}, which stand in for the membership until the state has one
 * @param outerPort 0 if it has none
 */
public record NodeInfo(
        String clusterId,
        History history,
        Member self,
        long processId,
        String version,
        List<Member> members,
        int outerPort,
        int httpPort) {
    public NodeInfo {
        Objects.requireNonNull(clusterId, "clusterId");
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(version, "version");
        members = List.copyOf(members);
    }
}
