package io.github.raftns.namesrv.liveness;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.Objects;

/**
 * That a broker's own address has once answered this very node: only then does its silence say anything (design D11,
 * D12). A fact of this node and no other, so it is kept beside the log, not in it.
 */
public record ReachableAddress(BrokerKey broker, Epoch epoch, BrokerAddress address) {
    public ReachableAddress {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(address, "address");
    }
}
