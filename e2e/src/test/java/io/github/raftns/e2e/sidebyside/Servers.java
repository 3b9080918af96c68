package io.github.raftns.e2e.sidebyside;

import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Holds the addresses of the stock servers and of the raftns nodes. */
record Servers(SortedMap<RocketmqVersion, HostPort> stocks, List<HostPort> nodes) {
    List<HostPort> all() {
        return Stream.concat(stocks.values().stream(), nodes.stream()).toList();
    }
}
