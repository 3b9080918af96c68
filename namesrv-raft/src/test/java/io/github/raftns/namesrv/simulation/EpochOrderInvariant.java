package io.github.raftns.namesrv.simulation;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.HashMap;
import java.util.Map;

/** Checks that a broker's epoch never repeats or goes back once a newer one was applied. */
final class EpochOrderInvariant implements Invariant {
    private final Map<BrokerKey, Epoch> newest = new HashMap<>();

    @Override
    public void committed(CommittedEntry entry) {
        entry.after()
                .groups()
                .forEach(group -> group.replicas().values().forEach(replica -> {
                    Epoch known = newest.put(replica.key(), replica.epoch());
                    if (known != null && known.compareTo(replica.epoch()) > 0) {
                        throw new Violation(
                                "epochs only grow",
                                replica.key() + " has epoch " + replica.epoch() + " after " + known);
                    }
                }));
    }
}
