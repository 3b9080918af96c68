package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.HeartbeatSender;
import io.github.raftns.agent.client.RouteSummary;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Announces the transactional producers behind RocketMQ's proxy to a master of their cluster, on the remoting client
 * that receives the checks. The proxy does so every 20 s. Calling the proxy's own heartbeat method sooner would make it
 * drop each group that has sent a message but no heartbeat yet.
 */
final class ProxyHeartbeatSender implements HeartbeatSender {
    static final class Members extends Binding {
        final Field clientFactory = field(type(ProxyInstance.CLUSTER_SERVICES), "transactionClientAPIFactory");
        final Field service = field(type(ProxyInstance.CLUSTER_SERVICES), "clusterTransactionService");
        final Method getGroupClusterData = method(service.getType(), "getGroupClusterData");
        final Method getCluster =
                method(type("proxy.service.transaction.ClusterTransactionService$ClusterData"), "getCluster");
        final Method clusterOfBrokerData = method(protocolType("route.BrokerData"), "getCluster");
        final Field producerManager = field(service.getType(), "producerManager");
        final Method groupOnline = method(producerManager.getType(), "groupOnline", String.class);
        final Field brokerAddrNameMapRef = field(service.getType(), "brokerAddrNameMapRef");
        final Field transHeartbeatClientId = field(service.getType(), "TRANS_HEARTBEAT_CLIENT_ID");
        final RouteMembers routes = new RouteMembers(this);

        Members(Binding copy) {
            super(copy);
        }
    }

    private final ProxyInstance instance;
    private final ProxyRoutes routes;
    private final Members members;

    /** This is null until the proxy has started it, and stays so in local mode. */
    private volatile RemotingClient remoting;

    ProxyHeartbeatSender(ProxyInstance instance, ProxyRoutes routes) {
        this.instance = instance;
        this.routes = routes;
        this.members = new Members(instance.members);
    }

    /** This also tells the proxy the names of those masters. */
    @Override
    public Map<String, Set<String>> groupsByMaster(Set<String> topics) {
        if (remoting == null) {
            remoting = instance.brokerClients(members.clientFactory).stream()
                    .findFirst()
                    .orElse(null);
        }
        Map<String, Set<String>> byCluster = remoting == null ? Collections.emptyMap() : onlineGroupsByCluster();
        Map<String, Set<String>> byMaster = new HashMap<>();
        if (!byCluster.isEmpty()) {
            topics.forEach(topic -> routes.route(topic).ifPresent(route -> addMasters(route, byCluster, byMaster)));
        }
        return byMaster;
    }

    /** Sends use other connections. Dialling again is safe, since the proxy's routes of retired masters expire. */
    @Override
    public boolean connectsForNewGroups() {
        return false;
    }

    private void addMasters(Object route, Map<String, Set<String>> byCluster, Map<String, Set<String>> byMaster) {
        for (Object broker : Reflection.<List<?>>call(members.routes.route.getBrokerDatas, route)) {
            Map<Long, String> addresses = call(members.routes.route.getBrokerAddrs, broker);
            String master = addresses.get(RouteSummary.MASTER_ID);
            Set<String> groups = byCluster.get(Reflection.<String>call(members.clusterOfBrokerData, broker));
            if (master != null && groups != null && byMaster.put(master, groups) == null) {
                brokerNamesByAddress().putIfAbsent(master, call(members.routes.route.nameOfBrokerData, broker));
            }
        }
    }

    /** The proxy drops a transaction check from an address not in this table. Its own heartbeats replace the table. */
    private Map<String, String> brokerNamesByAddress() {
        AtomicReference<Map<String, String>> table =
                get(members.brokerAddrNameMapRef, get(members.service, instance.services()));
        return table.updateAndGet(names -> names == null ? new ConcurrentHashMap<>() : names);
    }

    private Map<String, Set<String>> onlineGroupsByCluster() {
        Object service = get(members.service, instance.services());
        Map<String, Set<?>> clustersByGroup = call(members.getGroupClusterData, service);
        Map<String, Set<String>> byCluster = new HashMap<>();
        clustersByGroup.forEach((group, clusters) -> {
            if (Reflection.<Boolean>call(members.groupOnline, get(members.producerManager, service), group)) {
                for (String name : namesOf(clusters)) {
                    byCluster.computeIfAbsent(name, absent -> new HashSet<>()).add(group);
                }
            }
        });
        return byCluster;
    }

    /** The proxy adds to the set under a lock that it also holds during lookups, so this reads without that lock. */
    private Set<String> namesOf(Set<?> clusters) {
        try {
            Set<String> names = new HashSet<>();
            clusters.forEach(cluster -> names.add(call(members.getCluster, cluster)));
            return names;
        } catch (ConcurrentModificationException gainedACluster) {
            return namesOf(clusters);
        }
    }

    @Override
    public Optional<Connection> connection(String address) {
        return remoting.connection(address);
    }

    @Override
    public Optional<Connection> send(String address, Set<String> groups) {
        String clientId = get(members.transHeartbeatClientId, null);
        return remoting.connect(address).filter(broker -> members.routes.sendHeartbeat(broker, clientId, groups));
    }
}
