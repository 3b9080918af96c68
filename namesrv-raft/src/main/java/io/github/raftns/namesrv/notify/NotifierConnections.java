package io.github.raftns.namesrv.notify;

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
 * One connection to each broker that is told something, made when first needed, used again while it is open, and closed
 * by either side when idle. What is sent to one address goes in the order of the calls, so that the last word a broker
 * hears is the latest; a failure ends one request and the next one connects anew. No address waits for another.
 *
 * <p>{@link #send} is called by one thread; the rest happens on event loops.
 */
final class NotifierConnections {
    private final RpcClient client;
    private final MonotonicClock clock;
    private final int addressesMax;
    /** The end of what was asked for last, with the connection it used; gone when that has failed or is closed. */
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
     * @param deadline of the clock; a request that is not sent by then is given up
     * @return {@code SENT} once the socket has taken it, or {@code DROPPED} for one address too many; fails with the
     *     reason when
     *     the address is none, cannot be reached in time or ends the connection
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
                    new NoticeExpired("the time for it passed while earlier ones to " + to + " were tried"));
        }
        return client.connect(address, Duration.ofNanos(nanosLeft)).thenApply(connection -> {
            connection
                    .onClose()
                    .minimalCompletionStage()
                    .thenRun(() -> lastSends.computeIfPresent(to, (any, last) -> isOver(last) ? null : last));
            return connection;
        });
    }

    /** One still under way finds the connection closed and ends or replaces it by itself. */
    private static boolean isOver(CompletableFuture<RpcConnection> last) {
        return last.isDone() && (last.isCompletedExceptionally() || !last.join().isOpen());
    }
}
