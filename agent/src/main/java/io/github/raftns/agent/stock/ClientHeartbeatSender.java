package io.github.raftns.agent.stock;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sends the heartbeat of a client instance to one broker. The client's own method goes through all brokers under one
 * lock, waits for each hung one, and does not say which have failed.
 */
final class ClientHeartbeatSender implements HeartbeatSender {
    private final ClientInstance instance;
    private final RemotingClient remoting;

    ClientHeartbeatSender(ClientInstance instance, RemotingClient remoting) {
        this.instance = instance;
        this.remoting = remoting;
    }

    @Override
    public Map<String, BrokerRole> brokers(Set<String> topics) {
        Map<String, BrokerRole> roles = new HashMap<>();
        for (RouteSummary route : instance.routeSummaries(topics).values()) {
            route.masterAddresses().forEach(address -> roles.put(address, BrokerRole.MASTER));
            route.addresses().forEach(address -> roles.putIfAbsent(address, BrokerRole.SLAVE));
        }
        return roles;
    }

    @Override
    public Optional<?> connection(String address) {
        return remoting.connection(address);
    }

    /**
     * The probe keeps heartbeats from piling up at a hung broker. On resuming, it could register a connection that has
     * been closed meanwhile, and would then count a consumer twice.
     */
    @Override
    public Optional<?> send(String address) {
        return remoting.connect(address)
                .filter(connection -> connection.probeBroker() && connection.sendHeartbeat(instance.heartbeatBody()));
    }
}
