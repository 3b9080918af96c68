package io.github.raftns.client.api;

import io.github.raftns.rpc.model.Term;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes the cluster as this client knows it at one moment, from responses and probes.
 *
 * @param id the cluster's {@code raft.clusterId}; empty until a node has reported it
 * @param term the newest that any node has reported
 * @param leader of that term, when one is known
 * @param members as the cluster itself names them; unmodifiable, empty until a node has reported them
 * @param nodes the addresses that are asked; unmodifiable
 * @param historyId changes when the cluster is restored, recovered, migrated or founded anew; log indexes and terms can
 *     be compared only within one history. Empty until a node has reported it
 */
public record ClusterView(
        String id, Term term, Optional<Member> leader, List<Member> members, List<NodeView> nodes, String historyId) {
    public ClusterView {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(term, "term");
        Objects.requireNonNull(leader, "leader");
        members = List.copyOf(members);
        nodes = List.copyOf(nodes);
        Objects.requireNonNull(historyId, "historyId");
    }

    /** How many entries the node was behind the furthest one when each of them answered last. */
    public long lag(NodeView node) {
        long furthest = nodes.stream()
                .mapToLong(other -> other.last().index().value())
                .max()
                .orElse(0);
        return Math.max(0, furthest - node.last().index().value());
    }
}
