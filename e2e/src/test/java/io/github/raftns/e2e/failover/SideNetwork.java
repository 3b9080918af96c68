package io.github.raftns.e2e.failover;

import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.network.Haproxy;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.LabNetwork.Host;
import io.github.raftns.lab.network.PacketFilter;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives each server and broker of one side a host of its own, with the firewall or proxy that the schedule asks for. Those
 * stay with a host when brokers exchange their addresses. Owned by the thread that plays the schedule.
 */
final class SideNetwork implements AutoCloseable {
    /** A broker and its proxy reach each other at this address of their host. */
    static final String BEHIND_PROXY = "127.0.0.1";

    private final Lab lab;
    private final Set<Setting> settings;
    private final LabNetwork network;
    private final List<Host> serverHosts = new ArrayList<>();
    private final Map<HostPort, Host> brokerHosts = new HashMap<>();
    private final Map<HostPort, Haproxy> proxies = new HashMap<>();

    SideNetwork(Lab lab, Set<Setting> settings) throws InterruptedException {
        this.lab = lab;
        this.settings = settings;
        this.network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab));
    }

    void addServerHosts(int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            serverHosts.add(network.host());
        }
    }

    /** Returns these addresses of the servers as a broker's file lists them. */
    String listedByBrokers(List<HostPort> servers) {
        return ControlledGroup.joined(
                settings.contains(Setting.PROXY)
                        ? servers.stream().map(SideNetwork::behindProxy).toList()
                        : servers);
    }

    /** Starts a broker on a new host; does not wait. */
    StockBroker startBroker(BrokerSpec spec, NameServers servers) throws IOException, InterruptedException {
        Host host = network.host();
        if (settings.contains(Setting.FIREWALL)) {
            PacketFilter.dropDials(serverHosts, List.of(host));
        }
        StockBroker broker = StockBroker.startOn(lab, host, spec);
        brokerHosts.put(broker.address(), host);
        if (settings.contains(Setting.PROXY)) {
            Map<HostPort, HostPort> targets = new HashMap<>();
            targets.put(broker.address(), behindProxy(broker.address()));
            servers.addresses().forEach(server -> targets.put(behindProxy(server), server));
            servers.controllers().forEach(server -> targets.put(behindProxy(server), server));
            proxies.put(broker.address(), Haproxy.start(lab, host.wrapper(), targets));
        }
        return broker;
    }

    private static HostPort behindProxy(HostPort address) {
        return new HostPort(BEHIND_PROXY, address.port());
    }

    /** Moves a stopped broker to the address and host that another has had. */
    void move(StockBroker broker, HostPort address) {
        broker.moveTo(address);
        broker.process().useWrapper(hostOf(broker).wrapper());
    }

    Haproxy proxyOf(StockBroker broker) {
        return proxies.get(broker.address());
    }

    Host hostOf(StockBroker broker) {
        return brokerHosts.get(broker.address());
    }

    List<Host> serverHosts() {
        return List.copyOf(serverHosts);
    }

    @Override
    public void close() {
        network.close();
    }
}
