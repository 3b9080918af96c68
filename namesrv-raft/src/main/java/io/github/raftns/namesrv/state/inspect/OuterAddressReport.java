package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.OuterAddressText;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.BrokerIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the live brokers that lack an outer address, and the mappings that are ignored. */
public final class OuterAddressReport {
    private static final int WARNINGS_MAX = 5;

    private final RouteView view;
    private final OuterAddresses addresses;

    public OuterAddressReport(RouteView view) {
        this.view = view;
        this.addresses = view.configuration().addresses(AddressView.OUTER);
    }

    public Stream<BrokerIdentity> liveBrokers() {
        return view.groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .filter(replica -> !replica.isFenced())
                .map(ReplicaRecord::identity);
    }

    /** Returns none while no mapping exists. */
    public Stream<BrokerIdentity> brokersWithoutMapping() {
        return liveBrokers().filter(broker -> addresses.lacks(broker.name(), broker.address()));
    }

    public Set<String> ignoredKeys() {
        return addresses.ignored().keySet();
    }

    /** Returns a few lines for {@code ns status}. */
    public List<String> warnings() {
        List<String> all = new ArrayList<>();
        addresses.ignored().forEach((key, reason) -> all.add(OuterAddressText.ignored(key, reason)));
        brokersWithoutMapping()
                .forEach(broker -> all.add(OuterAddressText.missing(addresses, broker.name(), broker.address())));
        if (all.size() <= WARNINGS_MAX) {
            return all;
        }
        String summary = all.size() + " outer addresses are missing or ignored; to see all, run: ns address list";
        return Stream.concat(all.stream().limit(WARNINGS_MAX - 1), Stream.of(summary))
                .toList();
    }
}
