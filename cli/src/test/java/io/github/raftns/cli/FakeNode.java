package io.github.raftns.cli;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.message.GetKvRequest;
import io.github.raftns.rpc.message.ListKvRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.BucketReply;
import io.github.raftns.rpc.wire.BucketRequest;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.CompareReply;
import io.github.raftns.rpc.wire.DigestReply;
import io.github.raftns.rpc.wire.DigestRequest;
import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.DrainRequest;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.KvNamespaces;
import io.github.raftns.rpc.wire.NodeMember;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RecountReply;
import io.github.raftns.rpc.wire.RecountRequest;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.RowDigest;
import io.github.raftns.rpc.wire.StatusRequest;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A node as far as {@code ns} can see one: real frames over a real socket, answers from what the test put in. Rows and
 * view rows are digests by key; buckets are counted from them by a row digest's first byte, as a real node does.
 */
final class FakeNode implements RequestHandler, AutoCloseable {
    static final long MARK = 77;

    private final EventLoops loops;
    private final RpcServer server;

    final SortedMap<Long, String> digests = new ConcurrentSkipListMap<>();
    final Map<String, String> routes = new ConcurrentHashMap<>();
    final Map<String, String> rows = new ConcurrentSkipListMap<>();
    final Map<String, String> viewRows = new ConcurrentSkipListMap<>();

    final Map<KvKey, KvValue> kv = new ConcurrentSkipListMap<>();
    final AtomicInteger puts = new AtomicInteger();
    /** How often a route was asked for. */
    final AtomicInteger lookups = new AtomicInteger();

    /** Each is given once to {@code ns status}, before {@link #status} is. */
    final Queue<NodeStatus> firstStatuses = new ConcurrentLinkedQueue<>();

    volatile NodeStatus status;
    volatile String topics = "{\"topicList\":[\"zeta\",\"alpha\"]}";
    volatile String clusterInfo = "{\"brokerAddrTable\":{},\"clusterAddrTable\":{}}";
    volatile String configuration = "";
    /** Puts after this many are answered with an error. */
    volatile int putsMax = Integer.MAX_VALUE;
    /** Runs before a route is answered. */
    volatile Consumer<String> onLookup = topic -> {};

    /** Null stands for a release that does not know the request. */
    volatile ClientList clients = ClientList.getDefaultInstance();

    volatile RegisteredBrokers brokers = RegisteredBrokers.getDefaultInstance();
    /** How often a recount is answered with "not yet". */
    volatile int recountsRefused;

    final List<AdminRequest> adminRequests = new CopyOnWriteArrayList<>();
    /** Answers administration commands. A null reply leaves the request unanswered. */
    volatile Function<AdminRequest, AdminReply> admin = request ->
            AdminReply.newBuilder().setResult(AdminResult.NOT_AUTHORIZED).build();

    /** Null stands for a release that does not know the request. */
    volatile Function<ExplainRequest, TopicExplanation> explain = request -> TopicExplanation.getDefaultInstance();

    volatile Function<DrainRequest, DrainReply> drain = request -> DrainReply.getDefaultInstance();

    volatile Function<FailoverRequest, FailoverReply> failover = request -> FailoverReply.getDefaultInstance();

    /** The events that the node keeps, oldest first. */
    volatile List<Event> events = List.of();

    final List<EventQuery> eventQueries = new CopyOnWriteArrayList<>();

    /** Unless it is null, this is the answer to all but a request for the status. */
    volatile Response error;

    volatile String tokenFile = "";
    volatile boolean gotTokenSignature;
    volatile boolean silent;
    volatile boolean broken;
    /** Its access policy refuses every request. */
    volatile boolean refusing;
    /** Its access policy refuses this request. */
    volatile int refusedCode;

    private volatile CompletableFuture<Void> exiting = CompletableFuture.completedFuture(null);

