package io.github.raftns.client;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs changes of node health: at WARN if a node is marked down, otherwise at INFO. Each node and level gets one line
 * in ten seconds; changes in between go to DEBUG and are counted in the next line. Any thread.
 */
final class NodeLog {
    static final Duration BETWEEN_LINES = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(NameServerClient.class);

    private record Kind(HostPort node, boolean markedDown) {}

    /** @param suppressed the changes since this line that were logged only at DEBUG */
    private record Line(long atNanos, int suppressed) {}

    private final MonotonicClock clock;
    private final Map<Kind, Line> last = new ConcurrentHashMap<>();

    NodeLog(MonotonicClock clock) {
        this.clock = clock;
    }

    void healthChanged(HostPort node, NodeHealth before, NodeHealth now, String reason) {
        Kind kind = new Kind(node, now == NodeHealth.LEFT);
        long nanos = clock.nanoTime();
        int[] suppressed = {0};
        Line line = last.compute(kind, (same, previous) -> {
            if (previous != null && nanos - previous.atNanos() < BETWEEN_LINES.toNanos()) {
                return new Line(previous.atNanos(), previous.suppressed() + 1);
            }
            suppressed[0] = previous == null ? 0 : previous.suppressed();
            return new Line(nanos, 0);
        });
        // Applications bring SLF4J 1.7 too, which cannot take the level as an argument.
        String format = "event=node-judged node={} before={} now={} untold-before={}: {}";
        Object[] values = {node, before, now, suppressed[0], reason};
        if (line.suppressed() > 0) {
            LOG.debug(format, values);
        } else if (kind.markedDown()) {
            LOG.warn(format, values);
        } else {
            LOG.info(format, values);
        }
    }
}
