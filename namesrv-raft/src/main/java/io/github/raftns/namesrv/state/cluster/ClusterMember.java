package io.github.raftns.namesrv.state.cluster;

import java.util.Optional;
import java.util.UUID;

/**
 * Describes one member as the replicated membership specifies it. Raft's configuration may still differ.
 *
 * @param addresses the node's id and the addresses that it last announced
 * @param admission empty until the leader has admitted a data directory of this node
 * @param leaving whether the member is being removed; it is listed until Raft's configuration no longer has it
 */
public record ClusterMember(Member addresses, MemberRole role, Optional<Admission> admission, boolean leaving) {
    /**
     * Identifies the data directory with which a member was admitted.
     *
     * @param role the role that it was admitted for; a member changes its role only with a new incarnation
     */
    public record Admission(UUID incarnation, MemberRole role) {}

    /** Returns a member that may join but has not done so yet. */
    public static ClusterMember expected(Member addresses, MemberRole role) {
        return new ClusterMember(addresses, role, Optional.empty(), false);
    }

    public NodeId id() {
        return addresses.id();
    }

    /** Returns the admitted data directory. */
    public Optional<Peer> peer() {
        return admission.map(admitted -> new Peer(id(), admitted.incarnation()));
    }

    /** Returns whether the member is to vote, but its admitted directory is still that of a learner. */
    public boolean awaitsPromotion() {
        return admission.filter(admitted -> admitted.role() != role).isPresent();
    }

    public ClusterMember admitting(UUID incarnation) {
        return new ClusterMember(addresses, role, Optional.of(new Admission(incarnation, role)), leaving);
    }

    public ClusterMember at(Member newAddresses) {
        return new ClusterMember(newAddresses, role, admission, leaving);
    }

    public ClusterMember promoted() {
        return new ClusterMember(addresses, MemberRole.VOTER, admission, leaving);
    }

    public ClusterMember markedLeaving() {
        return new ClusterMember(addresses, role, admission, true);
    }
}
