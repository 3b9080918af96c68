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
     * @throws CommandFormatException when a member has only half of an admission
     * @throws IllegalArgumentException when a value is impossible
     */
    public static Membership fromWire(ValueWire.Membership wire) {
        return new Membership(
                wire.getRevision(),
                wire.getFeatureLevel(),
                wire.getEstablished(),
                wire.getMembersList().stream().map(MembershipCodec::fromWire).toList());
    }

    private static ClusterMember fromWire(ValueWire.ClusterMember wire) {
        Optional<ClusterMember.Admission> admission = Optional.empty();
        if (wire.hasIncarnation() || wire.hasAdmittedAsReplica()) {
            if (!wire.hasAdmittedAsReplica()) {
                throw new CommandFormatException("ClusterMember.admitted_as_replica is missing");
            }
            admission = Optional.of(new ClusterMember.Admission(
                    UUID.fromString(wire.getIncarnation()), role(wire.getAdmittedAsReplica())));
        }
        return new ClusterMember(fromWire(wire.getAddresses()), role(wire.getReplica()), admission, wire.getLeaving());
    }

    /** @throws IllegalArgumentException when the id or an address is missing or impossible */
    public static Member fromWire(ValueWire.NodeAddresses wire) {
        return new Member(new NodeId(wire.getId()), HostPort.parse(wire.getRemoting()), HostPort.parse(wire.getRaft()));
    }

    private static MemberRole role(boolean learner) {
        return learner ? MemberRole.REPLICA : MemberRole.VOTER;
    }
}
