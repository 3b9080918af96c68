package io.github.raftns.namesrv.broker.probe;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.Objects;

/**
 * Records that a broker's address has answered this node's probe; only then does its silence mean anything. This holds
 * for one node only, so it is stored in a local file and not in the log.
 *
 * @param answer how it answered last
 */
public record ReachableAddress(BrokerKey broker, Epoch epoch, BrokerAddress address, ProbeResult answer) {
    public ReachableAddress {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(address, "address");
        if (!answer.isAnswer()) {
            throw new IllegalArgumentException(answer + " is no answer to a probe");
        }
    }

    /** An address at which the broker answers without logging the probe. */
    public ReachableAddress(BrokerKey broker, Epoch epoch, BrokerAddress address) {
        this(broker, epoch, address, ProbeResult.ANSWERED);
    }

    /** Whether the broker logs each probe at this address. */
    public boolean isLogged() {
        return answer != ProbeResult.ANSWERED;
    }
}
