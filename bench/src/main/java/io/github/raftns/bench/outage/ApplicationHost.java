package io.github.raftns.bench.outage;

import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives the applications a network namespace whose packets to one broker can be dropped. The brokers and NameServers
 * stay on this machine, and so go on reaching each other. The NameServers listen only on loopback, and are relayed.
 */
final class ApplicationHost implements AutoCloseable {
    /** The last part of the affected broker's address. */
    private static final int AFFECTED_NUMBER = 100;

    private final LabNetwork network;
    private final LabNetwork.Host host;
    private final List<TcpRelay> relays = new ArrayList<>();

    ApplicationHost(NameServers servers) throws InterruptedException {
        network = RootAccess.require("network namespaces", () -> LabNetwork.open(servers.lab()));
        network.addOwnAddresses(AFFECTED_NUMBER, 1);
        host = network.host();
        try {
            for (HostPort server : servers.addresses()) {
                relays.add(new TcpRelay(network.ownAddress(), 0, server));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    String brokerAddress(boolean isAffected) {
        return isAffected ? network.prefix() + AFFECTED_NUMBER : network.ownAddress();
    }

    List<HostPort> nameServers() {
        return relays.stream().map(relay -> HostPort.parse(relay.address())).toList();
    }

    List<String> wrapper() {
        return host.wrapper();
    }

    void dropPacketsToAffectedBroker() throws InterruptedException {
        host.dropPacketsToOwnAddress(AFFECTED_NUMBER, true);
    }

    void heal() throws InterruptedException {
        host.dropPacketsToOwnAddress(AFFECTED_NUMBER, false);
    }

    @Override
    public void close() {
        try (network) {
            for (TcpRelay relay : relays) {
                relay.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
