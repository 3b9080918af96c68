package io.github.raftns.namesrv.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;

/**
 * That a registration lost its last channel on some node, closed by its peer (design D11).
 *
 * @param atNanos on this node's monotonic clock; where another node told its age, the latest time it can have been
 */
record Disconnect(BrokerKey broker, Epoch epoch, long atNanos) {}
