package io.github.raftns.client.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes nodes in the background with {@code NODE_STATUS} requests. Healthy nodes are probed one at a time in rotation,
 * which keeps the member list current and the connections open. The others are probed at growing intervals until they
 * are healthy again. Any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // callbacks pass each result to the listener
final class Prober {
    private static final Logger LOG = LoggerFactory.getLogger(Prober.class);

    private static final OutgoingRequest STATUS_REQUEST =
            OutgoingRequest.of(RequestCode.NODE_STATUS, new TreeMap<>(Map.of(ExtensionFields.REQUEST, "1")));
    /**
     * The longest probe interval while fewer than two nodes are healthy. The client should find a returning node before
     * the last one fails.
     */
    private static final Duration URGENT_INTERVAL_MAX = Duration.ofSeconds(1);

    /** A node that fails again within this time counts as flapping. */
    private static final Duration RELAPSE = Duration.ofMinutes(1);

    /** Receives the result of each probe. */
    interface Listener {
        /** @param took the time from the start of the probe to this response */
        void responded(Node node, NodeStatus status, Stamp stamp, Duration took);

        /** Called when the node cannot be reached, denies the request, or sends a reply that is no valid status. */
        void failed(Node node, String reason);

        /**
         * Called when the probe has timed out, or has failed while another connection to the node is still open.
         *
         * @param sinceNanos when the probe began, by the {@link AwakeClock}
         */
        void silent(Node node, long sinceNanos, Duration timeout, String reason);

        /** Returns whether fewer than two nodes are healthy, so that the others must be probed more often. */
        boolean isUrgent();
    }

    /** Holds the probe schedule of one unhealthy node. Guarded by itself. */
    private static final class Watch {
        /** The time from one probe to the next. */
        private Duration interval;
        /** The timeout of the next probe. It grows too, or no node would be found healthy on a slow network. */
        private Duration timeout;

        private Timers.Timer next;
    }

    /** Records when a node became healthy again, and the probe interval that it had reached by then. */
    private record Recovery(Duration interval, long atNanos) {}

    private final Timers timers;
    private final AwakeClock clock;
    private final ClusterLimits limits;
    private final StampParser parser;
    private final Listener listener;
    private final Map<Node, Watch> watches = new ConcurrentHashMap<>();
    private final Map<Node, Recovery> recoveries = new ConcurrentHashMap<>();
    /** The nodes for which a single probe from {@link #ask(Node)} is in flight. */
    private final Set<Node> asked = ConcurrentHashMap.newKeySet();

    Prober(Timers timers, AwakeClock clock, ClusterLimits limits, StampParser parser, Listener listener) {
        this.timers = timers;
        this.clock = clock;
        this.limits = limits;
        this.parser = parser;
        this.listener = listener;
    }

    /** Probes the node now, unless such a probe is in flight. */
    void ask(Node node) {
        if (asked.add(node)) {
            ask(node, limits.probeTimeout(), () -> asked.remove(node));
        }
    }

    /** Probes the node repeatedly until it is healthy or forgotten. */
    void watch(Node node) {
        Watch fresh = begin(node);
        if (fresh != null) {
            again(node, fresh, fresh.interval, Duration.ZERO);
        }
    }

    /** Works like {@link #watch}, but sends the first probe at once. */
    void watchNow(Node node) {
        Watch fresh = begin(node);
        if (fresh != null) {
            probe(node, fresh);
        }
    }

    /** Creates the node's probe schedule, or returns null if it has one already. */
    private Watch begin(Node node) {
        Watch fresh = new Watch();
        fresh.interval = first(node);
        fresh.timeout = limits.probeTimeout();
        return watches.putIfAbsent(node, fresh) == null ? fresh : null;
    }

    /**
     * Returns the first probe interval. A flapping node gets twice its last interval, because reads would otherwise
     * move to it and away many times a second.
     */
    private Duration first(Node node) {
        Recovery last = recoveries.get(node);
        boolean late = node.health() == NodeHealth.SLOW || node.health() == NodeHealth.SILENT;
        return late && last != null && clock.nanoTime() - last.atNanos() < RELAPSE.toNanos()
                ? shorter(last.interval().multipliedBy(2), limits.probeMax())
                : limits.probeFirst();
    }

    /** Drops the record of the node's last recovery. */
    void forget(Node node) {
        recoveries.remove(node);
    }

