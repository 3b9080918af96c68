package io.github.raftns.namesrv.command;

import io.github.raftns.namesrv.wire.IntentWire;
import io.github.raftns.rpc.model.Epoch;
import java.nio.ByteBuffer;

/** Intents as the bytes a node forwards to the leader. Called by replication; stateless, any thread. */
public final class ControllerRequestCodec {
    /** The format this release reads and writes. */
    public static final int FORMAT = 1;

    private ControllerRequestCodec() {}

    /** @throws CommandFormatException when a text holds half a surrogate pair */
    public static byte[] encode(ControllerRequest request) {
        IntentWire.IntentEnvelope.Builder envelope =
                IntentWire.IntentEnvelope.newBuilder().setFormat(FORMAT);
        if (request instanceof ControllerRequest.Register register) {
            if (register.wording() != null) {
                envelope.setWorded(IntentWire.Worded.newBuilder()
                        .setRegistration(RegistrationCodec.toWire(register.registration()))
                        .setWording(toWire(register.wording())));
            } else if (register.base() == null) {
                envelope.setRegister(RegistrationCodec.toWire(register.registration()));
            } else {
                envelope.setDifference(IntentWire.Difference.newBuilder()
                        .setRegistration(RegistrationCodec.toWire(register.registration()))
                        .setJudgedBase(CommandCodec.toWire(register.base())));
            }
        } else if (request instanceof ControllerRequest.Update update) {
            envelope.setUpdate(IntentWire.Update.newBuilder()
                    .setChanges(RegistrationCodec.toWire(update.changes()))
                    .setEpoch(update.epoch().index()));
        } else if (request instanceof ControllerRequest.Offer offer) {
            envelope.setOffer(IntentWire.Offer.newBuilder()
                    .setBrokerName(offer.broker().name().value())
                    .setBrokerId(offer.broker().id().value())
                    .setWording(toWire(offer.wording())));
        } else if (request instanceof ControllerRequest.Confirm confirm) {
            envelope.setConfirm(IntentWire.Standing.newBuilder()
                    .setBrokerName(confirm.broker().name().value())
                    .setBrokerId(confirm.broker().id().value())
                    .setEpoch(confirm.epoch().index()));
        } else {
            envelope.setDirect(CommandCodec.toWire(((ControllerRequest.Direct) request).command()));
        }
        return envelope.build().toByteArray();
    }

    /**
     * Reads all remaining bytes; the buffer's position is left as it is.
     *
     * @throws CommandFormatException when they are not exactly one intent of this format
     */
    public static ControllerRequest decode(ByteBuffer bytes) {
        IntentWire.IntentEnvelope envelope = StrictWire.parse(IntentWire.IntentEnvelope.parser(), bytes, "intent");
        try {
            return fromWire(envelope);
        } catch (IllegalArgumentException outOfRange) {
            throw new CommandFormatException(
                    "intent holds an impossible value: " + outOfRange.getMessage(), outOfRange);
        }
    }

    private static ControllerRequest update(IntentWire.Update wire) {
        StrictWire.known(wire);
        StrictWire.present(wire.hasChanges(), "Update.changes");
        StrictWire.present(wire.hasEpoch(), "Update.epoch");
        return new ControllerRequest.Update(RegistrationCodec.fromWire(wire.getChanges()), new Epoch(wire.getEpoch()));
    }

    private static ControllerRequest difference(IntentWire.Difference wire) {
        StrictWire.known(wire);
        StrictWire.present(wire.hasRegistration(), "Difference.registration");
        StrictWire.present(wire.hasJudgedBase(), "Difference.judged_base");
        return new ControllerRequest.Register(
                RegistrationCodec.fromWire(wire.getRegistration()), CommandCodec.fromWire(wire.getJudgedBase()));
    }

    private static IntentWire.Wording toWire(RegistrationHash hash) {
        return IntentWire.Wording.newBuilder()
                .setHigh(hash.high())
                .setLow(hash.low())
                .build();
    }

    private static RegistrationHash fromWire(IntentWire.Wording wire) {
        StrictWire.known(wire);
        StrictWire.present(wire.hasHigh(), "Wording.high");
        StrictWire.present(wire.hasLow(), "Wording.low");
        return new RegistrationHash(wire.getHigh(), wire.getLow());
    }

    private static ControllerRequest worded(IntentWire.Worded wire) {
        StrictWire.known(wire);
        StrictWire.present(wire.hasRegistration(), "Worded.registration");
        StrictWire.present(wire.hasWording(), "Worded.wording");
        return new ControllerRequest.Register(
                RegistrationCodec.fromWire(wire.getRegistration()), null, fromWire(wire.getWording()));
    }

    private static ControllerRequest offer(IntentWire.Offer wire) {
        StrictWire.known(wire);
        StrictWire.present(wire.hasBrokerName(), "Offer.broker_name");
        StrictWire.present(wire.hasBrokerId(), "Offer.broker_id");
        StrictWire.present(wire.hasWording(), "Offer.wording");
        return new ControllerRequest.Offer(
                ValueCodec.key(wire.getBrokerName(), wire.getBrokerId()), fromWire(wire.getWording()));
    }

    private static ControllerRequest confirm(IntentWire.Standing wire) {
        StrictWire.known(wire);
        StrictWire.present(wire.hasBrokerName(), "Standing.broker_name");
        StrictWire.present(wire.hasBrokerId(), "Standing.broker_id");
        StrictWire.present(wire.hasEpoch(), "Standing.epoch");
        return new ControllerRequest.Confirm(
                ValueCodec.key(wire.getBrokerName(), wire.getBrokerId()), new Epoch(wire.getEpoch()));
    }

    private static ControllerRequest fromWire(IntentWire.IntentEnvelope envelope) {
        StrictWire.format(envelope.hasFormat(), envelope.getFormat(), FORMAT, "IntentEnvelope");
        StrictWire.known(envelope);
        return switch (envelope.getIntentCase()) {
            case REGISTER -> new ControllerRequest.Register(RegistrationCodec.fromWire(envelope.getRegister()));
            case UPDATE -> update(envelope.getUpdate());
            case DIFFERENCE -> difference(envelope.getDifference());
            case WORDED -> worded(envelope.getWorded());
            case OFFER -> offer(envelope.getOffer());
            case CONFIRM -> confirm(envelope.getConfirm());
            case DIRECT -> new ControllerRequest.Direct(CommandCodec.fromWire(envelope.getDirect()));
            case INTENT_NOT_SET -> throw new CommandFormatException("IntentEnvelope holds no intent");
        };
    }
}
