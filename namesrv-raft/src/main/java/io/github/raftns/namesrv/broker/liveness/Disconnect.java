package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;

/**
 * Records that a broker closed its last channel to some node.
 *
 * <p>A close that does not count matters only if the broker answers nothing afterwards, and no running member has a
 * channel of it. The broker's fence then has the cause {@code SEEMS_GONE}, and a broker that is already fenced as
 * merely silent is removed as {@code HUNG_UP}. If its address is unproven, the close alone leads to that fence.
 *
 * @param atNanos on this node's monotonic clock; if another node reported it, the latest possible time
 * @param period the time between the broker's requests, as that node has observed it; zero if unknown
 * @param counts whether the close suggests that the broker died; false if it had a reason to give up on that node
 */
record Disconnect(BrokerKey broker, Epoch epoch, long atNanos, Duration period, boolean counts) {}
