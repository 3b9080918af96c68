package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;

/**
 * Records that a broker closed its last channel to some node.
 *
 * @param atNanos on this node's monotonic clock; if another node reported it, the latest possible time
 */
record Disconnect(BrokerKey broker, Epoch epoch, long atNanos) {}
