package io.github.raftns.rpc.model;

import java.util.Objects;

/**
 * Identifies the broker that sends {@code REGISTER_BROKER} (code 103), {@code UNREGISTER_BROKER} (code 104) or
 * {@code QUERY_DATA_VERSION} (code 322).
 */
public record BrokerIdentity(ClusterName cluster, BrokerName name, BrokerId id, BrokerAddress address) {
    public BrokerIdentity {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(address, "address");
    }

    public BrokerKey key() {
        return new BrokerKey(name, id);
    }
}
