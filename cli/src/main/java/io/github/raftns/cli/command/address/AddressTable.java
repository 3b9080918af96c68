package io.github.raftns.cli.command.address;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.OuterPorts;
import io.github.raftns.client.NameServer;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Holds the stored outer addresses of a cluster, the brokers in its routes, and its nodes.
 *
 * @param stored the keys and values of {@link OuterAddressMapping#NAMESPACE}
 * @param vipChannel whether outer clients may use the VIP channel
 */
record AddressTable(
        SortedMap<String, String> stored, List<BrokerIdentity> brokers, ClusterStatus nodes, boolean vipChannel) {
    static AddressTable read(NsContext ns, NameServer cluster) throws CliFailure {
        List<BrokerIdentity> brokers = new ArrayList<>();
        for (RouteGroup group : cluster.clusterInfo().value().groups().values()) {
            group.addresses()
                    .forEach((id, address) ->
                            brokers.add(new BrokerIdentity(group.cluster(), group.name(), id, address)));
        }
        SortedMap<String, String> stored =
                cluster.kv(OuterAddressMapping.NAMESPACE.value()).value();
        try (Nodes nodes = ns.connect()) {
            ClusterStatus clusterStatus = ClusterStatus.take(nodes, ns.addresses());
            return new AddressTable(stored, brokers, clusterStatus, OuterPorts.haveVipChannel(clusterStatus));
        }
    }

    AddressTable withoutVipChannel() {
        return new AddressTable(stored, brokers, nodes, false);
    }

    OuterAddresses addresses() {
        return new OuterAddresses(stored, vipChannel);
    }

    List<BrokerAddress> addressesOf(BrokerName name) {
        return brokers.stream()
                .filter(broker -> broker.name().equals(name))
                .map(BrokerIdentity::address)
                .toList();
    }

    boolean hasBrokerOf(OuterAddressMapping mapping) {
        return brokers.stream()
                .anyMatch(broker -> broker.name().equals(mapping.broker())
                        && broker.address().equals(mapping.registered()));
    }
}
