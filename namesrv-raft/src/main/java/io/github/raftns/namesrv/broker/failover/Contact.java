package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.wire.FailoverHeartbeat;

/**
 * Says what the nodes have last heard of one replica.
 *
 * @param steadyMillis how long heartbeats had been arriving without a gap when this one did
 * @param disconnected whether the broker has closed the connection since
 */
record Contact(FailoverHeartbeat heartbeat, long ageMillis, long steadyMillis, boolean disconnected) {
    /** Brokers send a heartbeat every second, so this much silence is a gap. */
    static final long GAP_MILLIS = 3_000;

    boolean isAlive() {
        return !disconnected && ageMillis < heartbeat.getTimeoutMillis();
    }

    boolean isCurrent() {
        return !disconnected && ageMillis <= GAP_MILLIS;
    }

    BrokerAddress address() {
        return new BrokerAddress(heartbeat.getAddress());
    }
}
