package io.github.raftns.cli.node;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.codec.BodyDialect;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.codec.PropertiesBody;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestText;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.BucketReply;
import io.github.raftns.rpc.wire.BucketRequest;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.ClientQuery;
import io.github.raftns.rpc.wire.CompareReply;
import io.github.raftns.rpc.wire.DigestReply;
import io.github.raftns.rpc.wire.DigestRequest;
import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.DrainRequest;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.FailedLookupList;
import io.github.raftns.rpc.wire.FailedLookupQuery;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.KvNamespaces;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RecountReply;
import io.github.raftns.rpc.wire.RecountRequest;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.ReplaceAddressReply;
import io.github.raftns.rpc.wire.ReplaceAddressRequest;
import io.github.raftns.rpc.wire.StatusRequest;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sends requests to one node, with a typed method for each. RocketMQ's own requests also work with a stock NameServer.
 * A method blocks until the reply comes, for at most the connector's timeout for each request ({@link
 * #RECOUNT_TIMEOUT_FACTOR} times that for recounts), unless it takes its own. Nothing is retried. The class is
 * thread-safe.
 */
public final class NodeConnection implements AutoCloseable {
    /** A recount reads every row. */
    public static final int RECOUNT_TIMEOUT_FACTOR = 10;

    private final HostPort address;
    private final RpcConnection connection;
    private final Duration timeout;
    private final boolean encrypted;
    private final NodeConnector.TokenSigner token;

    /** Sends one or more requests to a node, and returns the result. */
    public interface Call<T> {
        T sendTo(NodeConnection node) throws CallFailed;
    }

    NodeConnection(
            HostPort address,
            RpcConnection connection,
            Duration timeout,
            boolean encrypted,
            NodeConnector.TokenSigner token) {
        this.token = token;
        this.encrypted = encrypted;
        this.address = address;
        this.connection = connection;
        this.timeout = timeout;
    }

    public HostPort address() {
        return address;
    }

