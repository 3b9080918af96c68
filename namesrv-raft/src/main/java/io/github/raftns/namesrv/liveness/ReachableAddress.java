package io.github.raftns.namesrv.liveness;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.Objects;

/**
 * Records that a broker's address has answered this node's probe; only then does its silence mean anything. This holds
 * for one node only, so it is stored in a local file and not in the log.
 */
public record ReachableAddress(BrokerKey broker, Epoch epoch, BrokerAddress address) {
    public ReachableAddress {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(address, "address");
    }
}
