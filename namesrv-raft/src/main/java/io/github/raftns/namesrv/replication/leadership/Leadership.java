package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.model.Term;
import java.util.Objects;
import java.util.Optional;

/**
 * Describes this node's role, the term and the leader, as far as this node knows. It is a hint for routing requests and
 * may be stale; only an applied entry or a read index proves who leads.
 *
 * @param leader empty while none is known
 */
public record Leadership(RaftRole role, Term term, Optional<Member> leader) {
    public static final Leadership NONE = new Leadership(RaftRole.FOLLOWER, Term.NONE, Optional.empty());

    public Leadership {
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(term, "term");
        Objects.requireNonNull(leader, "leader");
    }

    public boolean isLeader() {
        return role == RaftRole.LEADER;
    }

    /** Whether a leader is known, this node or another. */
    public boolean hasLeader() {
        return isLeader() || leader.isPresent();
    }

    /** A node is {@code LEADER} only once it has applied the first entry of its term, so that its state is current. */
    public enum RaftRole {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        LEARNER
    }
}
