package io.github.raftns.namesrv.replication.config;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.cluster.Member;
import java.util.List;
import java.util.Optional;

/** Translates between cluster members and JRaft's peer ids, which are their Raft addresses. Immutable. */
public final class Peers {
    private final List<Member> members;

    public Peers(List<Member> members) {
        this.members = List.copyOf(members);
    }

    public static PeerId peerOf(Member member) {
        return new PeerId(member.raft().host(), member.raft().port());
    }

    public static Endpoint endpointOf(Member member) {
        return new Endpoint(member.raft().host(), member.raft().port());
    }

    /** Empty for none and for a peer that the configuration does not name. */
    public Optional<Member> memberOf(PeerId peer) {
        if (peer == null) {
            return Optional.empty();
        }
        return members.stream().filter(member -> peerOf(member).equals(peer)).findFirst();
    }

    public Configuration configuration() {
        return new Configuration(members.stream().map(Peers::peerOf).toList());
    }
}
