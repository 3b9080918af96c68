package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.Epoch;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the addresses that more than one broker has registered. That happens when the address of a dead broker is given
 * to another one, or when a broker is configured with a wrong address. An answer to a probe does not say who sent it,
 * so at such an address it counts for none of these brokers. Immutable.
 */
final class SharedAddresses {
    private final Map<BrokerAddress, Epoch> latest = new HashMap<>();

    SharedAddresses(Collection<BrokerDirectory.Registered> brokers) {
        Map<BrokerAddress, Epoch> all = new HashMap<>();
        for (BrokerDirectory.Registered each : brokers) {
            all.merge(each.address(), each.epoch(), (one, other) -> {
                Epoch later = one.compareTo(other) > 0 ? one : other;
                latest.put(each.address(), later);
                return later;
            });
        }
    }

    boolean contains(BrokerAddress address) {
        return latest.containsKey(address);
    }

    /** The epoch of the last broker that registered this address; empty if the address is not shared. */
    Optional<Epoch> latestEpoch(BrokerAddress address) {
        return Optional.ofNullable(latest.get(address));
    }
}
