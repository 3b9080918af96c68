package io.github.raftns.client.cli;

import io.github.raftns.client.NameServer;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Holds the stored outer addresses of a cluster, and the brokers in its routes.
 *
 * @param stored the keys and values of {@link OuterAddressMapping#NAMESPACE}
 */
record AddressTable(SortedMap<String, String> stored, List<BrokerIdentity> brokers) {
    static AddressTable read(NameServer cluster) {
        List<BrokerIdentity> brokers = new ArrayList<>();
        for (RouteGroup group : cluster.clusterInfo().value().groups().values()) {
            group.addresses()
                    .forEach((id, address) ->
                            brokers.add(new BrokerIdentity(group.cluster(), group.name(), id, address)));
        }
        return new AddressTable(
                cluster.kv(OuterAddressMapping.NAMESPACE.value()).value(), brokers);
    }

    List<BrokerAddress> addressesOf(BrokerName name) {
        return brokers.stream()
                .filter(broker -> broker.name().equals(name))
                .map(BrokerIdentity::address)
                .toList();
    }

    boolean hasBrokerOf(OuterAddressMapping mapping) {
        return addressesOf(mapping.broker()).contains(mapping.registered());
    }
}
