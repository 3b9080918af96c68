package io.github.raftns.namesrv.replication.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReport;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.stream.Stream;

/**
 * Encodes heartbeat reports and their results as protobuf. Stateless. Decoding throws {@link IllegalArgumentException}.
 */
final class HeartbeatReportCodec {
    private HeartbeatReportCodec() {}

    static byte[] encode(HeartbeatReport report) {
        PeerMessages.HeartbeatReport.Builder message =
                PeerMessages.HeartbeatReport.newBuilder().setFrom(report.from().value());
        for (HeartbeatReport.Contact contact : report.contacts()) {
            message.addContacts(entry(contact.broker(), contact.epoch(), contact.ageMillis()));
        }
        for (HeartbeatReport.Disconnected disconnect : report.disconnects()) {
            PeerMessages.HeartbeatReport.Entry.Builder entry = entry(
                            disconnect.broker(), disconnect.epoch(), disconnect.ageMillis())
                    .setPeriodMillis(disconnect.periodMillis());
            if (disconnect.counts()) {
                message.addDisconnects(entry);
            } else {
                message.addUncountedDisconnects(entry);
            }
        }
        return message.build().toByteArray();
    }

    static HeartbeatReport decodeReport(byte[] bytes) {
        try {
            PeerMessages.HeartbeatReport message = PeerMessages.HeartbeatReport.parseFrom(bytes);
            return new HeartbeatReport(
                    new NodeId(message.getFrom()),
                    message.getContactsList().stream()
                            .map(HeartbeatReportCodec::contact)
                            .toList(),
                    Stream.concat(
                                    message.getDisconnectsList().stream().map(entry -> disconnect(entry, true)),
                                    message.getUncountedDisconnectsList().stream()
                                            .map(entry -> disconnect(entry, false)))
                            .toList());
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException("not a heartbeat report", broken);
        }
    }

    private static PeerMessages.HeartbeatReport.Entry.Builder entry(BrokerKey broker, Epoch epoch, long ageMillis) {
        return PeerMessages.HeartbeatReport.Entry.newBuilder()
                .setBrokerName(broker.name().value())
                .setBrokerId(broker.id().value())
                .setEpoch(epoch.index())
                .setAgeMillis(ageMillis);
    }

    private static PeerRegistration registration(PeerMessages.HeartbeatReport.Entry message) {
        return PeerRegistration.of(message.getBrokerName(), message.getBrokerId(), message.getEpoch());
    }

    private static HeartbeatReport.Contact contact(PeerMessages.HeartbeatReport.Entry message) {
        PeerRegistration registration = registration(message);
        return new HeartbeatReport.Contact(registration.broker(), registration.epoch(), message.getAgeMillis());
    }

    private static HeartbeatReport.Disconnected disconnect(PeerMessages.HeartbeatReport.Entry message, boolean counts) {
        PeerRegistration registration = registration(message);
        return new HeartbeatReport.Disconnected(
                registration.broker(), registration.epoch(), message.getAgeMillis(), message.getPeriodMillis(), counts);
    }

    static byte[] encode(HeartbeatReportResult reply) {
        return PeerMessages.HeartbeatReportResult.newBuilder()
                .setAccepted(reply.accepted())
                .setTerm(reply.term().number())
                .setLeaderIndex(reply.leaderIndex().value())
                .build()
                .toByteArray();
    }

    static HeartbeatReportResult decodeReply(byte[] bytes) {
        try {
            PeerMessages.HeartbeatReportResult message = PeerMessages.HeartbeatReportResult.parseFrom(bytes);
            return new HeartbeatReportResult(
                    message.getAccepted(), new Term(message.getTerm()), new LogIndex(message.getLeaderIndex()));
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException("not a reply to a report", broken);
        }
    }
}
