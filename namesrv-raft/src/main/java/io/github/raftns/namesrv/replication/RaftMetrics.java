package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeMetrics;
import com.alipay.sofa.jraft.entity.PeerId;
import com.codahale.metrics.Counting;
import com.codahale.metrics.Gauge;
import com.codahale.metrics.Metric;
import com.codahale.metrics.Sampling;
import com.codahale.metrics.Snapshot;
import io.github.raftns.namesrv.metrics.MetricsRegistry;
import io.github.raftns.namesrv.metrics.MetricsRegistry.Distribution;
import io.github.raftns.namesrv.replication.config.PeerIds;
import io.github.raftns.namesrv.state.cluster.Peer;
import java.util.OptionalLong;

/**
 * Reads a chosen set of the metrics that JRaft keeps of itself. JRaft creates each when it first has a value, and its
 * names contain the ids of group and peers. So they are exported under fixed names, which exist from the start and can
 * outlive a change in JRaft. The constants of the enums are label values; see docs/reference/metrics.md.
 *
 * <p>Thread-safe. It takes none of the locks that JRaft holds while it writes to the disk.
 */
public final class RaftMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    private enum Operation {
        APPEND_LOG("append-logs"),
        TRUNCATE_LOG("truncate-log-prefix"),
        REPLICATE("replicate-entries"),
        HANDLE_ENTRIES("handle-append-entries"),
        HANDLE_HEARTBEAT("handle-heartbeat-requests"),
        APPLY("fsm-apply-tasks"),
        READ_INDEX("read-index"),
        PRE_VOTE("pre-vote"),
        REQUEST_VOTE("request-vote"),
        SAVE_VOTE("save-raft-meta"),
        LOAD_SNAPSHOT("fsm-snapshot-load");

        private final String timer;

        Operation(String timer) {
            this.timer = timer;
        }
    }

    /** The operations that handle several entries at once. */
    private enum BatchOperation {
        APPEND_LOG("append-logs-count"),
        REPLICATE("replicate-entries-count"),
        APPLY("fsm-apply-tasks-count");

        private final String histogram;

        BatchOperation(String histogram) {
            this.histogram = histogram;
        }
    }

    private enum Queue {
        PROPOSAL("jraft-node-impl-disruptor"),
        LOG("jraft-log-manager-disruptor"),
        APPLY("jraft-fsm-caller-disruptor"),
        READ_INDEX("jraft-read-only-service-disruptor");

        private final String disruptor;

        Queue(String disruptor) {
            this.disruptor = disruptor;
        }
    }

    /** The queues whose rejections JRaft counts. */
    private enum RejectingQueue {
        PROPOSAL("apply-task-overload-times"),
        READ_INDEX("read-index-overload-times");

        private final String counter;

        RejectingQueue(String counter) {
            this.counter = counter;
        }
    }

    private final Node node;

    RaftMetrics(Node node) {
        this.node = node;
    }

    public void exportTo(MetricsRegistry registry) {
        registry.summaries(
                "raftns.jraft.operation.duration.seconds",
                "Time of JRaft's operations, in whole milliseconds; the quantiles favour the last five minutes",
                "operation",
                Operation.values(),
                operation -> distribution(operation.timer, NANOS_PER_SECOND));
        registry.summaries(
                "raftns.jraft.batch.entries",
                "Log entries that JRaft handled in one operation; the quantiles favour the last five minutes",
                "operation",
                BatchOperation.values(),
                batch -> distribution(batch.histogram, 1));
        registry.gauges(
                "raftns.jraft.queue.usage.ratio",
                "Share of the slots of JRaft's queues that are in use",
                "queue",
                Queue.values(),
                this::usage);
        registry.counters(
                "raftns.jraft.queue.rejections",
                "Tasks that JRaft rejected because its queue was full",
                "queue",
                RejectingQueue.values(),
                queue -> metric(queue.counter) instanceof Counting rejections ? rejections.getCount() : 0);
    }

    /** Returns the size of the log entries that JRaft keeps on the heap. */
    public long logMemoryBytes() {
        return gauge("jraft-logs-manager-logs-in-memory.logs-memory-bytes").orElse(0);
    }

    /**
     * Returns the follower's last log index as this leader knows it, or 0 if it could not connect. A new leader assumes
     * its own last index until the follower replies.
     */
    public long matchIndex(Peer follower) {
        return matchIndex(PeerIds.of(follower));
    }

    long matchIndex(PeerId follower) {
        return replicatorGauge(follower, "next-index").orElse(1) - 1;
    }

    /** Returns whether this leader replicates to the follower, and its last request or heartbeat did not fail. */
    public boolean isReachable(Peer follower) {
        return replicatorGauge(PeerIds.of(follower), "consecutive-error-times").equals(OptionalLong.of(0));
    }

    private double usage(Queue queue) {
        OptionalLong slots = gauge(queue.disruptor + ".buffer-size");
        OptionalLong free = gauge(queue.disruptor + ".remaining-capacity");
        return slots.isPresent() && free.isPresent() ? 1 - (double) free.getAsLong() / slots.getAsLong() : Double.NaN;
    }

    private Distribution distribution(String name, double divisor) {
        Metric metric = metric(name);
        if (metric instanceof Sampling sampling && metric instanceof Counting counting) {
            Snapshot recent = sampling.getSnapshot();
            return new Distribution(
                    counting.getCount(), recent.getMedian() / divisor, recent.get99thPercentile() / divisor);
        }
        return Distribution.EMPTY;
    }

    private OptionalLong replicatorGauge(PeerId follower, String name) {
        return gauge("replicator-" + node.getGroupId() + "/" + follower + "." + name);
    }

    private OptionalLong gauge(String name) {
        return metric(name) instanceof Gauge<?> gauge && gauge.getValue() instanceof Number value
                ? OptionalLong.of(value.longValue())
                : OptionalLong.empty();
    }

    /** Returns null until JRaft has started and created the metric. */
    private Metric metric(String name) {
        NodeMetrics metrics = node.getNodeMetrics();
        return metrics == null ? null : metrics.getMetrics().get(name);
    }
}
