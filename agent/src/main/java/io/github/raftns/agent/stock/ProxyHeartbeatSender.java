package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes RocketMQ's proxy send the heartbeats of its transactional producers, which it does by itself every 20 s. They go
 * to the masters in the route of the topic that is named after the cluster, on a remoting client of their own.
 */
final class ProxyHeartbeatSender implements HeartbeatSender {
    private final ProxyInstance instance;
    private final ProxyParts parts;

    /** This is null until the proxy has started it, and stays so in local mode. */
    private volatile RemotingClient remoting;

    ProxyHeartbeatSender(ProxyInstance instance, ProxyParts parts) {
        this.instance = instance;
        this.parts = parts;
    }

    @Override
    public Map<String, BrokerRole> brokers(Set<String> topics) {
        if (remoting == null) {
            Optional<Object> client = parts.transactionClient();
            if (!client.isPresent()) {
                return Collections.emptyMap();
            }
            remoting = instance.remotingClientOf(client.get(), Collections.emptyMap());
        }
        Set<String> clusters = clustersWithTransactions();
        clusters.retainAll(topics);
        Map<String, BrokerRole> roles = new HashMap<>();
        for (RouteSummary route : instance.routeSummaries(clusters).values()) {
            route.masterAddresses().forEach(address -> roles.put(address, BrokerRole.MASTER));
        }
        return roles;
    }

    private Set<String> clustersWithTransactions() {
        Map<String, Set<?>> byGroup = call(parts.members.getGroupClusterData, parts.transactionService());
        Set<String> names = new HashSet<>();
        for (String group : byGroup.keySet()) {
            // The proxy changes a group's set under the lock of its entry.
            byGroup.computeIfPresent(group, (same, clusters) -> {
                clusters.forEach(cluster -> names.add(call(parts.members.getCluster, cluster)));
                return clusters;
            });
        }
        return names;
    }

    @Override
    public Optional<?> connection(String address) {
        return remoting.connection(address);
    }

    /** These heartbeats get no reply, so an answered probe on their connection counts as success. */
    @Override
    public Optional<?> send(String address) {
        Optional<Connection> connection = remoting.connect(address).filter(Connection::probeBroker);
        if (connection.isPresent()) {
            sendToAllMasters();
        }
        return connection;
    }

    /** This waits for no broker. It also replaces the table by which the proxy finds the sender of a check. */
    private synchronized void sendToAllMasters() {
        call(parts.members.scanProducerHeartBeat, parts.transactionService());
    }
}
