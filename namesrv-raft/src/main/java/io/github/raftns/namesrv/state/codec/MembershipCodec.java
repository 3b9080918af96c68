package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.wire.ValueWire;
import io.github.raftns.rpc.model.HostPort;
import java.util.Optional;
import java.util.UUID;

/** Converts a {@link Membership} to and from the protobuf form that the log, the state and the nodes share. */
public final class MembershipCodec {
    private MembershipCodec() {}

    public static ValueWire.Membership toWire(Membership membership) {
        ValueWire.Membership.Builder wire = ValueWire.Membership.newBuilder()
                .setRevision(membership.revision())
                .setFeatureLevel(membership.featureLevel())
                .setEstablished(membership.established());
        membership.members().forEach(member -> wire.addMembers(toWire(member)));
        return wire.build();
    }

    private static ValueWire.ClusterMember toWire(ClusterMember member) {
        ValueWire.ClusterMember.Builder wire = ValueWire.ClusterMember.newBuilder()
                .setAddresses(toWire(member.addresses()))
                .setReplica(member.role() == MemberRole.REPLICA)
                .setLeaving(member.leaving());
        member.admission()
                .ifPresent(
                        admitted -> wire.setIncarnation(admitted.incarnation().toString())
                                .setAdmittedAsReplica(admitted.role() == MemberRole.REPLICA));
        return wire.build();
    }

    public static ValueWire.NodeAddresses toWire(Member member) {
        return ValueWire.NodeAddresses.newBuilder()
                .setId(member.id().value())
                .setRemoting(member.remoting().toString())
                .setRaft(member.raft().toString())
                .build();
    }

    /**
     * @throws CommandFormatException when a field is missing or unknown
     * @throws IllegalArgumentException when a value is impossible
     */
    public static Membership fromWire(ValueWire.Membership wire) {
        StrictWire.known(wire);
        StrictWire.present(wire.hasRevision(), "Membership.revision");
        StrictWire.present(wire.hasFeatureLevel(), "Membership.feature_level");
        StrictWire.present(wire.hasEstablished(), "Membership.established");
        return new Membership(
                wire.getRevision(),
                wire.getFeatureLevel(),
                wire.getEstablished(),
                wire.getMembersList().stream().map(MembershipCodec::fromWire).toList());
    }

    private static ClusterMember fromWire(ValueWire.ClusterMember wire) {
        StrictWire.known(wire);
        StrictWire.present(wire.hasReplica(), "ClusterMember.replica");
        StrictWire.present(wire.hasLeaving(), "ClusterMember.leaving");
        Optional<ClusterMember.Admission> admission = Optional.empty();
        if (wire.hasIncarnation() || wire.hasAdmittedAsReplica()) {
            StrictWire.present(wire.hasAdmittedAsReplica(), "ClusterMember.admitted_as_replica");
            admission = Optional.of(new ClusterMember.Admission(
                    UUID.fromString(wire.getIncarnation()), role(wire.getAdmittedAsReplica())));
        }
        return new ClusterMember(fromWire(wire.getAddresses()), role(wire.getReplica()), admission, wire.getLeaving());
    }

    /** @throws IllegalArgumentException when the id or an address is missing or impossible */
    public static Member fromWire(ValueWire.NodeAddresses wire) {
        StrictWire.known(wire);
        return new Member(new NodeId(wire.getId()), HostPort.parse(wire.getRemoting()), HostPort.parse(wire.getRaft()));
    }

    private static MemberRole role(boolean learner) {
        return learner ? MemberRole.REPLICA : MemberRole.VOTER;
    }
}
