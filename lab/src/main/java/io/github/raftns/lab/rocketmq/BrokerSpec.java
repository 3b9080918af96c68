package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.rpc.auth.Credentials;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Describes a stock broker to start.
 *
 * @param version of RocketMQ
 * @param cluster its cluster's name
 * @param name its broker name
 * @param id 0 for a master
 * @param nameServers the addresses it registers with, joined by semicolons
 * @param properties what differs from the lab's small configuration
 * @param environment what its process gets beside its home
 * @param flags for its JVM beside the lab's, which they override
 */
public record BrokerSpec(
        StockRelease version,
        String cluster,
        String name,
        long id,
        String nameServers,
        Map<String, String> properties,
        Map<String, String> environment,
        List<String> flags) {
    public BrokerSpec {
        properties = Map.copyOf(properties);
        environment = Map.copyOf(environment);
        flags = List.copyOf(flags);
    }

    /** A master without extra properties, in cluster {@code LabCluster}. */
    public static BrokerSpec master(StockRelease version, String name, String nameServers) {
        return new BrokerSpec(version, "LabCluster", name, 0, nameServers, Map.of(), Map.of(), List.of());
    }

    public BrokerSpec inCluster(String other) {
        return new BrokerSpec(version, other, name, id, nameServers, properties, environment, flags);
    }

    /** The same, as a slave of that id. */
    public BrokerSpec asSlave(long slaveId) {
        return new BrokerSpec(version, cluster, name, slaveId, nameServers, properties, environment, flags);
    }

    public BrokerSpec with(String key, String value) {
        Map<String, String> more = new TreeMap<>(properties);
        more.put(key, value);
        return new BrokerSpec(version, cluster, name, id, nameServers, more, environment, flags);
    }

    /** Describes three brokers of this name that elect their master with DLedger. */
    public List<BrokerSpec> asDledgerGroup(Lab lab) {
        List<String> ids = List.of("n0", "n1", "n2");
        String peers =
                ids.stream().map(peer -> peer + "-127.0.0.1:" + lab.freePort()).collect(Collectors.joining(";"));
        BrokerSpec common =
                with("enableDLegerCommitLog", "true").with("dLegerGroup", name).with("dLegerPeers", peers);
        return ids.stream().map(peer -> common.with("dLegerSelfId", peer)).toList();
    }

    public BrokerSpec withFlag(String flag) {
        List<String> more = new ArrayList<>(flags);
        more.add(flag);
        return new BrokerSpec(version, cluster, name, id, nameServers, properties, environment, more);
    }

    /** A 5.x broker then keeps its users itself. Without such a store it cannot start with credentials. */
    public BrokerSpec withLocalUsers() {
        return with(
                "authenticationMetadataProvider",
                "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider");
    }

    /** Turns ACL 2.0 on, with one user who may do everything. */
    public BrokerSpec withAclTwo(Credentials superUser) {
        return with("authenticationEnabled", "true")
                .withLocalUsers()
                .with("authorizationEnabled", "true")
                .with(
                        "authorizationMetadataProvider",
                        "org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider")
                .with(
                        "initAuthenticationUser",
                        "{\"username\":\"%s\",\"password\":\"%s\"}"
                                .formatted(superUser.accessKey(), superUser.secret()))
                .with("innerClientAuthenticationCredentials", StockCredentials.json(superUser));
    }

    /** A 5.x broker refuses pop requests without its timer, and those are how gRPC consumers read. */
    public BrokerSpec forPopConsumers() {
        return with("timerWheelEnable", "true").with("defaultMessageRequestMode", "POP");
    }

    /**
     * A broker creates a topic when it first checks for transactions, by default after 30 or 60 s. A test that expects no
     * change of topics makes that happen before its steps or after them.
     */
    public BrokerSpec withFirstTransactionCheckAfter(Duration delay) {
        return with("transactionCheckInterval", Long.toString(delay.toMillis()));
    }

    /** It then frames what it sends with RocketMQ's binary headers, and not with JSON. */
    public BrokerSpec withBinaryHeaders() {
        return withEnvironment("ROCKETMQ_SERIALIZE_TYPE", "ROCKETMQ");
    }

    public BrokerSpec withEnvironment(String key, String value) {
        Map<String, String> more = new TreeMap<>(environment);
        more.put(key, value);
        return new BrokerSpec(version, cluster, name, id, nameServers, properties, more, flags);
    }
}
