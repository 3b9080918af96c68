package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.zip.CRC32;

/** Sums up every route of a state and its list of brokers, in each form in which a client can get them. */
final class RouteChecksum {
    private RouteChecksum() {}

    static String of(RouteView view) {
        CRC32 sum = new CRC32();
        for (AddressView addresses : AddressView.values()) {
            sum.update(view.clusterInfo(addresses).buffer());
            for (TopicName topic : view.routedTopics().stream().sorted().toList()) {
                for (boolean standardJson : List.of(false, true)) {
                    view.route(topic, standardJson, null, addresses).ifPresent(route -> sum.update(route.buffer()));
                }
            }
        }
        return Long.toHexString(sum.getValue());
    }
}
