package io.github.raftns.namesrv.liveness;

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
 * Holds verdicts back when so many brokers would go at once that the fault is more likely on our side (design D13):
 * more than half of at least four, or all of a cluster of two or more. While it is on none of these is fenced or taken
 * for hung up, and each of their leases runs once more. It ends by itself, when they are heard again or have gone.
 *
 * <p>Owner of the leases only.
 */
final class SelfPreservation {
    private static final Logger LOG = LoggerFactory.getLogger(SelfPreservation.class);
    private static final int ALL_MIN = 4;
    private static final int CLUSTER_MIN = 2;

    /** Silence that comes in pulses is one silence. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    private final NodeMetrics metrics;
    private Set<BrokerKey> scope = Set.of();
    private boolean on;
    private long lastNeededNanos;

    SelfPreservation(NodeMetrics metrics) {
        this.metrics = metrics;
    }

    /**
     * Looks at the whole picture.
     *
     * @param endangered would go within ten seconds, or would have gone but for the guard
     */
    void update(Collection<BrokerDirectory.Registered> all, Set<BrokerKey> endangered, long nowNanos) {
        scope = scope(all, endangered);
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

    /** The leadership ends, and with it the guard: the next leader begins with full leases, and looks for itself. */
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

    /** Whether verdicts about this broker are held back. */
    boolean protects(BrokerKey broker) {
        return scope.contains(broker);
    }

    private static Set<BrokerKey> scope(Collection<BrokerDirectory.Registered> all, Set<BrokerKey> endangered) {
        if (endangered.isEmpty()) {
            return Set.of();
        }
        if (all.size() >= ALL_MIN && endangered.size() * 2 > all.size()) {
            return Set.copyOf(endangered);
        }
        Map<ClusterName, List<BrokerKey>> clusters = new TreeMap<>();
        for (BrokerDirectory.Registered each : all) {
            clusters.computeIfAbsent(each.cluster(), any -> new ArrayList<>()).add(each.broker());
        }
        Set<BrokerKey> whole = new HashSet<>();
        for (List<BrokerKey> cluster : clusters.values()) {
            if (cluster.size() >= CLUSTER_MIN && endangered.containsAll(cluster)) {
                whole.addAll(cluster);
            }
        }
        return whole;
    }
}
