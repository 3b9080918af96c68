package io.github.raftns.namesrv.replication.peer;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.Hello;
import io.github.raftns.namesrv.replication.lifecycle.HelloReply;
import io.github.raftns.namesrv.replication.lifecycle.NodeReport;
import io.github.raftns.namesrv.replication.lifecycle.Promise;
import io.github.raftns.namesrv.replication.lifecycle.RaftStatus;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.codec.MembershipCodec;
import io.github.raftns.namesrv.state.codec.StrictWire;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.namesrv.wire.ValueWire;
import io.github.raftns.rpc.model.Printable;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Converts {@link Hello}s and their replies to and from protobuf. Reading ignores the report fields of later releases,
 * and throws {@link IllegalArgumentException} or {@link CommandFormatException} for invalid values.
 */
final class HelloCodec {
    private HelloCodec() {}

    static PeerMessages.Hello toWire(Hello hello) {
        return PeerMessages.Hello.newBuilder()
                .setReport(toWire(hello.sender()))
                .setDigestIndex(hello.digestIndex())
                .build();
    }

    static PeerMessages.Hello toWire(HelloReply reply) {
        PeerMessages.Hello.Builder wire = PeerMessages.Hello.newBuilder().setReport(toWire(reply.report()));
        reply.digest().ifPresent(digest -> wire.setDigestHigh(digest.high()).setDigestLow(digest.low()));
        return wire.build();
    }

    static Hello helloOf(PeerMessages.Hello received) {
        PeerMessages.Hello wire = knownFields(received);
        return new Hello(fromWire(wire.getReport()), wire.getDigestIndex());
    }

    static HelloReply replyOf(PeerMessages.Hello received) {
        PeerMessages.Hello wire = knownFields(received);
        return new HelloReply(
                fromWire(wire.getReport()),
                wire.hasDigestHigh()
                        ? Optional.of(new StateDigest(wire.getDigestHigh(), wire.getDigestLow()))
                        : Optional.empty());
    }

    /** An older node must still read a newer membership far enough to learn that it needs an upgrade. */
    private static PeerMessages.Hello knownFields(PeerMessages.Hello received) {
        try {
            return DiscardUnknownFieldsParser.wrap(PeerMessages.Hello.parser()).parseFrom(received.toByteString());
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("a message that was just parsed cannot be parsed again", impossible);
        }
    }

    private static PeerMessages.NodeReport toWire(NodeReport report) {
        PeerMessages.NodeReport.Builder wire = PeerMessages.NodeReport.newBuilder()
                .setClusterId(text(report.clusterId()))
                .setNode(MembershipCodec.toWire(report.node()))
                .setVersion(report.version())
                .setBuild(report.build())
                .setSupportedLevel(report.supportedLevel())
                .addAllListed(texts(report.listed()))
                .setDisk(toWire(report.disk()))
                .setWaitingFor(report.waitingFor());
        report.backup().ifPresent(wire::setBackup);
        report.heldByPeers()
                .forEach((peer, at) -> wire.putHeldByPeers(
                        peer.toString(),
                        PeerMessages.NodeReport.Position.newBuilder()
                                .setTerm(at.term())
                                .setIndex(at.index())
                                .build()));
        report.raft().ifPresent(raft -> wire.setRaft(toWire(raft)));
        return wire.build();
    }

    private static NodeReport fromWire(PeerMessages.NodeReport wire) {
        DiskState disk = fromWire(wire.getDisk());
        if (!isPossible(wire, disk)) {
            throw new IllegalArgumentException("the report lacks ids that a " + disk.condition() + " directory has");
        }
        Map<Peer, LogPosition> held = new HashMap<>();
        wire.getHeldByPeersMap()
                .forEach((peer, at) -> held.put(Peer.parse(peer), new LogPosition(at.getTerm(), at.getIndex())));
        return new NodeReport(
                uuid(wire.getClusterId()),
                MembershipCodec.fromWire(wire.getNode()),
                Printable.excerpt(wire.getVersion()),
                Printable.excerpt(wire.getBuild()),
                wire.getSupportedLevel(),
                wire.getListedList().stream().map(NodeId::new).toList(),
                wire.hasBackup() ? Optional.of(wire.getBackup()) : Optional.empty(),
                disk,
                wire.hasRaft() ? Optional.of(fromWire(wire.getRaft())) : Optional.empty(),
                Printable.of(wire.getWaitingFor()),
                held);
    }

