package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;

/**
 * Lets the request handlers of this node record heartbeats and connections of brokers, and ask about their liveness.
 * Any thread; never blocks.
 */
public interface BrokerActivity {
    /** Records that this node has just received a heartbeat for this registration. */
    void recordHeartbeat(BrokerKey broker, Epoch epoch);

    /**
     * Records a heartbeat for a request that is answered some time after it arrived; the broker may have died since.
     *
     * @param atNanos when it arrived, on this process's monotonic clock
     */
    void recordHeartbeatAt(BrokerKey broker, Epoch epoch, long atNanos);

    /**
     * Records that a registration was acknowledged on this connection. Call {@link #closed} when that closes.
     *
     * @param probe probes the broker over this connection
     */
    void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe probe);

    /**
     * Records that a {@code REGISTER_BROKER} of this broker has succeeded on an open connection, or that the leader has
     * confirmed a query for its registered data version there.
     *
     * @param probe probes the broker over this connection
     */
    void registeredOn(BrokerIdentity broker, long connection, ChannelProbe probe);

    /** Records that the broker has unregistered or changed its address on this connection, which then counts as new. */
    void unregisteredOn(BrokerIdentity broker, long connection);

    /** Whether {@link #registeredOn} was called for this broker, with its present id, and this connection. */
    boolean hasRegisteredOn(BrokerIdentity broker, long connection);

    /** Records that a connection has closed. Called again if a registration on it is acknowledged after that. */
    void closed(long connection, CloseKind kind);

    /**
     * Whether the leader must confirm this broker's renewal, so that this node may not acknowledge it alone.
     *
     * @param timeoutMillis the heartbeat timeout that the broker announced; 0 if none
     */
    boolean isSuspect(BrokerKey broker, Epoch epoch, long timeoutMillis);

    /** Describes the liveness of one registration, for operators. */
    BrokerLiveness describe(BrokerKey broker, Epoch epoch);
}
