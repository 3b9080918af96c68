package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.OptionalLong;

/**
 * Says what the nodes have last heard of one replica. A broker announces its timeout and not its interval, so every
 * time here follows from the timeout.
 *
 * @param steadyMillis how long heartbeats had been arriving, each within the timeout, when this one did
 * @param disconnectedMillis how long ago the broker closed the connection, if it has since
 */
record Contact(FailoverHeartbeat heartbeat, long ageMillis, long steadyMillis, OptionalLong disconnectedMillis) {
    boolean isDisconnected() {
        return disconnectedMillis.isPresent();
    }

    boolean isAlive() {
        return !isDisconnected() && ageMillis < timeoutMillis();
    }

    /** A live replica is current after each heartbeat, so it is safe to wait for that and wrong to conclude from its lack. */
    boolean isCurrent() {
        return !isDisconnected() && ageMillis <= timeoutMillis() / 3;
    }

    long timeoutMillis() {
        return heartbeat.getTimeoutMillis();
    }

    BrokerAddress address() {
        return new BrokerAddress(heartbeat.getAddress());
    }
}
