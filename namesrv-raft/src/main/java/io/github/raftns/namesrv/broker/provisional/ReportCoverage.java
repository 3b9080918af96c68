package io.github.raftns.namesrv.broker.provisional;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.StockTiming;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells whether a node has learnt all topics that it can since it lost its leader. Until then it must not deny a topic,
 * because a producer would create that topic on other brokers. Thread-safe.
 *
 * <p>A broker must have reached the node, or else nobody can tell it of new topics. And any broker may have added a
 * topic just before the provisional routes began. So each must have registered or unregistered since, or have had the
 * time to.
 */
final class ReportCoverage {
    private final Set<BrokerKey> awaited = ConcurrentHashMap.newKeySet();
    private final long beganNanos;
    private volatile boolean hasHeardABroker;

    ReportCoverage(List<ReplicaRecord> registered, long nowNanos) {
        registered.stream().filter(broker -> !broker.isFencedAsGone()).forEach(broker -> awaited.add(broker.key()));
        beganNanos = nowNanos;
    }

    boolean isComplete(long nowNanos) {
        return hasHeardABroker && (awaited.isEmpty() || nowNanos - beganNanos >= StockTiming.LONGEST_GAP.toNanos());
    }

    void heardABroker() {
        hasHeardABroker = true;
    }

    void stopAwaiting(BrokerKey broker) {
        awaited.remove(broker);
    }
}
