package io.github.raftns.namesrv.it;

import io.github.raftns.rpc.codec.BodyDialect;
import io.github.raftns.rpc.codec.ClusterInfoBody;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.codec.TopicListBody;
import io.github.raftns.rpc.message.ClusterInfo;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.ListKvRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.ReadConfigRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/** Answers the reads of a stock NameServer with what a test has put in. Thread-safe. */
final class ScriptedStock implements RequestHandler, AutoCloseable {
    private static final ClusterName CLUSTER = new ClusterName("LabCluster");

    private final int port = FreePorts.one();
    private final EventLoops loops = EventLoops.start("scripted-stock", 1);
    private final RpcServer server;
    private final SortedMap<BrokerName, RouteGroup> groups = new TreeMap<>();
    private final SortedMap<TopicName, List<RouteQueues>> topics = new TreeMap<>();
    private final Map<String, SortedMap<String, KvValue>> items = new HashMap<>();

    /** This many of the next requests for the list of brokers get an error. */
    final AtomicInteger refusals = new AtomicInteger();

    /** This many of the next lookups get an error. */
    final AtomicInteger lookupRefusals = new AtomicInteger();

    volatile String configuration = "";
    volatile boolean hangs;

    ScriptedStock(ServerTls tls) throws IOException {
        server = RpcServer.bind(new InetSocketAddress("127.0.0.1", port), this, ServerLimits.defaults(), loops, tls);
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** Lists a broker group with these addresses, from brokerId 0 on. */
    synchronized void group(String name, String... addresses) {
        SortedMap<BrokerId, BrokerAddress> replicas = new TreeMap<>();
        for (String address : addresses) {
            replicas.put(new BrokerId(replicas.size()), new BrokerAddress(address));
        }
        groups.put(new BrokerName(name), new RouteGroup(new BrokerName(name), CLUSTER, replicas, false, null));
    }

    synchronized void groupWithoutMaster(String name, String slave) {
        SortedMap<BrokerId, BrokerAddress> replicas = new TreeMap<>(Map.of(new BrokerId(1), new BrokerAddress(slave)));
        groups.put(new BrokerName(name), new RouteGroup(new BrokerName(name), CLUSTER, replicas, false, null));
    }

    synchronized void topic(String topic, String broker, int permission) {
        topics.computeIfAbsent(new TopicName(topic), any -> new ArrayList<>())
                .add(new RouteQueues(new BrokerName(broker), 4, 4, Permission.of(permission), 0));
    }

    synchronized void item(String namespace, String key, String value) {
        items.computeIfAbsent(namespace, any -> new TreeMap<>()).put(key, new KvValue(value));
    }

    @Override
    public synchronized void handle(Call call) {
        if (!hangs) {
            call.reply(
                    switch (call.request()) {
                        case ClusterInfoRequest _ -> unlessRefused(refusals, Response.ok(clusterInfo()));
                        case TopicListRequest _ -> Response.ok(TopicListBody.encode(topics.keySet()));
                        case LookupRouteRequest lookup -> unlessRefused(lookupRefusals, route(lookup.topic()));
                        case ReadConfigRequest _ -> Response.ok(EncodedBody.utf8(configuration));
                        case ListKvRequest list
                        when items.containsKey(list.namespace().value()) ->
                            Response.ok(KvTableBody.encode(
                                    items.get(list.namespace().value())));
                        default -> Response.error(ResponseCode.QUERY_NOT_FOUND, "No config item");
                    });
        }
    }

    private static Response unlessRefused(AtomicInteger refusalsLeft, Response response) {
        return refusalsLeft.getAndUpdate(left -> Math.max(0, left - 1)) > 0
                ? Response.error(ResponseCode.SYSTEM_BUSY, "busy")
                : response;
    }

    private EncodedBody clusterInfo() {
        SortedMap<ClusterName, SortedSet<BrokerName>> clusters = new TreeMap<>();
        groups.keySet()
                .forEach(name -> clusters.computeIfAbsent(CLUSTER, any -> new TreeSet<>())
                        .add(name));
        return ClusterInfoBody.encode(new ClusterInfo(groups, clusters));
    }

    private Response route(TopicName topic) {
        List<RouteQueues> queues = topics.get(topic);
        if (queues == null) {
            return FrameworkReplies.unknownTopic(topic.value());
        }
        List<RouteGroup> owners =
                queues.stream().map(owner -> groups.get(owner.broker())).toList();
        return Response.ok(RouteBody.encode(
                new TopicRoute(owners, queues, new TreeMap<>(), new TreeMap<>(), null), BodyDialect.STANDARD));
    }

    @Override
    public void close() {
        server.close();
        loops.close();
    }
}
