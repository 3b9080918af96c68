package io.github.raftns.namesrv.replication.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.leadership.LivenessQuery;
import io.github.raftns.namesrv.replication.leadership.LivenessReply;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.Term;

/**
 * Encodes liveness queries and their replies as protobuf. Stateless. Decoding throws {@link IllegalArgumentException}.
 */
final class LivenessQueryCodec {
    private LivenessQueryCodec() {}

    static byte[] encode(LivenessQuery query) {
        PeerMessages.LivenessQuery.Builder message = PeerMessages.LivenessQuery.newBuilder()
                .setFrom(query.from().value())
                .setTerm(query.term().number());
        for (LivenessQuery.Suspect suspect : query.suspects()) {
            PeerMessages.LivenessQuery.Suspect.Builder wire = PeerMessages.LivenessQuery.Suspect.newBuilder()
                    .setRegistration(new PeerRegistration(suspect.broker(), suspect.epoch()).message())
                    .setDial(suspect.dial());
            if (suspect.formerProcessAt() != null) {
                wire.setFormerProcessAt(suspect.formerProcessAt().value());
            }
            message.addSuspect(wire);
        }
        return message.build().toByteArray();
    }

    static LivenessQuery decodeQuery(byte[] bytes) {
        try {
            PeerMessages.LivenessQuery message = PeerMessages.LivenessQuery.parseFrom(bytes);
            return new LivenessQuery(
                    new NodeId(message.getFrom()),
                    new Term(message.getTerm()),
                    message.getSuspectList().stream()
                            .map(LivenessQueryCodec::suspect)
                            .toList());
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException("not a liveness query", broken);
        }
    }

    private static LivenessQuery.Suspect suspect(PeerMessages.LivenessQuery.Suspect message) {
        PeerRegistration registration = PeerRegistration.of(message.getRegistration());
        return new LivenessQuery.Suspect(
                registration.broker(),
                registration.epoch(),
                message.getDial(),
                message.hasFormerProcessAt() ? new BrokerAddress(message.getFormerProcessAt()) : null);
    }

    static byte[] encode(LivenessReply reply) {
        PeerMessages.LivenessReply.Builder message =
                PeerMessages.LivenessReply.newBuilder().setFrom(reply.from().value());
        for (LivenessReply.Observation observation : reply.observations()) {
            PeerMessages.LivenessReply.Observation.Builder wire = PeerMessages.LivenessReply.Observation.newBuilder()
                    .setRegistration(new PeerRegistration(observation.broker(), observation.epoch()).message())
                    .setChannels(observation.channels())
                    .setReachable(observation.answers());
            if (observation.contactAgeMillis() >= 0) {
                wire.setContactAgeMillis(observation.contactAgeMillis())
                        .setContactAgeMaxMillis(observation.contactAgeMaxMillis());
            }
            message.addObservations(wire);
        }
        return message.build().toByteArray();
    }

    static LivenessReply decodeReply(byte[] bytes) {
        try {
            PeerMessages.LivenessReply message = PeerMessages.LivenessReply.parseFrom(bytes);
            return new LivenessReply(
                    new NodeId(message.getFrom()),
                    message.getObservationsList().stream()
                            .map(LivenessQueryCodec::observation)
                            .toList());
        } catch (InvalidProtocolBufferException broken) {
            throw new IllegalArgumentException("not a liveness reply", broken);
        }
    }

    private static LivenessReply.Observation observation(PeerMessages.LivenessReply.Observation message) {
        PeerRegistration registration = PeerRegistration.of(message.getRegistration());
        if (message.getContactAgeMillis() < 0 || message.getContactAgeMaxMillis() < 0 || message.getChannels() < 0) {
            throw new IllegalArgumentException("a liveness reply with a number that is out of range");
        }
        long contactAge = message.hasContactAgeMillis() ? message.getContactAgeMillis() : -1;
        return new LivenessReply.Observation(
                registration.broker(),
                registration.epoch(),
                contactAge,
                message.hasContactAgeMaxMillis() ? message.getContactAgeMaxMillis() : contactAge,
                message.getChannels(),
                message.getReachable());
    }
}
