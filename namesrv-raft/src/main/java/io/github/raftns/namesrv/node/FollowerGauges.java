package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.RaftMetrics;
import io.github.raftns.namesrv.state.cluster.ClusterMember;
import java.util.List;
import java.util.Map;

/**
 * Exports how far each other member is behind, as the leader sees it. A node that does not lead exports none of these
 * time series, so that no former leader's last values stay in the charts.
 */
final class FollowerGauges {
    private final NodeAssembly parts;
    private final RaftMetrics raft;

    private FollowerGauges(NodeAssembly parts) {
        this.parts = parts;
        this.raft = parts.replication.raftMetrics();
    }

    static void register(NodeAssembly parts) {
        FollowerGauges gauges = new FollowerGauges(parts);
        parts.registry.gauges(
                "raftns.follower.lag.entries",
                "Entries that this leader has applied and the follower has not acknowledged",
                gauges::followers,
                FollowerGauges::labels,
                gauges::lag);
        parts.registry.gauges(
                "raftns.follower.reachable",
                "1 while the follower answers this leader",
                gauges::followers,
                FollowerGauges::labels,
                follower -> follower.peer().filter(gauges.raft::isReachable).isPresent() ? 1 : 0);
    }

    private List<ClusterMember> followers() {
        if (!parts.leadership.current().isLeader()) {
            return List.of();
        }
        return parts.members.membership().members().stream()
                .filter(member -> !member.leaving()
                        && !member.id().equals(parts.config.self().id()))
                .toList();
    }

    private static Map<String, String> labels(ClusterMember follower) {
        return Map.of("follower", follower.id().value(), "role", follower.role().toString());
    }

    private long lag(ClusterMember follower) {
        long applied = parts.views.view().at().index().value();
        return Math.max(0, applied - follower.peer().map(raft::matchIndex).orElse(0L));
    }
}
