package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.ClusterTopicsRequest;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.GetKvRequest;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.InvalidRequest;
import io.github.raftns.rpc.message.ListKvRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.MemberGroupRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.ReadConfigRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.SystemTopicsRequest;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.message.UnsupportedRequest;
import io.github.raftns.rpc.message.UpdateConfigRequest;
import io.github.raftns.rpc.message.WriteRequest;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;

/**
 * Decodes a received frame into a typed {@link Request}, by a switch on its request code; a new code needs a case there
 * (see {@link Request}). It never throws: an unknown code becomes an {@link UnsupportedRequest}, so every frame can be
 * answered. Called by the server on event loops; stateless.
 *
 * <p>Stock accepts requests without their required fields and mostly answers success; here they become
 * {@link InvalidRequest}. Booleans are lenient as stock's are; a number that cannot be read is invalid even where the
 * field is optional.
 */
public final class RequestDecoder {
    /** The ordinal of V4_9_4, from which on clients get standard JSON. */
    private static final int STANDARD_JSON_VERSION = 401;

    private RequestDecoder() {}

    public static RequestHeader header(FrameHeader header) {
        return new RequestHeader(
                header.code(),
                header.language(),
                header.version(),
                header.opaque(),
                header.isOneway(),
                header.form(),
                extensions(header.extFields()));
    }

    /**
     * Returns the native ext-fields, or null for a stock request. If they are unreadable, {@link #request} returns an
     * {@link InvalidRequest}, and the value returned here is a placeholder.
     */
    private static Extensions extensions(ExtFields fields) {
        if (!isExtended(fields)) {
            return null;
        }
        try {
            return ExtensionDecoder.read(new FieldReader(fields));
        } catch (InvalidField told) {
            return Extensions.PLAIN;
        }
    }

    private static boolean isExtended(ExtFields fields) {
        return fields.get(ExtensionFields.REQUEST) != null;
    }

    /** Returns the undecoded request, for a proxy to relay. The body is a copy. */
    public static IncomingRequest asSent(Frame frame) {
        return new IncomingRequest(
                frame.header().code(),
                frame.header().extFields().toMap(),
                EncodedBody.copyOf(frame.body().nioBuffer()));
    }

    /** Decodes the request. The body of a registration is a view of the frame's buffer. */
    public static Request request(Frame frame) {
        return request(frame, isExtended(frame.header().extFields()));
    }

    /** @param extended whether the request is from a native client, as {@link #header} has already found */
    public static Request request(Frame frame, boolean extended) {
        FrameHeader header = frame.header();
        FieldReader fields = new FieldReader(header.extFields());
        try {
            if (extended) {
                ExtensionDecoder.read(fields);
            }
            Request request = decoded(header, extended, fields, frame.body());
            return request instanceof WriteRequest write && fields.saysSession()
                    ? new SequencedRequest(fields.writeNumber(), write)
                    : request;
        } catch (InvalidField problem) {
            return new InvalidRequest(header.code(), problem.getMessage());
        }
    }

    private static Request decoded(FrameHeader header, boolean extended, FieldReader fields, ByteBuf body)
            throws InvalidField {
        return switch (header.code()) {
            case RequestCode.LOOKUP_ROUTE -> lookup(header, extended, fields);
            case RequestCode.REGISTER_BROKER -> registration(fields, body);
            case RequestCode.UNREGISTER_BROKER -> new UnregisterBrokerRequest(fields.broker());
            case RequestCode.CLUSTER_INFO -> new ClusterInfoRequest();
            case RequestCode.ALL_TOPICS -> new TopicListRequest(fields.brokerNameIfSaid());
            case RequestCode.QUERY_DATA_VERSION -> new QueryDataVersionRequest(fields.broker(), dataVersion(body));
            case RequestCode.MEMBER_GROUP -> new MemberGroupRequest(fields.cluster(), fields.brokerName());
            case RequestCode.HEARTBEAT ->
                new HeartbeatRequest(fields.cluster(), fields.brokerName(), fields.brokerAddress());
            case RequestCode.PUT_KV -> new PutKvRequest(fields.kvKey(), fields.kvValue());
            case RequestCode.GET_KV -> new GetKvRequest(fields.kvKey());
            case RequestCode.DELETE_KV -> new DeleteKvRequest(fields.kvKey());
            case RequestCode.LIST_KV -> new ListKvRequest(fields.kvNamespace());
            case RequestCode.WIPE_WRITE_PERMISSION -> new ChangePermissionRequest(fields.brokerName(), false);
            case RequestCode.ADD_WRITE_PERMISSION -> new ChangePermissionRequest(fields.brokerName(), true);
            case RequestCode.DELETE_TOPIC -> new DeleteTopicRequest(fields.topic(), fields.clusterIfSaid());
            case RequestCode.REGISTER_TOPIC -> new RegisterTopicRequest(fields.topic(), queues(body));
            case RequestCode.CLUSTER_TOPICS -> new ClusterTopicsRequest(fields.named("cluster", ClusterName::new));
            case RequestCode.SYSTEM_TOPICS -> new SystemTopicsRequest();
            case RequestCode.UNIT_TOPICS -> new UnitTopicsRequest(UnitTopicsRequest.Kind.UNIT_TOPICS);
            case RequestCode.UNIT_SUBSCRIBED_TOPICS -> new UnitTopicsRequest(UnitTopicsRequest.Kind.UNIT_SUBSCRIBED);
            case RequestCode.UNIT_SUBSCRIBED_NOT_UNIT_TOPICS ->
                new UnitTopicsRequest(UnitTopicsRequest.Kind.UNIT_SUBSCRIBED_NOT_UNIT);
            case RequestCode.UPDATE_CONFIG -> new UpdateConfigRequest(properties(body));
            case RequestCode.READ_CONFIG -> new ReadConfigRequest();
            case RequestCode.NODE_STATUS,
                    RequestCode.DIGEST_AT,
                    RequestCode.BROKER_TABLE,
                    RequestCode.COMPARE_STATE,
                    RequestCode.RECOUNT,
                    RequestCode.RECOUNT_BUCKET,
                    RequestCode.KV_NAMESPACES,
                    RequestCode.EXPLAIN_TOPIC,
                    RequestCode.LIST_EVENTS,
                    RequestCode.LIST_FAILED_LOOKUPS,
                    RequestCode.DRAIN_BROKER,
                    RequestCode.REPLACE_OUTER_ADDRESS,
                    RequestCode.OPERATE_FAILOVER,
                    RequestCode.ADMINISTER_FAILOVER,
                    RequestCode.LIST_CLIENTS,
                    RequestCode.WATCH,
                    RequestCode.END_WATCH,
                    RequestCode.ADMINISTER_CLUSTER,
                    RequestCode.FIND_TOKEN,
                    RequestCode.OPEN_SESSION,
                    RequestCode.CLOSE_SESSION,
                    RequestCode.LOOKUP_TOPICS -> nativeRequest(header.code(), body);
            default -> new UnsupportedRequest(header.code());
        };
    }