    private static boolean isPossible(PeerMessages.NodeReport wire, DiskState disk) {
        boolean hasHistory = disk.history().isPresent();
        if (hasHistory && wire.getClusterId().isEmpty()) {
            return false;
        }
        return switch (disk.condition()) {
            case INTACT -> hasHistory && disk.incarnation().isPresent();
            case FORMAT_ONE -> hasHistory && !wire.hasRaft();
            case EMPTY -> !hasHistory && !wire.hasRaft();
            case DAMAGED -> !wire.hasRaft();
        };
    }

    private static PeerMessages.NodeReport.Disk toWire(DiskState disk) {
        PeerMessages.NodeReport.Disk.Builder wire = PeerMessages.NodeReport.Disk.newBuilder()
                .setCondition(disk.condition().name())
                .setClusterId(text(disk.clusterId()))
                .setIncarnation(text(disk.incarnation()))
                .setLastLogTerm(disk.lastLog().term())
                .setLastLogIndex(disk.lastLog().index())
                .setMembership(MembershipCodec.toWire(disk.membership()))
                .setFormatOneVoters(disk.formatOneVoters())
                .setDamage(disk.damage());
        disk.history()
                .ifPresent(history -> wire.setHistoryId(history.id().toString())
                        .addAllAncestors(texts(history.ancestors()))
                        .addAllReplaced(texts(history.replaced())));
        disk.promise()
                .ifPresent(promise -> wire.setPromisedFounder(promise.founder().value())
                        .setPromisedHistoryId(promise.historyId().toString()));
        return wire.build();
    }

    private static DiskState fromWire(PeerMessages.NodeReport.Disk wire) {
        return new DiskState(
                DiskState.Condition.valueOf(wire.getCondition()),
                uuid(wire.getClusterId()),
                uuid(wire.getHistoryId())
                        .map(id -> new History(id, uuids(wire.getAncestorsList()), uuids(wire.getReplacedList()))),
                uuid(wire.getIncarnation()),
                new LogPosition(wire.getLastLogTerm(), wire.getLastLogIndex()),
                membership(wire.getMembership()),
                wire.getFormatOneVoters(),
                uuid(wire.getPromisedHistoryId()).map(id -> new Promise(new NodeId(wire.getPromisedFounder()), id)),
                Printable.of(wire.getDamage()));
    }

    private static PeerMessages.NodeReport.Raft toWire(RaftStatus raft) {
        return PeerMessages.NodeReport.Raft.newBuilder()
                .setLeading(raft.leading())
                .setTerm(raft.term())
                .addAllVoters(texts(raft.configuration().voters()))
                .addAllLearners(texts(raft.configuration().learners()))
                .addAllFormerVoters(texts(raft.configuration().formerVoters()))
                .setLastLogTerm(raft.lastLog().term())
                .setLastLogIndex(raft.lastLog().index())
                .setAppliedIndex(raft.appliedIndex())
                .setHeldTerm(raft.held().term())
                .setHeldIndex(raft.held().index())
                .setMembership(MembershipCodec.toWire(raft.membership()))
                .build();
    }

    private static RaftStatus fromWire(PeerMessages.NodeReport.Raft wire) {
        return new RaftStatus(
                wire.getLeading(),
                wire.getTerm(),
                new RaftConfiguration(
                        peers(wire.getVotersList()), peers(wire.getLearnersList()), peers(wire.getFormerVotersList())),
                new LogPosition(wire.getLastLogTerm(), wire.getLastLogIndex()),
                wire.getAppliedIndex(),
                membership(wire.getMembership()),
                new LogPosition(wire.getHeldTerm(), wire.getHeldIndex()));
    }

    private static Membership membership(ValueWire.Membership wire) {
        StrictWire.check(wire);
        return MembershipCodec.fromWire(wire);
    }

    private static String text(Optional<UUID> id) {
        return id.map(UUID::toString).orElse("");
    }

    private static List<String> texts(Collection<?> values) {
        return values.stream().map(Object::toString).toList();
    }

    private static Optional<UUID> uuid(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(UUID.fromString(text));
    }

    private static List<UUID> uuids(List<String> texts) {
        return texts.stream().map(UUID::fromString).toList();
    }

    private static Set<Peer> peers(List<String> texts) {
        return texts.stream().map(Peer::parse).collect(Collectors.toSet());
    }
}
