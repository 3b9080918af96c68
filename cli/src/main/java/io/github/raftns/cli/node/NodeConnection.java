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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Sends requests to one node, with a typed method for each. RocketMQ's own requests also work with a stock NameServer.
 * A future completes within the connector's timeout ({@link #RECOUNT_TIMEOUT_FACTOR} times that for recounts), unless
 * the method takes its own. It fails only with {@link CallFailed}. Nothing is retried. The class is thread-safe.
 */
public final class NodeConnection implements AutoCloseable {
    /** A recount reads every row. */
    public static final int RECOUNT_TIMEOUT_FACTOR = 10;

    private final HostPort address;
    private final RpcConnection connection;
    private final Duration timeout;
    private final boolean encrypted;
    private final NodeConnector.TokenSigner token;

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
    public CompletableFuture<Boolean> isNode() {
        return send(
                RequestCode.GET_KV,
                fields(new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, "TBW102")),
                EncodedBody.EMPTY,
                timeout,
                response -> response.isSuccess() || response.code() == ResponseCode.QUERY_NOT_FOUND
                        ? CompletableFuture.completedFuture(response.extFields().containsKey(ExtensionFields.NODE))
                        : CompletableFuture.failedFuture(CallFailed.of(response)));
    }

    public CompletableFuture<NodeStatus> status() {
        return ask(RequestCode.NODE_STATUS, body(StatusRequest.getDefaultInstance()), timeout, NodeStatus.parser());
    }

    /** Returns the status, for which a leader also checks every failover group. That costs it more. */
    public CompletableFuture<NodeStatus> statusWithGroups() {
        StatusRequest request = StatusRequest.newBuilder().setWithGroups(true).build();
        return ask(RequestCode.NODE_STATUS, body(request), timeout, NodeStatus.parser());
    }

    /** Returns the lost brokers and routes. */
    public CompletableFuture<Losses> losses() {
        StatusRequest request = StatusRequest.newBuilder().setOnlyLosses(true).build();
        return ask(RequestCode.NODE_STATUS, body(request), timeout, NodeStatus.parser())
                .thenApply(NodeStatus::getLosses);
    }

    /** Returns the digest of the state after the entry at this index, if the node still keeps it. */
    public CompletableFuture<DigestReply> digestAt(long index) {
        DigestRequest request = DigestRequest.newBuilder().setIndex(index).build();
        return ask(RequestCode.DIGEST_AT, body(request), timeout, DigestReply.parser());
    }

    /** Lists all brokers. Only the leader knows their leases. */
    public CompletableFuture<RegisteredBrokers> brokers() {
        return ask(RequestCode.BROKER_TABLE, EncodedBody.EMPTY, timeout, RegisteredBrokers.parser());
    }

    /** Asks why a topic has the route that it has. Only the leader knows of refused registrations. */
    public CompletableFuture<TopicExplanation> explain(ExplainRequest request) {
        return ask(RequestCode.EXPLAIN_TOPIC, body(request), timeout, TopicExplanation.parser());
    }

    /** Reads a page of the history of changes. */
    public CompletableFuture<EventPage> events(EventQuery query) {
        return ask(RequestCode.LIST_EVENTS, body(query), timeout, EventPage.parser());
    }

    /** Lists who is connected to this node. */
    public CompletableFuture<ClientList> clients(ClientQuery query) {
        return ask(RequestCode.LIST_CLIENTS, body(query), timeout, ClientList.parser());
    }

    /** Begins or ends the drain of a broker name. The request may be repeated at any node. */
    public CompletableFuture<DrainReply> drain(DrainRequest request) {
        return ask(RequestCode.DRAIN_BROKER, body(request), timeout, DrainReply.parser());
    }

    /** Moves an outer address, judging by the latest state. It may be repeated at any node. */
    public CompletableFuture<ReplaceAddressReply> replaceAddress(ReplaceAddressRequest request) {
        return ask(RequestCode.REPLACE_OUTER_ADDRESS, body(request), timeout, ReplaceAddressReply.parser());
    }

    /** Lists failover groups or changes one. The reply's own code says whether the cluster agreed. */
    public CompletableFuture<FailoverReply> failover(FailoverRequest request) {
        boolean administers =
                request.getKind() == FailoverRequest.Kind.ADOPT || request.getKind() == FailoverRequest.Kind.IMPORT;
        return ask(
                administers ? RequestCode.ADMINISTER_FAILOVER : RequestCode.OPERATE_FAILOVER,
                body(request),
                timeout,
                FailoverReply.parser());
    }

    /** Sends a request of the controller protocol, for a connection to a stock controller. */
    public CompletableFuture<IncomingResponse> askController(int code, EncodedBody body) {
        return send(code, new TreeMap<>(), body, timeout, CompletableFuture::completedFuture);
    }

    /** Appends a comparison entry to the log. Each node keeps its state at that index for a while. */
    public CompletableFuture<CompareReply> logComparisonEntry() {
        return ask(RequestCode.COMPARE_STATE, EncodedBody.EMPTY, timeout, CompareReply.parser());
    }

    /** Recomputes the digest at a comparison entry, both from the stored rows and from the view. */
    public CompletableFuture<RecountReply> recount(long index) {
        RecountRequest request = RecountRequest.newBuilder().setIndex(index).build();
        return ask(
                RequestCode.RECOUNT,
                body(request),
                timeout.multipliedBy(RECOUNT_TIMEOUT_FACTOR),
                RecountReply.parser());
    }

    /** Lists the row digests of one bucket at a comparison entry. */
    public CompletableFuture<BucketReply> bucket(long index, int bucket) {
        BucketRequest request =
                BucketRequest.newBuilder().setIndex(index).setBucket(bucket).build();
        return ask(
                RequestCode.RECOUNT_BUCKET,
                body(request),
                timeout.multipliedBy(RECOUNT_TIMEOUT_FACTOR),
                BucketReply.parser());
    }

    /** Returns the path of the node's admin token. It is empty unless the node runs on this host. */
    public CompletableFuture<String> tokenFile() {
        return raw(RequestCode.FIND_TOKEN).thenApply(path -> new String(path.toByteArray(), StandardCharsets.UTF_8));
    }

    /** Sends an administration command, with a timeout of its own. A refusal is a reply like any other. */
    public CompletableFuture<AdminReply> administer(AdminRequest request, Duration within) {
        return ask(RequestCode.ADMINISTER_CLUSTER, body(request), within, AdminReply.parser());
    }

    /** Returns a topic's route as the standard JSON that the node sent, or nothing if the topic is unknown. */
    public CompletableFuture<Optional<EncodedBody>> route(String topic) {
        return markedRoute(topic).thenApply(found -> found.map(MarkedRoute::body));
    }

    /** Holds a route's JSON and the topic's order mark, which is empty if the topic is not ordered. */
    public record MarkedRoute(EncodedBody body, String orderMark) {}

    /** Returns the same as {@link #route}, with the mark. */
    public CompletableFuture<Optional<MarkedRoute>> markedRoute(String topic) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("topic", topic);
        fields.put("acceptStandardJsonOnly", "true");
        return send(RequestCode.LOOKUP_ROUTE, fields, EncodedBody.EMPTY, timeout, response -> {
            String mark = response.extFields().getOrDefault(ExtensionFields.ORDER_MARK, "");
            return bodyUnless(ResponseCode.TOPIC_NOT_EXIST)
                    .apply(response)
                    .thenApply(found -> found.map(body -> new MarkedRoute(body, mark)));
        });
    }

    /** Returns the route that the node's outer port would give. That port need not be on or reachable. */
    public CompletableFuture<Optional<MarkedRoute>> outerRoute(String topic) {
        return markedRoute(topic)
                .thenCombine(
                        outerAddresses(),
                        (found, addresses) ->
                                addresses.isEmpty() ? found : found.map(route -> withOuterAddresses(route, addresses)));
    }

    /** Returns the outer addresses as the node applies them. A server without mappings is not asked for its status. */
    public CompletableFuture<OuterAddresses> outerAddresses() {
        return kvTable(OuterAddressMapping.NAMESPACE)
                .thenCompose(items -> items.isEmpty()
                        ? CompletableFuture.completedFuture(OuterAddresses.NONE)
                        : status().thenApply(status -> outerAddresses(items.get(), status)));
    }

    private static OuterAddresses outerAddresses(EncodedBody items, NodeStatus status) {
        try {
            return new OuterAddresses(KvTableBody.decode(items), !status.getOuterWithoutVipChannel());
        } catch (BodyException unreadable) {
            throw failure(unreadable);
        }
    }

    private static MarkedRoute withOuterAddresses(MarkedRoute route, OuterAddresses addresses) {
        try {
            return new MarkedRoute(
                    RouteBody.encode(addresses.applyTo(RouteBody.decode(route.body())), BodyDialect.STANDARD),
                    route.orderMark());
        } catch (BodyException unreadable) {
            throw failure(unreadable);
        }
    }

    private static CompletionException failure(BodyException unreadable) {
        return new CompletionException(
                new CallFailed("its answer cannot be read: " + unreadable.getMessage(), unreadable));
    }

    /** Returns the names of all topics, as the JSON that the node sent. */
    public CompletableFuture<EncodedBody> topics() {
        return raw(RequestCode.ALL_TOPICS);
    }

    /** Asks for the topics of one broker name. A stock server, or a node of 0.7.0, lists all topics instead. */
    public CompletableFuture<EncodedBody> topicsOfBroker(BrokerName broker) {
        return raw(RequestCode.ALL_TOPICS, Map.of("brokerName", broker.value()));
    }

    /** Returns the names of one cluster's topics, as the JSON that the node sent. */
    public CompletableFuture<EncodedBody> topicsOfCluster(String cluster) {
        return raw(RequestCode.CLUSTER_TOPICS, Map.of("cluster", cluster));
    }

    /** Returns all clusters and brokers as the node sent them. The keys of {@code brokerAddrs} may be bare numbers. */
    public CompletableFuture<EncodedBody> clusterInfo() {
        return raw(RequestCode.CLUSTER_INFO);
    }

    /** Sets one key-value item. The future completes when the write is applied. */
    public CompletableFuture<Void> putKv(KvKey item, KvValue value) {
        SortedMap<String, String> fields = fields(item);
        fields.put("value", value.text());
        return send(RequestCode.PUT_KV, fields, EncodedBody.EMPTY, timeout, NodeConnection::done);
    }

    /** Deletes one item, without a session. */
    public CompletableFuture<Void> deleteKv(KvKey item) {
        return send(RequestCode.DELETE_KV, fields(item), EncodedBody.EMPTY, timeout, NodeConnection::done);
    }

    /** Changes one setting for the whole cluster. */
    public CompletableFuture<Void> changeSetting(String key, String value) {
        EncodedBody properties = PropertiesBody.encode(new TreeMap<>(Map.of(key, value)));
        return send(RequestCode.UPDATE_CONFIG, new TreeMap<>(), properties, timeout, NodeConnection::done);
    }

    /** Returns the value of one key-value item, or nothing if there is no such item. */
    public CompletableFuture<Optional<String>> kv(KvKey item) {
        return send(RequestCode.GET_KV, fields(item), EncodedBody.EMPTY, timeout, response -> {
            if (response.code() == ResponseCode.QUERY_NOT_FOUND) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            return response.isSuccess()
                    ? CompletableFuture.completedFuture(
                            Optional.ofNullable(response.extFields().get("value")))
                    : CompletableFuture.failedFuture(CallFailed.of(response));
        });
    }

    /** Returns the items of one namespace as the JSON that the node sent, or nothing if the namespace is unknown. */
    public CompletableFuture<Optional<EncodedBody>> kvTable(KvNamespace namespace) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("namespace", namespace.value());
        return send(RequestCode.LIST_KV, fields, EncodedBody.EMPTY, timeout, bodyUnless(ResponseCode.QUERY_NOT_FOUND));
    }

    /** Returns the key-value namespaces, sorted. */
    public CompletableFuture<KvNamespaces> kvNamespaces() {
        return ask(RequestCode.KV_NAMESPACES, EncodedBody.EMPTY, timeout, KvNamespaces.parser());
    }

    /** Returns the node's effective configuration, in the properties format. */
    public CompletableFuture<EncodedBody> configuration() {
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

    private static CompletableFuture<Void> done(IncomingResponse response) {
        return response.isSuccess()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(CallFailed.of(response));
    }

    /** @param missing the response code for "not found", which gives an empty result */
    private static Function<IncomingResponse, CompletableFuture<Optional<EncodedBody>>> bodyUnless(int missing) {
        return response -> {
            if (response.code() == missing) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            return response.isSuccess()
                    ? CompletableFuture.completedFuture(Optional.of(response.body()))
                    : CompletableFuture.failedFuture(CallFailed.of(response));
        };
    }

    private CompletableFuture<EncodedBody> raw(int code) {
        return raw(code, Map.of());
    }

    private CompletableFuture<EncodedBody> raw(int code, Map<String, String> fields) {
        return send(
                code,
                new TreeMap<>(fields),
                EncodedBody.EMPTY,
                timeout,
                response -> response.isSuccess()
                        ? CompletableFuture.completedFuture(response.body())
                        : CompletableFuture.failedFuture(CallFailed.of(response)));
    }

    private <T extends MessageLite> CompletableFuture<T> ask(
            int code, EncodedBody body, Duration within, Parser<T> parser) {
        return send(code, new TreeMap<>(), body, within, response -> {
            if (!response.isSuccess()) {
                return CompletableFuture.failedFuture(CallFailed.of(response));
            }
            try {
                return CompletableFuture.completedFuture(
                        parser.parseFrom(response.body().buffer()));
            } catch (InvalidProtocolBufferException unreadable) {
                return CompletableFuture.failedFuture(
                        new CallFailed("its answer to " + RequestText.of(code) + " cannot be read", unreadable));
            }
        });
    }

    private <T> CompletableFuture<T> send(
            int code,
            SortedMap<String, String> fields,
            EncodedBody body,
            Duration within,
            Function<IncomingResponse, CompletableFuture<T>> reading) {
        fields.put(ExtensionFields.REQUEST, "1");
        token.signature(code, body).ifPresent(signature -> fields.put(AdminToken.FIELD, signature));
        return connection
                .send(OutgoingRequest.of(code, fields, body), within)
                .exceptionallyCompose(fault -> CompletableFuture.failedFuture(explained(CallFailed.of(fault, within))))
                .thenCompose(reading);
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
