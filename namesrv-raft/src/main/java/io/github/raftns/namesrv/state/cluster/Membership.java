package io.github.raftns.namesrv.state.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds the replicated facts about the cluster itself: its members and its feature level. The leader moves Raft's
 * configuration towards it.
 *
 * @param revision counts the changes within one history, from 1; a change must name the next one
 * @param featureLevel selects the formats and rules that all nodes use, whatever their release
 * @param established false while a new history waits for a majority of its voters; no node serves until then
 * @param members sorted by id
 */
public record Membership(long revision, int featureLevel, boolean established, List<ClusterMember> members) {
    /**
     * The lowest feature level at which a node serves or writes. Stored data may have a lower one, which the first
     * leader raises. See docs/design/log-format.md.
     */
    public static final int LOWEST_FEATURE_LEVEL = 5;

    /** From this feature level on, every member speaks TLS, and the Raft port accepts no plain connection. */
    public static final int TLS_FEATURE_LEVEL = 6;

    /** From this feature level on, the row of a failover group may hold a confirmed offset. */
    public static final int CONFIRMED_OFFSET_FEATURE_LEVEL = 6;

    /** From this feature level on, the history keeps a departed broker's cluster and the names of its topics. */
    public static final int LOST_TOPICS_FEATURE_LEVEL = 6;

    /** The newest feature level that this release can run. */
    public static final int NEWEST_FEATURE_LEVEL = 6;

    /** The membership of a node that has not received any state yet. */
    public static final Membership NONE = new Membership(0, 0, false, List.of());

    /** @throws IllegalArgumentException when an id occurs twice or a number is negative */
    public Membership {
        members =
                members.stream().sorted(Comparator.comparing(ClusterMember::id)).toList();
        if (members.stream().map(ClusterMember::id).distinct().count() < members.size()) {
            throw new IllegalArgumentException("two members have the same id");
        }
        if (revision < 0 || featureLevel < 0) {
            throw new IllegalArgumentException(
                    "revision " + revision + " or feature level " + featureLevel + " is negative");
        }
    }

    /** Returns whether the feature level must be raised before a node of this release serves or writes. */
    public boolean isBelowLowestLevel() {
        return featureLevel < LOWEST_FEATURE_LEVEL;
    }

    public boolean requiresTls() {
        return featureLevel >= TLS_FEATURE_LEVEL;
    }

    public Optional<ClusterMember> member(NodeId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    /** Returns whether this data directory is the admitted one of its node. */
    public boolean admits(Peer peer) {
        return member(peer.id()).flatMap(ClusterMember::peer).equals(Optional.of(peer));
    }

    /** Returns the members that are to vote and are not being removed. */
    public List<ClusterMember> voters() {
        return members.stream()
                .filter(member -> member.role() == MemberRole.VOTER && !member.leaving())
                .toList();
    }

    /** Returns the members, or the given nodes as voters if no membership is known. */
    public List<ClusterMember> orElseExpect(List<Member> listed) {
        return members.isEmpty()
                ? listed.stream()
                        .map(node -> ClusterMember.expected(node, MemberRole.VOTER))
                        .toList()
                : members;
    }

    /** Returns the next revision, with this member added or replaced. */
    public Membership with(ClusterMember member) {
        return withMembers(
                Stream.concat(othersThan(member.id()), Stream.of(member)).toList());
    }

    /** Returns the next revision, without this member. */
    public Membership without(NodeId id) {
        return withMembers(othersThan(id).toList());
    }

    /** Returns the next revision, with these members. */
    public Membership withMembers(List<ClusterMember> next) {
        return new Membership(revision + 1, featureLevel, established, next);
    }

    /** Returns the next revision, at this feature level. */
    public Membership withFeatureLevel(int level) {
        return new Membership(revision + 1, level, established, members);
    }

    /** Returns the next revision, in which the nodes may serve. */
    public Membership markedEstablished() {
        return new Membership(revision + 1, featureLevel, true, members);
    }

    private Stream<ClusterMember> othersThan(NodeId id) {
        return members.stream().filter(member -> !member.id().equals(id));
    }
}
