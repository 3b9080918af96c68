package io.github.raftns.namesrv.replication.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.leadership.HeartbeatReport;
import io.github.raftns.namesrv.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.leadership.NodeId;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;

/**
 * Reports of signs of life and their replies as protobuf. Stateless. Decoding throws {@link IllegalArgumentException}.
 */
final class HeartbeatReportCodec {
    private HeartbeatReportCodec() {}

    static byte[] encode(HeartbeatReport report) {
        PeerMessages.Signs.Builder message =
                PeerMessages.Signs.newBuilder().setFrom(report.from().value());
        for (HeartbeatReport.Contact heard : report.contacts()) {
            message.addHeard(sign(heard.broker(), heard.epoch(), heard.ageMillis()));
        }
        for (HeartbeatReport.Disconnected hungUp : report.disconnects()) {
            message.addHungUp(sign(hungUp.broker(), hungUp.epoch(), hungUp.ageMillis()));
        }
        return message.build().toByteArray();
    }

    static HeartbeatReport decodeSigns(byte[] bytes) {
        try {
            PeerMessages.Signs message = PeerMessages.Signs.parseFrom(bytes);
            return new HeartbeatReport(
                    new NodeId(message.getFrom()),
                    message.getHeardList().stream()
                            .map(HeartbeatReportCodec::heard)
                            .toList(),
                    message.getHungUpList().stream()
                            .map(HeartbeatReportCodec::hungUp)
                            .toList());
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException("not a report of signs of life", broken);
        }
    }

    private static PeerMessages.Signs.Sign sign(BrokerKey broker, Epoch epoch, long ageMillis) {
        return PeerMessages.Signs.Sign.newBuilder()
                .setBrokerName(broker.name().value())
                .setBrokerId(broker.id().value())
                .setEpoch(epoch.index())
                .setAgeMillis(ageMillis)
                .build();
    }

    private static PeerRegistration registration(PeerMessages.Signs.Sign message) {
        return PeerRegistration.of(message.getBrokerName(), message.getBrokerId(), message.getEpoch());
    }

    private static HeartbeatReport.Contact heard(PeerMessages.Signs.Sign message) {
        PeerRegistration registration = registration(message);
        return new HeartbeatReport.Contact(registration.broker(), registration.epoch(), message.getAgeMillis());
    }

    private static HeartbeatReport.Disconnected hungUp(PeerMessages.Signs.Sign message) {
        PeerRegistration registration = registration(message);
        return new HeartbeatReport.Disconnected(registration.broker(), registration.epoch(), message.getAgeMillis());
    }

    static byte[] encode(HeartbeatReportResult reply) {
        return PeerMessages.SignsNoted.newBuilder()
                .setAccepted(reply.accepted())
                .setTerm(reply.term().number())
                .setLeaderIndex(reply.leaderIndex().value())
                .build()
                .toByteArray();
    }

    static HeartbeatReportResult decodeReply(byte[] bytes) {
        try {
            PeerMessages.SignsNoted message = PeerMessages.SignsNoted.parseFrom(bytes);
            return new HeartbeatReportResult(
                    message.getAccepted(), new Term(message.getTerm()), new LogIndex(message.getLeaderIndex()));
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException("not a reply to a report", broken);
        }
    }
}
