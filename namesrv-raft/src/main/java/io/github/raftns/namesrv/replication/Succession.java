package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import com.codahale.metrics.Gauge;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * To whom a leader that is shut down hands its office: the follower that has been there longest, of those that keep up. In a
 * rolling restart the other one has just started, and has compiled nothing yet (decision 66). Any thread.
 */
final class Succession {
    /** Entries by which one may trail the foremost follower: under load some are always on their way. */
    static final long LAG_MAX = 8;

    private Succession() {}

    /**
     * @param seniority the peers that are connected, the one that has been so longest first
     * @throws IllegalStateException when the node does not lead
     */
    static PeerId heirOf(Node leader, List<Endpoint> seniority) {
        var measures = leader.getNodeMetrics().getMetrics();
        Map<Endpoint, Long> nextIndexes = new HashMap<>();
        for (PeerId peer : leader.listAlivePeers()) {
            // JRaft tells in no other way how far a follower is
            if (measures.get(nextIndexGauge(leader.getGroupId(), peer)) instanceof Gauge<?> gauge
                    && gauge.getValue() instanceof Long next) {
                nextIndexes.put(peer.getEndpoint(), next);
            }
        }
        return heirAmong(nextIndexes, seniority);
    }

    static String nextIndexGauge(String group, PeerId follower) {
        return "replicator-" + group + "/" + follower + ".next-index";
    }

    /**
     * Leaves the choice to JRaft, which takes the foremost, when none will do.
     *
     * @param nextIndexes of the followers that answer
     */
    static PeerId heirAmong(Map<Endpoint, Long> nextIndexes, List<Endpoint> seniority) {
        return seniority.stream()
                .filter(nextIndexes::containsKey)
                .filter(peer -> Collections.max(nextIndexes.values()) - nextIndexes.get(peer) <= LAG_MAX)
                .findFirst()
                .map(peer -> new PeerId(peer, 0))
                .orElse(PeerId.ANY_PEER);
    }
}
