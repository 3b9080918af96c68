package io.github.raftns.namesrv.broker.notify;

import io.github.raftns.namesrv.metrics.NoticeResult;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/**
 * Keeps one connection to each broker that is notified. It is opened when first needed, reused while open, and closed
 * by either side when idle. Requests to one address are sent in the order of the calls, so the last that a broker
 * receives is the latest. A failure ends one request, and the next one reconnects. No address waits for another.
 *
 * <p>{@link #send} is called by one thread; the rest happens on event loops.
 */
final class NotifierConnections {
    private final RpcClient client;
    private final MonotonicClock clock;
    private final int addressesMax;
    /** The last send to each address, with the connection that it used; removed when that fails or closes. */
    private final ConcurrentMap<BrokerAddress, CompletableFuture<RpcConnection>> lastSends = new ConcurrentHashMap<>();

    NotifierConnections(RpcClient client, MonotonicClock clock, int addressesMax) {
        this.client = client;
        this.clock = clock;
        this.addressesMax = addressesMax;
    }

    /** Addresses that a connection is kept or being made to. */
    int size() {
        return lastSends.size();
    }

    /**
     * Returns at once.
     *
     * @param deadline on the monotonic clock; a request that is not sent by then is given up
     * @return {@code SENT} once the socket has taken it, or {@code DROPPED} for one address too many; fails if the
     *     address is invalid, cannot be reached in time or closes the connection
     */
    CompletionStage<NoticeResult> send(BrokerAddress to, OutgoingRequest request, long deadline) {
        HostPort address;
        try {
            address = HostPort.parse(to.value());
        } catch (IllegalArgumentException notAnAddress) {
            return CompletableFuture.failedStage(notAnAddress);
        }
        if (lastSends.size() >= addressesMax && !lastSends.containsKey(to)) {
            return CompletableFuture.completedStage(NoticeResult.DROPPED);
        }
        CompletableFuture<RpcConnection> sent = lastSends
                .getOrDefault(to, CompletableFuture.completedFuture(null))
                .handle((connection, failedBefore) -> open(to, address, connection, deadline))
                .thenCompose(Function.identity())
                .thenCompose(connection -> connection.sendOneway(request).thenApply(done -> connection));
        lastSends.put(to, sent);
        return sent.minimalCompletionStage()
                .whenComplete((connection, fault) -> {
                    if (fault != null || !connection.isOpen()) {
                        lastSends.remove(to, sent);
                    }
                })
                .thenApply(connection -> NoticeResult.SENT);
    }

    private CompletionStage<RpcConnection> open(
            BrokerAddress to, HostPort address, RpcConnection known, long deadline) {
        if (known != null && known.isOpen()) {
            return CompletableFuture.completedStage(known);
        }
        long nanosLeft = deadline - clock.nanoTime();
        if (nanosLeft <= 0) {
            return CompletableFuture.failedStage(
                    new NoticeExpired("the notification timed out behind earlier ones to " + to));
        }
        return client.connect(address, Duration.ofNanos(nanosLeft)).thenApply(connection -> {
            connection
                    .onClose()
                    .minimalCompletionStage()
                    .thenRun(() -> lastSends.computeIfPresent(to, (any, last) -> isOver(last) ? null : last));
            return connection;
        });
    }

    /** A send still in flight finds the connection closed, and fails or reconnects by itself. */
    private static boolean isOver(CompletableFuture<RpcConnection> last) {
        return last.isDone() && (last.isCompletedExceptionally() || !last.join().isOpen());
    }
}