    /**
     * Tells a node from a stock NameServer, by the fields that a node adds to its reply to a stock request. A native
     * request would not work, because stock 4.x never answers an unknown code.
     */
    public boolean isNode() throws CallFailed {
        IncomingResponse response = send(
                RequestCode.GET_KV,
                fields(new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, "TBW102")),
                EncodedBody.EMPTY,
                timeout);
        if (response.code() != ResponseCode.QUERY_NOT_FOUND) {
            requireSuccess(response);
        }
        return response.extFields().containsKey(ExtensionFields.NODE);
    }

    public NodeStatus status() throws CallFailed {
        return ask(RequestCode.NODE_STATUS, body(StatusRequest.getDefaultInstance()), timeout, NodeStatus.parser());
    }

    /** Returns the status, for which a leader also checks every failover group. That costs it more. */
    public NodeStatus statusWithGroups() throws CallFailed {
        StatusRequest request = StatusRequest.newBuilder().setWithGroups(true).build();
        return ask(RequestCode.NODE_STATUS, body(request), timeout, NodeStatus.parser());
    }

    /** Returns the lost brokers and routes. */
    public Losses losses() throws CallFailed {
        StatusRequest request = StatusRequest.newBuilder().setOnlyLosses(true).build();
        return ask(RequestCode.NODE_STATUS, body(request), timeout, NodeStatus.parser())
                .getLosses();
    }

    /** Returns the digest of the state after the entry at this index, if the node still keeps it. */
    public DigestReply digestAt(long index) throws CallFailed {
        DigestRequest request = DigestRequest.newBuilder().setIndex(index).build();
        return ask(RequestCode.DIGEST_AT, body(request), timeout, DigestReply.parser());
    }

    /** Lists all brokers. Only the leader knows their leases. */
    public RegisteredBrokers brokers() throws CallFailed {
        return ask(RequestCode.BROKER_TABLE, EncodedBody.EMPTY, timeout, RegisteredBrokers.parser());
    }

    /** Asks why a topic has the route that it has. Only the leader knows of refused registrations. */
    public TopicExplanation explain(ExplainRequest request) throws CallFailed {
        return ask(RequestCode.EXPLAIN_TOPIC, body(request), timeout, TopicExplanation.parser());
    }

    /** Reads a page of the history of changes. */
    public EventPage events(EventQuery query) throws CallFailed {
        return ask(RequestCode.LIST_EVENTS, body(query), timeout, EventPage.parser());
    }

    /** Lists who is connected to this node. */
    public ClientList clients(ClientQuery query) throws CallFailed {
        return ask(RequestCode.LIST_CLIENTS, body(query), timeout, ClientList.parser());
    }

    /** Lists the topics whose lookups have recently failed at this node. */
    public FailedLookupList failedLookups(FailedLookupQuery query) throws CallFailed {
        return ask(RequestCode.LIST_FAILED_LOOKUPS, body(query), timeout, FailedLookupList.parser());
    }

    /** Begins or ends the drain of a broker name. The request may be repeated at any node. */
    public DrainReply drain(DrainRequest request) throws CallFailed {
        return ask(RequestCode.DRAIN_BROKER, body(request), timeout, DrainReply.parser());
    }

    /** Moves an outer address, judging by the latest state. It may be repeated at any node. */
    public ReplaceAddressReply replaceAddress(ReplaceAddressRequest request) throws CallFailed {
        return ask(RequestCode.REPLACE_OUTER_ADDRESS, body(request), timeout, ReplaceAddressReply.parser());
    }

    /** Lists failover groups or changes one. The reply's own code says whether the cluster agreed. */
    public FailoverReply failover(FailoverRequest request) throws CallFailed {
        boolean administers =
                request.getKind() == FailoverRequest.Kind.ADOPT || request.getKind() == FailoverRequest.Kind.IMPORT;
        return ask(
                administers ? RequestCode.ADMINISTER_FAILOVER : RequestCode.OPERATE_FAILOVER,
                body(request),
                timeout,
                FailoverReply.parser());
    }

    /** Sends a request of the controller protocol, for a connection to a stock controller. */
    public IncomingResponse askController(int code, EncodedBody body) throws CallFailed {
        return send(code, Map.of(), body, timeout);
    }

    /** Appends a comparison entry to the log. Each node keeps its state at that index for a while. */
    public CompareReply logComparisonEntry() throws CallFailed {
        return ask(RequestCode.COMPARE_STATE, EncodedBody.EMPTY, timeout, CompareReply.parser());
    }

    /** Recomputes the digest at a comparison entry, both from the stored rows and from the view. */
    public RecountReply recount(long index) throws CallFailed {
        RecountRequest request = RecountRequest.newBuilder().setIndex(index).build();
        return ask(
                RequestCode.RECOUNT,
                body(request),
                timeout.multipliedBy(RECOUNT_TIMEOUT_FACTOR),
                RecountReply.parser());
    }

    /** Lists the row digests of one bucket at a comparison entry. */
    public BucketReply bucket(long index, int bucket) throws CallFailed {
        BucketRequest request =
                BucketRequest.newBuilder().setIndex(index).setBucket(bucket).build();
        return ask(
                RequestCode.RECOUNT_BUCKET,
                body(request),
                timeout.multipliedBy(RECOUNT_TIMEOUT_FACTOR),
                BucketReply.parser());
    }

    /** Returns the path of the node's admin token. It is empty unless the node runs on this host. */
    public String tokenFile() throws CallFailed {
        return new String(raw(RequestCode.FIND_TOKEN).toByteArray(), StandardCharsets.UTF_8);
    }

    /** Sends an administration command, with a timeout of its own. A refusal is a reply like any other. */
    public AdminReply administer(AdminRequest request, Duration within) throws CallFailed {
        return ask(RequestCode.ADMINISTER_CLUSTER, body(request), within, AdminReply.parser());
    }

    /** Returns a topic's route as the standard JSON that the node sent, or nothing if the topic is unknown. */
    public Optional<EncodedBody> route(String topic) throws CallFailed {
        return markedRoute(topic).map(MarkedRoute::body);
    }

    /** Holds a route's JSON and the topic's order mark, which is empty if the topic is not ordered. */
    public record MarkedRoute(EncodedBody body, String orderMark) {}

    /** Returns the same as {@link #route}, with the mark. */
    public Optional<MarkedRoute> markedRoute(String topic) throws CallFailed {
        Map<String, String> fields = Map.of("topic", topic, "acceptStandardJsonOnly", "true");
        return find(RequestCode.LOOKUP_ROUTE, fields, ResponseCode.TOPIC_NOT_EXIST)
                .map(found ->
                        new MarkedRoute(found.body(), found.extFields().getOrDefault(ExtensionFields.ORDER_MARK, "")));
    }

    /** Returns the route that the node's outer port would give. That port need not be on or reachable. */
    public Optional<MarkedRoute> outerRoute(String topic) throws CallFailed {
        Optional<MarkedRoute> found = markedRoute(topic);
        OuterAddresses addresses = outerAddresses();
        if (found.isEmpty() || addresses.isEmpty()) {
            return found;
        }
        try {
            return Optional.of(new MarkedRoute(
                    RouteBody.encode(
                            addresses.applyTo(RouteBody.decode(found.get().body())), BodyDialect.STANDARD),
                    found.get().orderMark()));
        } catch (BodyException unreadable) {
            throw failure(unreadable);
        }
    }

    /** Returns the outer addresses as the node applies them. A server without mappings is not asked for its status. */
    public OuterAddresses outerAddresses() throws CallFailed {
        Optional<EncodedBody> items = kvTable(OuterAddressMapping.NAMESPACE);
        try {
            return items.isEmpty()
                    ? OuterAddresses.NONE
                    : new OuterAddresses(KvTableBody.decode(items.get()), !status().getOuterWithoutVipChannel());
        } catch (BodyException unreadable) {
            throw failure(unreadable);
        }
    }

    public static CallFailed failure(BodyException unreadable) {
        return new CallFailed("its answer cannot be read: " + unreadable.getMessage(), unreadable);
    }

    /** Returns the names of all topics, as the JSON that the node sent. */
    public EncodedBody topics() throws CallFailed {
        return raw(RequestCode.ALL_TOPICS);
    }

    /** Asks for the topics of one broker name. A stock server, or a node of 0.7.0, lists all topics instead. */
    public EncodedBody topicsOfBroker(BrokerName broker) throws CallFailed {
        return raw(RequestCode.ALL_TOPICS, Map.of("brokerName", broker.value()));
    }

    /** Returns the names of one cluster's topics, as the JSON that the node sent. */
    public EncodedBody topicsOfCluster(String cluster) throws CallFailed {
        return raw(RequestCode.CLUSTER_TOPICS, Map.of("cluster", cluster));
    }

    /** Returns all clusters and brokers as the node sent them. The keys of {@code brokerAddrs} may be bare numbers. */
    public EncodedBody clusterInfo() throws CallFailed {
        return raw(RequestCode.CLUSTER_INFO);
    }

    /** Sets one key-value item. The node replies when the write is applied. */
    public IncomingResponse putKv(KvKey item, KvValue value) throws CallFailed {
        SortedMap<String, String> fields = fields(item);
        fields.put("value", value.text());
        return requireSuccess(send(RequestCode.PUT_KV, fields, EncodedBody.EMPTY, timeout));
    }

    /** Deletes one item, without a session. */
    public IncomingResponse deleteKv(KvKey item) throws CallFailed {
        return requireSuccess(send(RequestCode.DELETE_KV, fields(item), EncodedBody.EMPTY, timeout));
    }

    /** Changes one setting for the whole cluster. */
    public IncomingResponse changeSetting(String key, String value) throws CallFailed {
        EncodedBody properties = PropertiesBody.encode(new TreeMap<>(Map.of(key, value)));
        return requireSuccess(send(RequestCode.UPDATE_CONFIG, Map.of(), properties, timeout));
    }

    /** Returns the value of one key-value item, or nothing if there is no such item. */
    public Optional<String> kv(KvKey item) throws CallFailed {
        return find(RequestCode.GET_KV, fields(item), ResponseCode.QUERY_NOT_FOUND)
                .map(found -> found.extFields().get("value"));
    }

    /** Returns the items of one namespace as the JSON that the node sent, or nothing if the namespace is unknown. */
    public Optional<EncodedBody> kvTable(KvNamespace namespace) throws CallFailed {
        return find(RequestCode.LIST_KV, Map.of("namespace", namespace.value()), ResponseCode.QUERY_NOT_FOUND)
                .map(IncomingResponse::body);
    }

    /** Returns the key-value namespaces, sorted. */
    public KvNamespaces kvNamespaces() throws CallFailed {
        return ask(RequestCode.KV_NAMESPACES, EncodedBody.EMPTY, timeout, KvNamespaces.parser());
    }

    /** Returns the node's effective configuration, in the properties format. */
    public EncodedBody configuration() throws CallFailed {
        return raw(RequestCode.READ_CONFIG);
    }

    @Override
    public void close() {
        connection.close();
    }

    private static SortedMap<String, String> fields(KvKey item) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("namespace", item.namespace().value());
        fields.put("key", item.key());
        return fields;
    }

    private static IncomingResponse requireSuccess(IncomingResponse response) throws CallFailed {
        if (!response.isSuccess()) {
            throw CallFailed.of(response);
        }
        return response;
    }

    /** @param missing the response code for "not found", which gives an empty result */
    private Optional<IncomingResponse> find(int code, Map<String, String> fields, int missing) throws CallFailed {
        IncomingResponse response = send(code, fields, EncodedBody.EMPTY, timeout);
        return response.code() == missing ? Optional.empty() : Optional.of(requireSuccess(response));
    }

    private EncodedBody raw(int code) throws CallFailed {
        return raw(code, Map.of());
    }

    private EncodedBody raw(int code, Map<String, String> fields) throws CallFailed {
        return requireSuccess(send(code, fields, EncodedBody.EMPTY, timeout)).body();
    }

    private <T extends MessageLite> T ask(int code, EncodedBody body, Duration within, Parser<T> parser)
            throws CallFailed {
        IncomingResponse response = requireSuccess(send(code, Map.of(), body, within));
        try {
            return parser.parseFrom(response.body().buffer());
        } catch (InvalidProtocolBufferException unreadable) {
            throw new CallFailed("its answer to " + RequestText.of(code) + " cannot be read", unreadable);
        }
    }

    private IncomingResponse send(int code, Map<String, String> ownFields, EncodedBody body, Duration within)
            throws CallFailed {
        SortedMap<String, String> fields = new TreeMap<>(ownFields);
        fields.put(ExtensionFields.REQUEST, "1");
        token.signature(code, body).ifPresent(signature -> fields.put(AdminToken.FIELD, signature));
        try {
            return CallFailed.await(connection.send(OutgoingRequest.of(code, fields, body), within), within);
        } catch (CallFailed failed) {
            throw explained(failed);
        }
    }

    /** Adds advice if the connection closed before any reply. A Raft port does that, and so does enforced TLS. */
    private CallFailed explained(CallFailed failed) {
        if (failed.kind() != CallFailed.Kind.NO_ANSWER || connection.hasRead() || connection.isOpen()) {
            return failed;
        }
        return new CallFailed(
                failed.kind(),
                failed.getMessage()
                        + "; if that repeats, check that this is the listenPort of a running node, not its Raft port"
                        + (encrypted ? "" : ", and give --tls if it enforces TLS"),
                failed);
    }

    private static EncodedBody body(MessageLite message) {
        return EncodedBody.owning(message.toByteArray());
    }
}
