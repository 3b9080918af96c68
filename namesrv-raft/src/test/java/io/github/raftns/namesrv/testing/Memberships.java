package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import java.util.UUID;

/** Holds a membership with every kind of member, for tests of its encodings. */
public final class Memberships {
    public static final UUID INCARNATION = UUID.fromString("00000000-0000-4000-8000-000000000001");

    public static final Membership VARIED = new Membership(
            7,
            1,
            true,
            List.of(
                    ClusterMember.expected(member("1", "127.0.0.1"), MemberRole.VOTER)
                            .admitting(INCARNATION)
                            .markedLeaving(),
                    ClusterMember.expected(member("2", "::1"), MemberRole.REPLICA)
                            .admitting(INCARNATION)
                            .promoted(),
                    ClusterMember.expected(member("3", "localhost"), MemberRole.REPLICA)));

    private Memberships() {}

    private static Member member(String id, String host) {
        return new Member(new NodeId(id), new HostPort(host, 9876), new HostPort(host, 19876));
    }
}
