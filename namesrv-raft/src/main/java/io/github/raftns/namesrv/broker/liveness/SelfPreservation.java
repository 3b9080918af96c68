package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ClusterName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Defers evictions when so many brokers are at risk at once that the fault is more likely on the NameServer's side:
 * more than half of at least four, or all of a broker cluster of two or more. While it is on, none of these is fenced
 * for its silence, and each of their leases runs a second time. It ends by itself when they send
 * heartbeats again or have gone.
 *
 * <p>Liveness thread only.
 *
 * <p>A broker is at risk if it is near the end of its lease, has left two probes unanswered, or is on its second lease.
 * One that has closed all its channels neither counts nor is protected. If a slow node may have caused that close, the
 * broker counts, but is protected only once it has a channel again. One that refuses connections counts only near the
 * end of its lease, and is not protected before that. No broker is protected from {@code ADDRESS_TAKEN},
 * {@code UNHEARD} or {@code GONE}.
 */
final class SelfPreservation {
    private static final Logger LOG = LoggerFactory.getLogger(SelfPreservation.class);
    private static final int ALL_MIN = 4;
    private static final int CLUSTER_MIN = 2;

    /** How long self-preservation stays on after it was last needed, so that intermittent silence is one episode. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    private final NodeMetrics metrics;
    private Set<BrokerKey> scope = Set.of();
    private boolean on;
    private long lastNeededNanos;

    SelfPreservation(NodeMetrics metrics) {
        this.metrics = metrics;
    }

    /**
     * Decides which brokers are protected until the next tick.
     *
     * @param atRisk brokers that would be evicted within ten seconds, or would have been without self-preservation
     */
    void update(Collection<BrokerDirectory.Registered> all, Set<BrokerKey> atRisk, long nowNanos) {
        scope = scope(all, atRisk);
        if (!scope.isEmpty()) {
            lastNeededNanos = nowNanos;
            if (!on) {
                on = true;
                metrics.transition(Transition.GUARD_ON);
                LOG.warn(
                        "event=guard state=on endangered={} registered={} verdicts=held-back",
                        scope.size(),
                        all.size());
            }
        } else if (on && nowNanos - lastNeededNanos >= LINGER.toNanos()) {
            off("they are heard again, or have gone");
        }
    }

    /** Called when the term ends. The next leader decides for itself. */
    void close() {
        if (on) {
            off("this node does not lead any more");
        }
    }

    private void off(String reason) {
        on = false;
        metrics.transition(Transition.GUARD_OFF);
        LOG.warn("event=guard state=off reason=\"{}\"", reason);
    }

    boolean isOn() {
        return on;
    }

    /** Whether evictions of this broker are deferred. */
    boolean protects(BrokerKey broker) {
        return scope.contains(broker);
    }

    private static Set<BrokerKey> scope(Collection<BrokerDirectory.Registered> all, Set<BrokerKey> atRisk) {
        if (atRisk.isEmpty()) { // only saves the grouping below, at almost every tick
            return Set.of();
        }
        if (all.size() >= ALL_MIN && atRisk.size() * 2 > all.size()) {
            return Set.copyOf(atRisk);
        }
        Map<ClusterName, List<BrokerKey>> clusters = new TreeMap<>();
        for (BrokerDirectory.Registered each : all) {
            clusters.computeIfAbsent(each.cluster(), any -> new ArrayList<>()).add(each.broker());
        }
        Set<BrokerKey> whole = new HashSet<>();
        for (List<BrokerKey> cluster : clusters.values()) {
            if (cluster.size() >= CLUSTER_MIN && atRisk.containsAll(cluster)) {
                whole.addAll(cluster);
            }
        }
        return whole;
    }
}
