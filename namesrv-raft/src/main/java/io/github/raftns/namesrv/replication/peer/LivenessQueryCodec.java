package io.github.raftns.namesrv.replication.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.leadership.LivenessQuery;
import io.github.raftns.namesrv.leadership.LivenessReply;
import io.github.raftns.namesrv.leadership.NodeId;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.rpc.model.Term;

/** Inquiries and testimonies as protobuf. Stateless. Decoding throws {@link IllegalArgumentException}. */
final class LivenessQueryCodec {
    private LivenessQueryCodec() {}

    static byte[] encode(LivenessQuery query) {
        PeerMessages.Inquiry.Builder message = PeerMessages.Inquiry.newBuilder()
                .setFrom(query.from().value())
                .setTerm(query.term().number());
        for (LivenessQuery.Suspect suspect : query.suspects()) {
            message.addSuspect(PeerMessages.Inquiry.Suspect.newBuilder()
                    .setRegistration(new PeerRegistration(suspect.broker(), suspect.epoch()).message())
                    .setDial(suspect.dial()));
        }
        return message.build().toByteArray();
    }

    static LivenessQuery decodeInquiry(byte[] bytes) {
        try {
            PeerMessages.Inquiry message = PeerMessages.Inquiry.parseFrom(bytes);
            return new LivenessQuery(
                    new NodeId(message.getFrom()),
                    new Term(message.getTerm()),
                    message.getSuspectList().stream()
                            .map(LivenessQueryCodec::suspect)
                            .toList());
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException("not an inquiry", broken);
        }
    }

    private static LivenessQuery.Suspect suspect(PeerMessages.Inquiry.Suspect message) {
        PeerRegistration registration = PeerRegistration.of(message.getRegistration());
        return new LivenessQuery.Suspect(registration.broker(), registration.epoch(), message.getDial());
    }

    static byte[] encode(LivenessReply reply) {
        PeerMessages.Testimony.Builder message =
                PeerMessages.Testimony.newBuilder().setFrom(reply.from().value());
        for (LivenessReply.Observation statement : reply.observations()) {
            PeerMessages.Testimony.Statement.Builder said = PeerMessages.Testimony.Statement.newBuilder()
                    .setRegistration(new PeerRegistration(statement.broker(), statement.epoch()).message())
                    .setChannels(statement.channels())
                    .setAnswers(statement.answers());
            if (statement.contactAgeMillis() >= 0) {
                said.setHeardAgeMillis(statement.contactAgeMillis())
                        .setHeardOldestMillis(statement.contactAgeMaxMillis());
            }
            message.addStatement(said);
        }
        return message.build().toByteArray();
    }

    static LivenessReply decodeTestimony(byte[] bytes) {
        try {
            PeerMessages.Testimony message = PeerMessages.Testimony.parseFrom(bytes);
            return new LivenessReply(
                    new NodeId(message.getFrom()),
                    message.getStatementList().stream()
                            .map(LivenessQueryCodec::statement)
                            .toList());
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException("not a testimony", broken);
        }
    }

    private static LivenessReply.Observation statement(PeerMessages.Testimony.Statement message) {
        PeerRegistration registration = PeerRegistration.of(message.getRegistration());
        if (message.getHeardAgeMillis() < 0 || message.getHeardOldestMillis() < 0 || message.getChannels() < 0) {
            throw new IllegalArgumentException("a testimony with a number that is out of range");
        }
        long heardAge = message.hasHeardAgeMillis() ? message.getHeardAgeMillis() : -1;
        return new LivenessReply.Observation(
                registration.broker(),
                registration.epoch(),
                heardAge,
                message.hasHeardOldestMillis() ? message.getHeardOldestMillis() : heardAge,
                message.getChannels(),
                message.getAnswers());
    }
}