    FakeNode(String id, int port) throws IOException {
        loops = EventLoops.start("fake-" + id, 1);
        server = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), this, ServerLimits.defaults(), loops);
        status = NodeStatus.newBuilder()
                .setConfiguredClusterId("cluster-a")
                .setClusterId("h1")
                .setNodeId(id)
                .setRemotingAddress(address())
                .setRole("FOLLOWER")
                .setTerm(3)
                .setLeaderId("1")
                .setLeaderAgeMillis(12)
                .setProcessId(ProcessHandle.current().pid())
                .setVersion("test")
                .setControllerPort(0)
                .build();
        apply(10, "0123456789abcdef0123456789abcdef");
    }

    static FakeNode start(String id) throws IOException {
        return new FakeNode(id, 0);
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    void lead() {
        status = status.toBuilder().setRole("LEADER").setLeaderAgeMillis(0).build();
    }

    void apply(long index, String digest) {
        digests.put(index, digest);
        status = status.toBuilder().setAppliedIndex(index).setDigest(digest).build();
    }

    void members(FakeNode... nodes) {
        NodeStatus.Builder builder = status.toBuilder().clearMembers();
        for (FakeNode node : nodes) {
            builder.addMembers(
                    NodeMember.newBuilder().setNodeId(node.status.getNodeId()).setRemotingAddress(node.address()));
        }
        status = builder.build();
    }

    /** Answers administration commands with these replies in turn, and then always with the last. */
    void replies(AdminReply... replies) {
        AtomicInteger next = new AtomicInteger();
        admin = request -> replies[Math.min(next.getAndIncrement(), replies.length - 1)];
    }

    void row(String key, String digest) {
        rows.put(key, digest);
        viewRows.put(key, digest);
    }

    void kv(String namespace, String key, String value) {
        kv.put(new KvKey(new KvNamespace(namespace), key), new KvValue(value));
    }

    /** Null when there is none. */
    String kv(String namespace, String key) {
        KvValue value = kv.get(new KvKey(new KvNamespace(namespace), key));
        return value == null ? null : value.text();
    }

    @Override
    public void handle(Call call) {
        if (silent) {
            return;
        }
        if (refusing || call.header().code() == refusedCode) {
            call.reply(Response.error(ResponseCode.NO_PERMISSION, "the signature is wrong"));
            return;
        }
        Response response =
                broken ? Response.error(ResponseCode.SYSTEM_ERROR, "disk on fire\nat line 1") : answer(call);
        if (response != null) {
            call.reply(response);
        }
    }

    /** Closes the node from within {@link #admin}, and returns the null that leaves the request unanswered. */
    AdminReply exit() {
        silent = true;
        exiting = CompletableFuture.runAsync(server::close);
        return null;
    }

    @Override
    public void close() {
        exiting.join();
        server.close();
        loops.close();
    }

    private Response answer(Call call) {
        if (call.asSent().extFields().containsKey(AdminToken.FIELD)) {
            gotTokenSignature = true;
        }
        if (error != null && call.header().code() != RequestCode.NODE_STATUS) {
            return error;
        }
        try {
            return switch (call.header().code()) {
                case RequestCode.NODE_STATUS ->
                    ok(
                            StatusRequest.parseFrom(body(call)).getWithGroups()
                                    ? Objects.requireNonNullElse(firstStatuses.poll(), status)
                                    : status);
                case RequestCode.ADMINISTER_CLUSTER -> administer(AdminRequest.parseFrom(body(call)));
                case RequestCode.DIGEST_AT ->
                    ok(digestAt(DigestRequest.parseFrom(body(call)).getIndex()));
                case RequestCode.FIND_TOKEN -> Response.ok(EncodedBody.utf8(tokenFile));
                case RequestCode.BROKER_TABLE -> ok(brokers);
                case RequestCode.LIST_CLIENTS ->
                    clients == null
                            ? Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported")
                            : ok(clients);
                case RequestCode.EXPLAIN_TOPIC ->
                    explain == null
                            ? Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported")
                            : ok(explain.apply(ExplainRequest.parseFrom(body(call))));
                case RequestCode.DRAIN_BROKER -> ok(drain.apply(DrainRequest.parseFrom(body(call))));
                case RequestCode.OPERATE_FAILOVER, RequestCode.ADMINISTER_FAILOVER ->
                    ok(failover.apply(FailoverRequest.parseFrom(body(call))));
                case RequestCode.LIST_EVENTS -> ok(events(EventQuery.parseFrom(body(call))));
                case RequestCode.COMPARE_STATE ->
                    ok(CompareReply.newBuilder().setIndex(MARK).build());
                case RequestCode.RECOUNT ->
                    ok(recount(RecountRequest.parseFrom(body(call)).getIndex()));
                case RequestCode.RECOUNT_BUCKET -> ok(bucket(BucketRequest.parseFrom(body(call))));
                case RequestCode.LOOKUP_ROUTE -> route((LookupRouteRequest) call.request());
                case RequestCode.ALL_TOPICS -> Response.ok(EncodedBody.utf8(topics));
                case RequestCode.CLUSTER_INFO -> Response.ok(EncodedBody.utf8(clusterInfo));
                case RequestCode.READ_CONFIG -> Response.ok(EncodedBody.utf8(configuration));
                case RequestCode.PUT_KV -> put((PutKvRequest) call.request());
                case RequestCode.KV_NAMESPACES -> ok(namespaces());
                case RequestCode.GET_KV -> get((GetKvRequest) call.request());
                case RequestCode.LIST_KV -> list((ListKvRequest) call.request());
                default -> Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported");
            };
        } catch (InvalidProtocolBufferException unreadable) {
            return Response.error(ResponseCode.SYSTEM_ERROR, unreadable.toString());
        }
    }

    private Response administer(AdminRequest request) {
        adminRequests.add(request);
        AdminReply reply = admin.apply(request);
        return reply == null ? null : ok(reply);
    }

    private EventPage events(EventQuery query) {
        List<Event> kept = events;
        eventQueries.add(query);
        List<Event> matching = kept.stream()
                .filter(event -> event.getSequence() > query.getAfterSequence()
                        && event.getTimeMillis() >= query.getSinceMillis()
                        && (query.getBroker().isEmpty() || query.getBroker().equals(event.getBroker())))
                .toList();
        int count = Math.min(matching.size(), query.getLimit() == 0 ? 1_000 : Math.min(1_000, query.getLimit()));
        int from = query.getNewest() ? matching.size() - count : 0;
        return EventPage.newBuilder()
                .addAllEvents(matching.subList(from, from + count))
                .setMore(count < matching.size())
                .setOldestSequence(kept.isEmpty() ? 0 : kept.get(0).getSequence())
                .setNewestSequence(
                        kept.isEmpty() ? 0 : kept.get(kept.size() - 1).getSequence())
                .build();
    }

    private KvNamespaces namespaces() {
        KvNamespaces.Builder reply = KvNamespaces.newBuilder();
        kv.keySet().stream()
                .map(item -> item.namespace().value())
                .distinct()
                .sorted()
                .forEach(reply::addNames);
        return reply.build();
    }

    private Response put(PutKvRequest request) {
        if (puts.incrementAndGet() > putsMax) {
            return Response.error(ResponseCode.SYSTEM_BUSY, "system busy");
        }
        kv.put(request.item(), request.value());
        return Response.ok();
    }

    private Response get(GetKvRequest request) {
        KvValue value = kv.get(request.item());
        return value == null
                ? Response.error(ResponseCode.QUERY_NOT_FOUND, "No config item")
                : Response.ok(new TreeMap<>(Map.of("value", value.text())), EncodedBody.EMPTY);
    }

    private Response list(ListKvRequest request) {
        SortedMap<String, KvValue> items = new TreeMap<>();
        kv.forEach((item, value) -> {
            if (item.namespace().equals(request.namespace())) {
                items.put(item.key(), value);
            }
        });
        return items.isEmpty()
                ? Response.error(ResponseCode.QUERY_NOT_FOUND, "No config item")
                : Response.ok(KvTableBody.encode(items));
    }

    private Response route(LookupRouteRequest request) {
        lookups.incrementAndGet();
        onLookup.accept(request.topic().value());
        String route = request.standardJson() ? routes.get(request.topic().value()) : null;
        return route == null
                ? Response.error(ResponseCode.TOPIC_NOT_EXIST, "No topic route info")
                : Response.ok(EncodedBody.utf8(route));
    }

    private DigestReply digestAt(long index) {
        DigestReply.Builder reply =
                DigestReply.newBuilder().setOldestIndex(digests.firstKey()).setNewestIndex(digests.lastKey());
        String digest = digests.get(index);
        return digest == null
                ? reply.build()
                : reply.setKnown(true).setDigest(digest).build();
    }

    private synchronized RecountReply recount(long index) {
        if (index != MARK || recountsRefused > 0) {
            recountsRefused--;
            return RecountReply.getDefaultInstance();
        }
        return RecountReply.newBuilder()
                .setKnown(true)
                .setRunningDigest(total(rows))
                .setRowsDigest(total(rows))
                .setViewDigest(total(viewRows))
                .addAllRowBuckets(buckets(rows))
                .addAllViewBuckets(buckets(viewRows))
                .build();
    }

    private BucketReply bucket(BucketRequest request) {
        BucketReply.Builder reply = BucketReply.newBuilder().setKnown(request.getIndex() == MARK);
        inBucket(rows, request.getBucket()).forEach((key, digest) -> reply.addRows(rowDigest(key, digest)));
        inBucket(viewRows, request.getBucket()).forEach((key, digest) -> reply.addViewRows(rowDigest(key, digest)));
        return reply.build();
    }

    private static RowDigest rowDigest(String key, String digest) {
        return RowDigest.newBuilder().setKey(key).setDigest(digest).build();
    }

    private static List<String> buckets(Map<String, String> rows) {
        List<String> buckets = new ArrayList<>();
        for (int i = 0; i < 256; i++) {
            buckets.add(total(inBucket(rows, i)));
        }
        return buckets;
    }

    private static Map<String, String> inBucket(Map<String, String> rows, int bucket) {
        Map<String, String> chosen = new TreeMap<>(rows);
        chosen.values().removeIf(digest -> Integer.parseInt(digest.substring(0, 2), 16) != bucket);
        return chosen;
    }

    private static String total(Map<String, String> rows) {
        return String.format("%032x", new TreeMap<>(rows).toString().hashCode() & 0xffffffffL);
    }

    private static byte[] body(Call call) {
        return ((NativeRequest) call.request()).body().toByteArray();
    }

    private static Response ok(MessageLite message) {
        return Response.ok(EncodedBody.owning(message.toByteArray()));
    }
}
