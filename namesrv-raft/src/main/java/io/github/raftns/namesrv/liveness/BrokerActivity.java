package io.github.raftns.namesrv.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;

/** Port: what the handlers of this node tell of brokers, and ask. Any thread; never blocks. */
public interface BrokerActivity {
    /** A broker was heard on this node, under this registration. */
    void recordHeartbeat(BrokerKey broker, Epoch epoch);

    /**
     * The same for a request that is answered later than it came: a broker may have died since.
     *
     * @param atNanos when it came, on this process's monotonic clock
     */
    void recordHeartbeatAt(BrokerKey broker, Epoch epoch, long atNanos);

    /**
     * A registration was acknowledged on this connection of this node. {@link #closed} follows.
     *
     * @param line asks the broker on it
     */
    void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe line);

    /**
     * A connection of this node is gone. Comes again for a registration that was acknowledged after that.
     *
     * @param counts whether that may speak against its brokers (design D11)
     */
    void closed(long connection, boolean counts);

    /**
     * Whether what is known here of the broker forbids to answer its renewal on this node's own word (design D8).
     *
     * @param timeoutMillis how long it asks its silence to be tolerated; 0 when it did not say
     */
    boolean isSuspect(BrokerKey broker, Epoch epoch, long timeoutMillis);

    /** What is known of one registration. */
    BrokerLiveness describe(BrokerKey broker, Epoch epoch);
}
