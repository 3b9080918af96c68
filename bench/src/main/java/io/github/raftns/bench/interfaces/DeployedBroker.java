package io.github.raftns.bench.interfaces;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.codec.DataVersionBody;
import io.github.raftns.rpc.codec.RegistrationBodyEncoder;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends the requests of one master of a {@link Deployment} to all servers. */
final class DeployedBroker implements AutoCloseable {
    private static final int QUEUES = 8;
    private static final String LEASE_MILLIS = "3600000";

    private final Connections servers;
    private final Map<String, String> identity;
    private TopicSet topics;
    private int changes;
    private byte[] next; // encoded before it is timed

    DeployedBroker(Deployment deployment, int number, HostPort address, List<HostPort> nameServers) {
        servers = new Connections(nameServers);
        identity = Map.of(
                "clusterName", Deployment.clusterOf(number),
                "brokerName", BrokerTable.name(number),
                "brokerId", "0",
                "brokerAddr", address.toString(),
                "__ZONE_NAME", "z" + number % 2);
        topics = TopicSet.of(deployment
                        .topicsOf(number)
                        .map(DeployedBroker::reported)
                        .toList())
                .over(TopicSet.of(reported(BrokerTable.name(number))));
    }

    /** Makes the whole table the next registration. */
    void prepareTable() {
        prepare(topics);
    }

    /** Adds a topic, and makes it alone the next registration. */
    void prepareNewTopic() {
        TopicSet created = TopicSet.of(reported(identity.get("brokerName") + "-new-" + ++changes));
        topics = created.over(topics);
        prepare(created);
    }

    void prepareChangedTable() {
        prepareNewTopic();
        prepareTable();
    }

    private void prepare(TopicSet reported) {
        EncodedBody body =
                RegistrationBodyEncoder.encode(new TopicTable(version(), reported, FilterServers.of(List.of())));
        Map<String, String> fields = new HashMap<>(identity);
        fields.put("haServerAddr", identity.get("brokerAddr"));
        fields.put("heartbeatTimeoutMillis", LEASE_MILLIS);
        fields.put("bodyCrc32", BrokerTable.checksum(body));
        next = RawClient.frame(RequestCode.REGISTER_BROKER, fields, body.toByteArray());
    }

    void register() {
        servers.write(next);
    }

    /** Registers the whole table, and keeps no copy of the request. */
    void start() {
        prepareTable();
        register();
        next = null;
    }

    void unregister() {
        servers.write(RequestCode.UNREGISTER_BROKER, identity);
    }

    void sendHeartbeat() {
        servers.write(RequestCode.HEARTBEAT, identity);
    }

    void queryDataVersion() {
        servers.write(RawClient.frame(
                RequestCode.QUERY_DATA_VERSION,
                identity,
                DataVersionBody.encode(version()).toByteArray()));
    }

    private DataVersion version() {
        return new DataVersion(0, 1, changes);
    }

    private static ReportedTopic reported(String name) {
        return BrokerTable.reported(name, QUEUES);
    }

    @Override
    public void close() {
        servers.close();
    }
}
