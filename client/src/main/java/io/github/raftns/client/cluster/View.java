package io.github.raftns.client.cluster;

import io.github.raftns.client.api.Member;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.List;
import java.util.Optional;

/**
 * Holds the identity, term, leader and members that the cluster has reported. It is only ever replaced by a newer one.
 *
 * @param leader of the term
 * @param members empty until a node has reported them
 * @param membersTerm the term of the node that reported the members
 * @param membersIndex the applied index of that node
 */
record View(
        ClusterIdentity identity,
        Term term,
        Optional<Member> leader,
        List<Member> members,
        Term membersTerm,
        LogIndex membersIndex) {
    static final View UNKNOWN =
            new View(ClusterIdentity.UNKNOWN, Term.NONE, Optional.empty(), List.of(), Term.NONE, LogIndex.NONE);

    View {
        members = List.copyOf(members);
    }

    String historyId() {
        return identity.historyId();
    }

    /** Whether this term, or a leader for it, is new. A newer term always wins; in one term there is one leader. */
    boolean isBehind(Term other, Optional<Member> itsLeader) {
        int order = other.compareTo(term);
        return order > 0 || (order == 0 && leader.isEmpty() && itsLeader.isPresent());
    }

    View with(Term newer, Optional<Member> itsLeader) {
        return new View(identity, newer, itsLeader, members, membersTerm, membersIndex);
    }

    /**
     * Applies a node's status. Its member list is taken only if it is at least as new as the known one, and the node
     * has a leader. A node without one may have been removed without knowing it.
     */
    View withStatus(ClusterIdentity reported, List<Member> all, Stamp at) {
        int order = at.term().compareTo(membersTerm);
        boolean newer = order > 0 || (order == 0 && at.index().compareTo(membersIndex) >= 0);
        return newer && at.leader().isPresent() && !all.isEmpty()
                ? new View(reported, term, leader, all, at.term(), at.index())
                : new View(reported, term, leader, members, membersTerm, membersIndex);
    }

    boolean hasMember(String id) {
        return members.stream().anyMatch(member -> member.id().equals(id));
    }
}
