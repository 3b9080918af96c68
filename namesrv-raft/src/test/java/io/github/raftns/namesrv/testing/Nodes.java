package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Term;
import java.util.Optional;

/** Defines the three nodes that tests use, and their leadership states. */
public final class Nodes {
    public static final Member N1 = member(1);
    public static final Member N2 = member(2);
    public static final Member N3 = member(3);

    private Nodes() {}

    /** Returns the leadership as the leader itself sees it. */
    public static Leadership leads(Member self, long term) {
        return new Leadership(Leadership.RaftRole.LEADER, new Term(term), Optional.of(self));
    }

    /** Returns the leadership as a follower sees it. */
    public static Leadership follows(Member leader, long term) {
        return new Leadership(Leadership.RaftRole.FOLLOWER, new Term(term), Optional.of(leader));
    }

    public static Leadership noLeader(long term) {
        return new Leadership(Leadership.RaftRole.FOLLOWER, new Term(term), Optional.empty());
    }

    private static Member member(int number) {
        return new Member(
                new NodeId("n" + number),
                new HostPort("127.0.0.1", 9_876 + number),
                new HostPort("127.0.0.1", 8_876 + number));
    }
}
