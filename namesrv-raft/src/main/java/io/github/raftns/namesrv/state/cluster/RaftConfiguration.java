package io.github.raftns.namesrv.state.cluster;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the peers that Raft counts.
 *
 * @param formerVoters empty unless a change is under way; a quorum then needs a majority of these as well
 */
public record RaftConfiguration(Set<Peer> voters, Set<Peer> learners, Set<Peer> formerVoters) {
    /** The configuration of a node that has not received any state yet. */
    public static final RaftConfiguration NONE = of(Set.of(), Set.of());

    public RaftConfiguration {
        voters = Set.copyOf(voters);
        learners = Set.copyOf(learners);
        formerVoters = Set.copyOf(formerVoters);
    }

    public static RaftConfiguration of(Set<Peer> voters, Set<Peer> learners) {
        return new RaftConfiguration(voters, learners, Set.of());
    }

    public boolean isChanging() {
        return !formerVoters.isEmpty();
    }

    public boolean contains(Peer peer) {
        return voters.contains(peer) || learners.contains(peer) || formerVoters.contains(peer);
    }

    /** Returns the voter or learner of this node. */
    public Optional<Peer> peerOf(NodeId id) {
        return Stream.concat(voters.stream(), learners.stream())
                .filter(peer -> peer.id().equals(id))
                .findFirst();
    }

    /** Returns whether these peers are enough to elect a leader and commit. */
    public boolean isQuorum(Collection<Peer> peers) {
        return isMajority(voters, peers) && (!isChanging() || isMajority(formerVoters, peers));
    }

    private static boolean isMajority(Set<Peer> all, Collection<Peer> present) {
        return all.stream().filter(present::contains).count() > all.size() / 2;
    }
}
