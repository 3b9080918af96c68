package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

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
 * Announces the transactional producers behind RocketMQ's proxy to a master of their cluster, on the remoting client that
 * receives the checks. The proxy does so every 20 s. Calling its method sooner would make it drop each group that has
 * sent a message but no heartbeat yet.
 */
final class ProxyHeartbeatSender implements HeartbeatSender {
    private final ProxyInstance instance;
    private final ProxyParts parts;
    private final ProxyMembers members;

    /** This is null until the proxy has started it, and stays so in local mode. */
    private volatile RemotingClient remoting;

    ProxyHeartbeatSender(ProxyInstance instance, ProxyParts parts) {
        this.instance = instance;
        this.parts = parts;
        this.members = parts.members;
    }

    /** This also tells the proxy the names of those masters. */
    @Override
    public Map<String, Set<String>> groupsByMaster(Set<String> topics) {
        if (remoting == null) {
            parts.transactionClient()
                    .ifPresent(client -> remoting = instance.remotingClientOf(client, Collections.emptyMap()));
        }
        Map<String, Set<String>> byCluster = remoting == null ? Collections.emptyMap() : onlineGroupsByCluster();
        Map<String, Set<String>> byMaster = new HashMap<>();
        if (!byCluster.isEmpty()) {
            topics.forEach(topic -> instance.route(topic).ifPresent(route -> addMasters(route, byCluster, byMaster)));
        }
        return byMaster;
    }

    private void addMasters(Object route, Map<String, Set<String>> byCluster, Map<String, Set<String>> byMaster) {
        for (Object broker : Reflection.<List<?>>call(instance.members.getBrokerDatas, route)) {
            Map<Long, String> addresses = call(instance.members.getBrokerAddrs, broker);
            String master = addresses.get(RouteSummary.MASTER_ID);
            Set<String> groups = byCluster.get(Reflection.<String>call(members.clusterOfBrokerData, broker));
            if (master != null && groups != null && byMaster.put(master, groups) == null) {
                brokerNamesByAddress().putIfAbsent(master, call(instance.members.nameOfBrokerData, broker));
            }
        }
    }

    /** The proxy drops a check from an address that this table lacks. It makes a new one with each of its heartbeats. */
    private Map<String, String> brokerNamesByAddress() {
        AtomicReference<Map<String, String>> table = get(members.brokerAddrNameMapRef, parts.transactionService());
        return table.updateAndGet(names -> names == null ? new ConcurrentHashMap<>() : names);
    }

    private Map<String, Set<String>> onlineGroupsByCluster() {
        Object service = parts.transactionService();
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
    public Optional<?> connection(String address) {
        return remoting.connection(address);
    }

    @Override
    public Optional<?> send(String address, Set<String> groups) {
        return remoting.connect(address)
                .filter(connection -> connection.sendHeartbeat(get(members.transHeartbeatClientId, null), groups));
    }
}