    /**
     * Resets the probe interval of the unhealthy nodes among these to the shortest one. The client calls this when it
     * runs short of usable nodes, or the cluster was replaced, so that it soon finds a node that works again.
     */
    void hurry(List<Node> nodes) {
        for (Node node : nodes) {
            Watch watch = watches.get(node);
            if (watch != null) {
                again(node, watch, limits.probeFirst(), Duration.ZERO);
            }
        }
    }

    /**
     * Schedules the node's next probe.
     *
     * @param passed the time since the last probe began
     */
    private void again(Node node, Watch watch, Duration interval, Duration passed) {
        synchronized (watch) {
            if (watch.next != null) {
                watch.next.cancel();
            }
            watch.interval = interval;
            Duration wait = longer(limits.probeFirst(), interval.minus(passed));
            watch.next = timers.after(Backoff.jittered(wait), () -> probe(node, watch));
        }
    }

    private void probe(Node node, Watch watch) {
        long began = clock.nanoTime();
        Duration timeout;
        synchronized (watch) {
            timeout = watch.timeout;
            watch.timeout = shorter(timeout.multipliedBy(2), limits.probeMax());
        }
        ask(node, timeout, () -> {
            if (node.isForgotten()) {
                watches.remove(node);
                return;
            }
            if (node.health() == NodeHealth.HEALTHY) {
                watches.remove(node);
                synchronized (watch) {
                    recoveries.put(node, new Recovery(watch.interval, clock.nanoTime()));
                }
                if (node.health() != NodeHealth.HEALTHY) {
                    watch(node); // the node has failed again between the two checks
                }
                return;
            }
            Duration most = listener.isUrgent() ? URGENT_INTERVAL_MAX : limits.probeMax();
            Duration passed = Duration.ofNanos(clock.nanoTime() - began);
            again(node, watch, shorter(watch.interval.multipliedBy(2), most), passed);
        });
    }

    /** @param done runs after the result has been handled, even if the listener throws */
    private void ask(Node node, Duration timeout, Runnable done) {
        long since = clock.nanoTime();
        boolean silent = node.health() == NodeHealth.SILENT;
        Duration connecting = longer(timeout, limits.connectTimeout());
        (silent ? node.connectAnew(connecting) : node.connect(connecting))
                .thenCompose(transport -> put(node, transport, timeout, silent))
                .handle((answer, fault) -> {
                    if (fault == null) {
                        read(node, answer, Duration.ofNanos(clock.nanoTime() - since));
                    } else {
                        failed(node, since, timeout, Futures.cause(fault));
                    }
                    return null;
                })
                .whenComplete((nothing, ours) -> {
                    if (ours != null) {
                        LOG.error("event=question-failed node={}", node, ours);
                    }
                    done.run();
                });
    }

    /**
     * Sends the status request.
     *
     * @param anew whether the connection was opened for this probe. It then replaces the node's connection if it brings
     *     a reply while the node still counts as silent, and is closed otherwise
     */
    private static CompletableFuture<IncomingResponse> put(
            Node node, Transport transport, Duration timeout, boolean anew) {
        CompletableFuture<IncomingResponse> answer = transport.send(STATUS_REQUEST, timeout);
        return !anew
                ? answer
                : answer.whenComplete((given, fault) -> {
                    if (fault == null && node.health() == NodeHealth.SILENT) {
                        node.adopt(transport);
                    } else {
                        transport.close();
                    }
                });
    }

    private void failed(Node node, long since, Duration timeout, Throwable fault) {
        boolean silence = fault instanceof RpcException problem && problem.kind() == RpcException.Kind.TIMED_OUT;
        if (silence || node.transport() != null) { // the open connection may still bring a reply
            listener.silent(node, since, timeout, fault.getMessage());
        } else {
            listener.failed(node, fault.getMessage());
        }
    }

    private void read(Node node, IncomingResponse answer, Duration took) {
        if (answer.code() == ResponseCode.SYSTEM_BUSY) {
            return; // a busy reply leaves the node's health as it is
        }
        Stamp stamp = parser.read(answer.extFields());
        if (answer.code() == ResponseCode.NO_PERMISSION && stamp.isGiven()) {
            listener.failed(node, String.valueOf(answer.remark()));
            return;
        }
        if (!answer.isSuccess() || !stamp.isGiven()) {
            listener.failed(node, "it is not a raftns node: it answers code " + answer.code());
            return;
        }
        try {
            listener.responded(node, NodeStatus.parseFrom(answer.body().buffer()), stamp, took);
        } catch (InvalidProtocolBufferException unreadable) {
            listener.failed(node, "its status cannot be read: " + unreadable.getMessage());
        }
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
