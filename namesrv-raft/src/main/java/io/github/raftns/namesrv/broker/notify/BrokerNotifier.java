package io.github.raftns.namesrv.broker.notify;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.NoticeResult;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.ThreadPool;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends {@code NOTIFY_MIN_BROKER_ID_CHANGE} (code 905) to brokers. Only the leader sends, after the change is applied
 * and published, and without delaying the apply thread. At most one node leads when it applies an entry, so no broker
 * is notified twice. An entry applied during a change of leader may go unannounced, as any oneway request may be lost.
 * A broker that relies on it also polls its group every second ({@code GET_BROKER_MEMBER_GROUP}, code 901, or
 * {@code GET_ROUTEINFO_BY_TOPIC}, code 105).
 *
 * <p>{@link #applied} is called on the apply thread; sending starts on a thread of its own.
 */
public final class BrokerNotifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerNotifier.class);

    /** Returns those of a name's addresses at which its brokers are known to be, and never fails. */
    public interface Addresses {
        CompletionStage<Set<BrokerAddress>> verify(BrokerName name, Collection<BrokerAddress> addresses);
    }

    private final LeadershipWatch leadership;
    private final Addresses addresses;
    private final RpcClient client;
    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final NoticeLimits limits;
    private final NotifierConnections connections;
    private final ThreadPoolExecutor thread;
    private final AtomicInteger unsent = new AtomicInteger();

    /** @param client is closed by its owner */
    public BrokerNotifier(
            LeadershipWatch leadership,
            Addresses addresses,
            RpcClient client,
            MonotonicClock clock,
            NodeMetrics metrics,
            NoticeLimits limits) {
        this.leadership = leadership;
        this.addresses = addresses;
        this.client = client;
        this.clock = clock;
        this.metrics = metrics;
        this.limits = limits;
        this.connections = new NotifierConnections(client, clock, limits.addressesMax());
        this.thread = ThreadPool.started(
                1, new ArrayBlockingQueue<>(limits.unsentMax()), DaemonThreads.named("raftns-notify"));
    }

    /**
     * Starts to send the notices that these changes call for. Runs on the apply thread, and returns at once.
     *
     * @param before the view that the changes were made to
     * @param changes all changes of one or more log entries, in order
     */
    public void applied(RouteView before, List<RouteChange> changes) {
        if (!leadership.current().isLeader()) {
            return;
        }
        List<MinimumIdChange> found = MinimumIdRule.changes(before, changes);
        if (found.isEmpty()) {
            return;
        }
        long deadline = clock.nanoTime() + limits.ageMax().toNanos();
        for (MinimumIdChange change : found) {
            int recipients = change.recipients().size();
            if (unsent.addAndGet(recipients) > limits.unsentMax() || !handedOver(change, deadline)) {
                unsent.addAndGet(-recipients);
                metrics.notices(NoticeResult.DROPPED, recipients);
            }
        }
    }

    private boolean handedOver(MinimumIdChange change, long deadline) {
        // The addresses are verified from here, and not from the sending thread. So the notices of many groups wait for
        // silent replicas at the same time, and are still sent in order.
        CompletableFuture<Set<BrokerAddress>> verified = addresses
                .verify(
                        change.broker(),
                        Stream.concat(Stream.of(change.address()), change.recipients().stream())
                                .toList())
                .toCompletableFuture();
        try {
            thread.execute(() -> send(change, verified.join(), deadline));
            return true;
        } catch (RejectedExecutionException fullOrClosed) {
            return false;
        }
    }

    /**
     * Sends the notice to the verified addresses only. It names no group, so any broker at an address would obey it.
     * Runs on the notifier's thread.
     */
    private void send(MinimumIdChange change, Set<BrokerAddress> verified, long deadline) {
        List<BrokerAddress> recipients = change.recipients().stream()
                .filter(recipient -> verified.contains(recipient) && verified.contains(change.address()))
                .toList();
        int dropped = change.recipients().size() - recipients.size();
        unsent.addAndGet(-dropped);
        metrics.notices(NoticeResult.DROPPED, dropped);
        LOG.info(
                "event=min-broker-id-changed broker={} id={} address={} offline={} told={}",
                Printable.field(change.broker()),
                change.minimum(),
                Printable.field(change.address()),
                Printable.field(change.offline() == null ? "none" : change.offline()),
                Printable.listField(recipients));
        for (BrokerAddress recipient : recipients) {
            connections.send(recipient, change.request(), deadline).whenComplete((result, fault) -> {
                unsent.decrementAndGet();
                metrics.notices(fault == null ? result : NoticeResult.FAILED, 1);
                if (fault != null) {
                    LOG.warn(
                            "event=notice-failed broker={} recipient={} reason={}",
                            Printable.field(change.broker()),
                            Printable.field(recipient),
                            Printable.quoted(String.valueOf(fault.getMessage())));
                }
            });
        }
    }

    /** Sends a notice that expects a reply, such as one of a new role, on a new connection. Any thread. */
    public CompletionStage<IncomingResponse> ask(BrokerAddress address, OutgoingRequest notice, Duration timeout) {
        return CompletableFuture.completedStage(address)
                .thenCompose(broker -> client.connect(broker.hostPort(), timeout))
                .thenCompose(connection ->
                        connection.send(notice, timeout).whenComplete((reply, fault) -> connection.close()));
    }

    /** Stops sending; returns at once. */
    @Override
    public void close() {
        thread.shutdownNow();
    }

    /**
     * Bounds the resources that notifications to brokers may use.
     *
     * @param unsentMax notifications queued or in flight; further ones are dropped
     * @param addressesMax broker addresses with an open or pending connection; a notification to a further one is
     *     dropped
     * @param ageMax a notification not sent this long after its change is given up; connecting counts towards it
     */
    public record NoticeLimits(int unsentMax, int addressesMax, Duration ageMax) {
        /** Stock connects for up to 3 s. */
        public static final NoticeLimits DEFAULT = new NoticeLimits(4_096, 1_024, Duration.ofSeconds(3));

        public NoticeLimits {
            if (unsentMax < 1 || addressesMax < 1 || ageMax.isNegative() || ageMax.isZero()) {
                throw new IllegalArgumentException("every limit must be positive");
            }
        }
    }
}
