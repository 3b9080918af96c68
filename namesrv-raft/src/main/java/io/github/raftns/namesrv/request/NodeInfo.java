package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.cluster.Member;
import java.util.List;
import java.util.Objects;

/**
 * Holds the facts about a node that do not change while it runs.
 *
 * @param self this node as configured
 * @param version the raftns version
 * @param members all configured nodes, including this one
 */
public record NodeInfo(String clusterId, Member self, long processId, String version, List<Member> members) {
    public NodeInfo {
        Objects.requireNonNull(clusterId, "clusterId");
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(version, "version");
        members = List.copyOf(members);
    }
}
