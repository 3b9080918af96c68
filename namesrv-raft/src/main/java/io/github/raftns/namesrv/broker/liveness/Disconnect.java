package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;

/**
 * Records that a broker closed its last channel to some node.
 *
 * @param atNanos on this node's monotonic clock; if another node reported it, the latest possible time
 * @param period between its requests, as that node has observed it; zero if unknown
 * @param counts false if a live broker had a reason to give up on that node
 */
record Disconnect(BrokerKey broker, Epoch epoch, long atNanos, Duration period, boolean counts) {}
