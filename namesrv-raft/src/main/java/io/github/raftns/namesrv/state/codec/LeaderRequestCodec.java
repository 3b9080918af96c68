package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.wire.LeaderRequestWire;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.nio.ByteBuffer;

/** Encodes the requests that a node forwards to the leader. Called by replication; stateless, any thread. */
public final class LeaderRequestCodec {
    /** The format this release reads and writes. */
    public static final int FORMAT = 1;

    private LeaderRequestCodec() {}

    /** @throws CommandFormatException when a text holds half a surrogate pair */
    public static byte[] encode(LeaderRequest request) {
        LeaderRequestWire.LeaderRequestEnvelope.Builder envelope =
                LeaderRequestWire.LeaderRequestEnvelope.newBuilder().setFormat(FORMAT);
        switch (request) {
            case LeaderRequest.Register register -> {
                setArrival(envelope, register.arrival());
                if (register.base() == null) {
                    envelope.setRegister(RegistrationCodec.toWire(register.registration()));
                } else {
                    envelope.setDifference(LeaderRequestWire.Difference.newBuilder()
                            .setRegistration(RegistrationCodec.toWire(register.registration()))
                            .setBase(CommandCodec.toWire(register.base())));
                }
            }
            case LeaderRequest.Update update -> {
                setArrival(envelope, update.arrival());
                envelope.setUpdate(LeaderRequestWire.Update.newBuilder()
                        .setChanges(RegistrationCodec.toWire(update.changes()))
                        .setEpoch(update.epoch().index()));
            }
            case LeaderRequest.Offer offer ->
                envelope.setOffer(LeaderRequestWire.Offer.newBuilder()
                        .setBrokerName(offer.broker().name().value())
                        .setBrokerId(offer.broker().id().value())
                        .setFingerprintHigh(offer.fingerprintHigh())
                        .setFingerprintLow(offer.fingerprintLow()));
            case LeaderRequest.Confirm confirm -> {
                envelope.setConfirm(LeaderRequestWire.Confirm.newBuilder()
                        .setBrokerName(confirm.broker().name().value())
                        .setBrokerId(confirm.broker().id().value())
                        .setEpoch(confirm.epoch().index()));
                if (confirm.newConnection()) {
                    envelope.getConfirmBuilder().setNewConnection(true);
                }
            }
            case LeaderRequest.Direct direct -> {
                envelope.setDirect(CommandCodec.toWire(direct.command()));
                if (!direct.requester().isEmpty()) {
                    envelope.setRequester(StrictWire.text(direct.requester()));
                }
            }
        }
        return envelope.build().toByteArray();
    }

    /**
     * Reads all remaining bytes; the buffer's position is left as it is.
     *
     * @throws CommandFormatException when they are not exactly one request of this format
     */
    public static LeaderRequest decode(ByteBuffer bytes) {
        LeaderRequestWire.LeaderRequestEnvelope envelope =
                StrictWire.parse(LeaderRequestWire.LeaderRequestEnvelope.parser(), bytes, "controller request");
        try {
            return fromWire(envelope);
        } catch (IllegalArgumentException outOfRange) {
            throw new CommandFormatException(
                    "controller request holds an impossible value: " + outOfRange.getMessage(), outOfRange);
        }
    }

    private static void setArrival(LeaderRequestWire.LeaderRequestEnvelope.Builder envelope, Arrival arrival) {
        if (!arrival.equals(Arrival.USUAL)) {
            envelope.setArrival(LeaderRequestWire.Arrival.newBuilder()
                    .setNewConnection(arrival.newConnection())
                    .setNativeBroker(arrival.nativeBroker())
                    .setEndedDeletions(arrival.endedDeletions().value()));
        }
        if (!arrival.requester().isEmpty()) {
            envelope.setRequester(StrictWire.text(arrival.requester()));
        }
        if (arrival.sentAfter() != null) {
            envelope.getArrivalBuilder().setSentAfter(CommandCodec.toWire(arrival.sentAfter()));
        }
    }

    private static Arrival fromWire(LeaderRequestWire.Arrival wire, String requester) {
        return new Arrival(
                wire.getNewConnection(),
                wire.getNativeBroker(),
                new LogIndex(wire.getEndedDeletions()),
                wire.hasSentAfter() ? CommandCodec.fromWire(wire.getSentAfter()) : null,
                requester);
    }

    private static LeaderRequest update(LeaderRequestWire.Update wire, Arrival arrival) {
        return new LeaderRequest.Update(
                RegistrationCodec.fromWire(wire.getChanges()), new Epoch(wire.getEpoch()), arrival);
    }

    private static LeaderRequest difference(LeaderRequestWire.Difference wire, Arrival arrival) {
        return new LeaderRequest.Register(
                RegistrationCodec.fromWire(wire.getRegistration()), CommandCodec.fromWire(wire.getBase()), arrival);
    }

    private static LeaderRequest offer(LeaderRequestWire.Offer wire) {
        return new LeaderRequest.Offer(
                ValueCodec.key(wire.getBrokerName(), wire.getBrokerId()),
                wire.getFingerprintHigh(),
                wire.getFingerprintLow());
    }

    private static LeaderRequest confirm(LeaderRequestWire.Confirm wire) {
        return new LeaderRequest.Confirm(
                ValueCodec.key(wire.getBrokerName(), wire.getBrokerId()),
                new Epoch(wire.getEpoch()),
                StrictWire.flag(wire.hasNewConnection(), wire.getNewConnection(), "Confirm.new_connection"));
    }

    private static LeaderRequest fromWire(LeaderRequestWire.LeaderRequestEnvelope envelope) {
        Arrival arrival =
                envelope.hasArrival() ? fromWire(envelope.getArrival(), envelope.getRequester()) : Arrival.USUAL;
        return switch (envelope.getRequestCase()) {
            case REGISTER ->
                new LeaderRequest.Register(RegistrationCodec.fromWire(envelope.getRegister()), null, arrival);
            case UPDATE -> update(envelope.getUpdate(), arrival);
            case DIFFERENCE -> difference(envelope.getDifference(), arrival);
            case OFFER -> offer(envelope.getOffer());
            case CONFIRM -> confirm(envelope.getConfirm());
            case DIRECT ->
                new LeaderRequest.Direct(CommandCodec.fromWire(envelope.getDirect()), envelope.getRequester());
            case REQUEST_NOT_SET -> throw new CommandFormatException("LeaderRequestEnvelope holds no request");
        };
    }
}
