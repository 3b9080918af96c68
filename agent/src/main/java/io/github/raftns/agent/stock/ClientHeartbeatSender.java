package io.github.raftns.agent.stock;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Announces the producers of a client instance to one broker. The client's own heartbeat goes through all brokers under
 * one lock, waits for each hung one, and does not say which have failed.
 *
 * <p>Consumers are left out, because without that lock a heartbeat could register one again after its shutdown.
 */
final class ClientHeartbeatSender implements HeartbeatSender {
    private final ClientInstance instance;
    private final RemotingClient remoting;

    ClientHeartbeatSender(ClientInstance instance, RemotingClient remoting) {
        this.instance = instance;
        this.remoting = remoting;
    }

    @Override
    public Map<String, Set<String>> groupsByMaster(Set<String> topics) {
        Set<String> groups = instance.producerGroups();
        Map<String, Set<String>> byMaster = new HashMap<>();
        if (!groups.isEmpty()) {
            for (RouteSummary route : instance.routeSummaries(topics).values()) {
                route.masterAddresses().forEach(address -> byMaster.put(address, groups));
            }
        }
        return byMaster;
    }

    @Override
    public Optional<?> connection(String address) {
        return remoting.connection(address);
    }

    @Override
    public Optional<?> send(String address, Set<String> groups) {
        return remoting.connect(address).filter(connection -> {
            Set<String> running = instance.producerGroups(); // a producer may have shut down meanwhile
            running.retainAll(groups);
            return connection.sendHeartbeat(instance.clientId(), running);
        });
    }
}