    private static NativeRequest nativeRequest(int code, ByteBuf body) throws InvalidField {
        int bytesMax = NativeRequest.bodyBytesMax(code);
        if (body.readableBytes() > bytesMax) {
            throw new InvalidField(
                    "body has " + body.readableBytes() + " bytes, at most " + bytesMax + " are accepted");
        }
        return new NativeRequest(code, EncodedBody.copyOf(body.nioBuffer()));
    }

    private static LookupRouteRequest lookup(FrameHeader header, boolean extended, FieldReader fields)
            throws InvalidField {
        // A native client may relay the lookup for a stock client that reads only legacy JSON.
        boolean readsLegacyJson = extended && fields.has(ExtensionFields.LEGACY_JSON);
        boolean standardJson = (header.version() >= STANDARD_JSON_VERSION && !readsLegacyJson)
                || fields.flag("acceptStandardJsonOnly");
        String zone = fields.flag("__ZONE_MODE") ? fields.text("__ZONE_NAME") : null;
        return new LookupRouteRequest(fields.topic(), standardJson, zone);
    }

    private static RegisterBrokerRequest registration(FieldReader fields, ByteBuf body) throws InvalidField {
        long timeoutMillis = fields.number("heartbeatTimeoutMillis", 0);
        if (timeoutMillis < 0) {
            throw new InvalidField("heartbeatTimeoutMillis is " + timeoutMillis + ", expected 0 or more");
        }
        long crc = fields.number("bodyCrc32", 0);
        if (crc < 0 || crc > Integer.MAX_VALUE) {
            throw new InvalidField("bodyCrc32 is " + crc + ", expected 0.." + Integer.MAX_VALUE);
        }
        ByteBuffer view = body.nioBuffer().asReadOnlyBuffer();
        return new RegisterBrokerRequest(
                fields.broker(),
                fields.text("haServerAddr"),
                timeoutMillis,
                actingMaster(fields),
                fields.text("__ZONE_NAME"),
                fields.flag("compressed"),
                (int) crc,
                view);
    }

    private static ActingMaster actingMaster(FieldReader fields) {
        if (!fields.has("enableActingMaster")) {
            return ActingMaster.UNSAID;
        }
        return fields.flag("enableActingMaster") ? ActingMaster.ENABLED : ActingMaster.DISABLED;
    }

    private static List<RouteQueues> queues(ByteBuf body) throws InvalidField {
        try {
            return TopicQueuesBody.decode(body.nioBuffer());
        } catch (BodyException problem) {
            throw new InvalidField("body: " + problem.getMessage());
        }
    }

    private static SortedMap<String, String> properties(ByteBuf body) throws InvalidField {
        try {
            return PropertiesBody.decode(body.nioBuffer());
        } catch (BodyException problem) {
            throw new InvalidField("body: " + problem.getMessage());
        }
    }

    private static DataVersion dataVersion(ByteBuf body) throws InvalidField {
        try {
            return DataVersionBody.decode(body.nioBuffer());
        } catch (BodyException problem) {
            throw new InvalidField("body: " + problem.getMessage());
        }
    }
}
