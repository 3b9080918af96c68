package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/**
 * Decodes the requests of RocketMQ's controller protocol. Stateless.
 *
 * <p>It reads the two bodies token by token, because the mapper's first use would stop an event loop that serves
 * lookups and brokers' heartbeats for up to half a second, perhaps in the middle of a failover.
 */
public final class ControllerRequests {
    /** The body limit. It fits the names of thousands of groups, and is low because event loops parse the body. */
    private static final int BODY_BYTES_MAX = 256 << 10;

    /** The heartbeat timeout of a broker that announces none. */
    public static final long DEFAULT_TIMEOUT_MILLIS = 10_000;

    private ControllerRequests() {}

    /**
     * Returns empty if the code is not that of a request about groups.
     *
     * @throws IllegalArgumentException if the request is malformed; the message says why
     */
    public static Optional<FailoverRequest> decode(IncomingRequest sent) {
        try {
            BodyException.checkSize("the body", sent.body().buffer(), BODY_BYTES_MAX);
            return Optional.ofNullable(read(sent, new FieldReader(ExtFields.of(sent.extFields()))))
                    .map(FailoverRequest.Builder::build);
        } catch (InvalidField | BodyException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        } catch (JacksonException notJson) {
            throw new IllegalArgumentException("the body is not readable JSON: " + JsonProblem.of(notJson), notJson);
        }
    }

    /** @throws IllegalArgumentException if the request is malformed; the message says why */
    public static FailoverHeartbeat heartbeat(IncomingRequest sent) {
        FieldReader fields = new FieldReader(ExtFields.of(sent.extFields()));
        try {
            long timeoutMillis = fields.number("heartbeatTimeoutMills", 0);
            return FailoverHeartbeat.newBuilder()
                    .setBroker(fields.brokerName().value())
                    .setCluster(fields.cluster().value())
                    .setId(fields.number("brokerId"))
                    .setAddress(fields.brokerAddress().value())
                    .setEpoch(JsonValues.integer(fields.number("epoch", -1), "epoch"))
                    .setMaxOffset(fields.number("maxOffset", -1))
                    .setConfirmOffset(fields.number("confirmOffset", 0))
                    .setPriority(JsonValues.integer(
                            fields.number("electionPriority", Integer.MAX_VALUE), "electionPriority"))
                    .setTimeoutMillis(
                            timeoutMillis > 0 ? Math.min(timeoutMillis, Integer.MAX_VALUE) : DEFAULT_TIMEOUT_MILLIS)
                    .build();
        } catch (InvalidField | BodyException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    private static FailoverRequest.Builder read(IncomingRequest sent, FieldReader fields)
            throws InvalidField, BodyException {
        return switch (sent.code()) {
            case ControllerCode.GET_SYNC_STATE_DATA ->
                FailoverRequest.newBuilder().setKind(Kind.LIST).addAllNames(names(sent.body()));
            case ControllerCode.GET_REPLICA_INFO -> about(Kind.READ, fields);
            case ControllerCode.GET_NEXT_BROKER_ID -> inCluster(Kind.NEXT_ID, fields);
            case ControllerCode.APPLY_BROKER_ID ->
                inCluster(Kind.CLAIM_ID, fields)
                        .setId(fields.number("appliedBrokerId"))
                        .setAddress(fields.named("registerCheckCode", code -> new BrokerAddress(code.split(";", 2)[0]))
                                .value())
                        .setCheckCode(fields.text("registerCheckCode"));
            case ControllerCode.REGISTER_BROKER ->
                inCluster(Kind.REGISTER, fields)
                        .setId(fields.number("brokerId"))
                        .setAddress(fields.named("brokerAddress", BrokerAddress::new)
                                .value());
            case ControllerCode.ELECT_MASTER ->
                about(fields.flag("designateElect") ? Kind.DESIGNATE : Kind.ASK_FOR_ELECTION, fields)
                        .setId(fields.number("brokerId"));
            case ControllerCode.ALTER_SYNC_STATE_SET ->
                withSet(sent.body(), about(Kind.CHANGE_SET, fields))
                        .setId(fields.number("masterBrokerId"))
                        .setMasterEpoch(JsonValues.integer(fields.number("masterEpoch"), "masterEpoch"));
            case ControllerCode.CLEAN_BROKER_DATA ->
                about(Kind.CLEAN, fields)
                        .addAllIds(idsToClean(fields))
                        .setEvenIfAlive(fields.flag("isCleanLivingBroker"));
            default -> null;
        };
    }

    private static FailoverRequest.Builder about(Kind kind, FieldReader fields) throws InvalidField {
        return FailoverRequest.newBuilder()
                .setKind(kind)
                .setBroker(fields.brokerName().value());
    }

    private static FailoverRequest.Builder inCluster(Kind kind, FieldReader fields) throws InvalidField {
        return about(kind, fields).setCluster(fields.cluster().value());
    }

    private static List<Long> idsToClean(FieldReader fields) throws InvalidField {
        String text = fields.text("brokerControllerIdsToClean");
        if (text == null) {
            return List.of();
        }
        if (!text.matches("\\d{1,18}(;\\d{1,18})*+;?")) {
            throw new InvalidField(
                    "brokerControllerIdsToClean is '" + Printable.excerpt(text) + "', expected ids such as 1;2");
        }
        return Stream.of(text.split(";")).map(Long::valueOf).toList();
    }

    private static List<String> names(EncodedBody body) throws BodyException {
        try (JsonParser parser = LenientJson.body(new BufferInput(body.buffer()))) {
            return parser.nextToken() == null ? List.of() : TextListJson.read(parser, "broker names");
        }
    }

    private static FailoverRequest.Builder withSet(EncodedBody body, FailoverRequest.Builder request)
            throws BodyException {
        return JsonBody.read(body.buffer(), "the in-sync replicas", parser -> {
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                switch (name) {
                    case "syncStateSet" ->
                        TextListJson.read(parser, name).forEach(id -> request.addIds(Long.parseLong(id)));
                    case "syncStateSetEpoch" -> request.setSyncStateSetEpoch(JsonValues.integer(parser, name, 0));
                    default -> parser.skipChildren();
                }
            }
            return request;
        });
    }
}
