package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.Peer;
import java.util.List;
import java.util.UUID;

/**
 * Describes a new history. A first start, a restore, a forced recovery and a migration differ only in its source.
 *
 * <p>The founder loads the source, drops its membership and write sessions, and stores the result as a Raft snapshot
 * of term 1 whose only voter is the founder. The index continues {@link #INDEX_GAP} after the source's, so that a
 * client that asks for an index of the former history does not wait for ever.
 *
 * @param members all members, none of them admitted; the founder's own is admitted as a voter under its new incarnation
 * @param featureLevel the history starts at this level, at that of the source's rows, or at the lowest that a node runs,
 *     whichever is highest
 * @param established whether the founder may serve alone
 */
public record Founding(
        UUID clusterId,
        History history,
        Source source,
        List<ClusterMember> members,
        int featureLevel,
        boolean established) {
    public static final long INDEX_GAP = 1_000_000_000L;

    /** Says where the first state of a history comes from. */
    public enum Source {
        /** An empty state with the cluster settings of the founder's configuration. */
        NOTHING,
        /** The file that {@code raft.restoreFrom} names. */
        BACKUP,
        /** The founder's own state with its whole readable log applied, whether or not it knows that to be committed. */
        OWN_DIRECTORY
    }

    public Founding {
        members = List.copyOf(members);
    }

    /** Returns the first membership of the history. */
    public Membership membership(Peer founder) {
        return new Membership(
                1,
                featureLevel,
                established,
                members.stream()
                        .map(member -> member.id().equals(founder.id())
                                ? member.promoted().admitting(founder.incarnation())
                                : member)
                        .toList());
    }
}
