package io.github.raftns.bench.interfaces;

import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Times the requests that both kinds of server know. */
final class StockRequests {
    private static final Map<String, String> ROUTE = Map.of("topic", Deployment.TOPIC);
    private static final Map<String, String> ITEMS = Map.of("namespace", Deployment.NAMESPACE);
    private static final Map<String, String> BROKER = Map.of("brokerName", "broker-1");
    private static final byte[] QUEUES = """
            {"brokerDatas":[],"queueDatas":[
            {"brokerName":"broker-1","perm":6,"readQueueNums":4,"topicSysFlag":0,"writeQueueNums":4}
            ]}""".getBytes(StandardCharsets.UTF_8);

    private final Timings timings;
    private final Connections servers;
    private final List<DeployedBroker> brokers;
    private int number;

    StockRequests(Timings timings, Connections servers, List<DeployedBroker> brokers) {
        this.timings = timings;
        this.servers = servers;
        this.brokers = brokers;
    }

    void timeReads() throws InterruptedException {
        read("route on all brokers", RequestCode.LOOKUP_ROUTE, ROUTE);
        read("route on one broker", RequestCode.LOOKUP_ROUTE, Map.of("topic", "broker-3"));
        read(
                "route in a zone",
                RequestCode.LOOKUP_ROUTE,
                Map.of("topic", Deployment.TOPIC, "__ZONE_MODE", "true", "__ZONE_NAME", "z1"));
        byte[] unknown = RawClient.frame(RequestCode.LOOKUP_ROUTE, Map.of("topic", "unknown"));
        timings.repeat("105 unknown topic", () -> servers.read(unknown, ResponseCode.TOPIC_NOT_EXIST));
        read("cluster info", RequestCode.CLUSTER_INFO, Map.of());
        read("all topics", RequestCode.ALL_TOPICS, Map.of());
        read("topics of a cluster", RequestCode.CLUSTER_TOPICS, Map.of("cluster", "C0"));
        read("system topics", RequestCode.SYSTEM_TOPICS, Map.of());
        read("unit topics", RequestCode.UNIT_TOPICS, Map.of());
        read("an item", RequestCode.GET_KV, Map.of("namespace", Deployment.NAMESPACE, "key", "key-5"));
        read("all items", RequestCode.LIST_KV, ITEMS);
        read("member group", RequestCode.MEMBER_GROUP, Map.of("clusterName", "C0", "brokerName", "broker-2"));
        timings.repeat("322 data version", brokers.get(2)::queryDataVersion);
        timings.repeat("904 heartbeat", brokers.get(2)::sendHeartbeat);
    }

    private void read(String what, int code, Map<String, String> fields) throws InterruptedException {
        byte[] request = RawClient.frame(code, fields);
        timings.repeat(code + " " + what, () -> servers.read(request, ResponseCode.SUCCESS));
    }

    void timeWrites() throws InterruptedException {
        DeployedBroker broker = brokers.get(3);
        broker.prepareTable();
        timings.repeat("103 unchanged table", broker::register);
        timings.repeat("104 and 103 a broker restarts", () -> {
            broker.unregister();
            broker.register();
        });
        timings.repeatAfter("103 changed table", 5, broker::prepareChangedTable, broker::register);
        timings.repeat("103 one new topic", 25, this::createTopic);
        timings.repeat("100 put an item", this::putItem);
        timings.repeatAfter(
                "102 delete an item",
                this::putItem,
                () -> servers.write(RequestCode.DELETE_KV, Map.of("namespace", Deployment.NAMESPACE, "key", "key-1")));
        timings.repeat("205 and 327 wipe and add the write permission", this::wipeAndAdd);
        timings.repeat("217 register a topic", 25, this::registerTopic);
        timings.repeatAfter(
                "216 delete a topic",
                this::registerTopic,
                () -> servers.write(RequestCode.DELETE_TOPIC, Map.of("topic", "put-" + number)));
    }

    void timeReadsAfterChanges() throws InterruptedException {
        timings.repeatAfter(
                "105 after a broker's change", this::wipeAndAdd, () -> servers.read(RequestCode.LOOKUP_ROUTE, ROUTE));
        timings.repeatAfter(
                "106 after a broker's change",
                this::wipeAndAdd,
                () -> servers.read(RequestCode.CLUSTER_INFO, Map.of()));
        timings.repeatAfter(
                "206 after a new topic", 10, this::createTopic, () -> servers.read(RequestCode.ALL_TOPICS, Map.of()));
        timings.repeatAfter("219 after a put", this::putItem, () -> servers.read(RequestCode.LIST_KV, ITEMS));
    }

    private void createTopic() {
        brokers.getFirst().prepareNewTopic();
        brokers.getFirst().register();
    }

    private void registerTopic() {
        servers.write(RawClient.frame(RequestCode.REGISTER_TOPIC, Map.of("topic", "put-" + ++number), QUEUES));
    }

    private void putItem() {
        servers.write(
                RequestCode.PUT_KV, Map.of("namespace", Deployment.NAMESPACE, "key", "key-1", "value", "v" + ++number));
    }

    private void wipeAndAdd() {
        servers.write(RequestCode.WIPE_WRITE_PERMISSION, BROKER);
        servers.write(RequestCode.ADD_WRITE_PERMISSION, BROKER);
    }
}
